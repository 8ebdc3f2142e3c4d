package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * Two stores that are embedded in a service with opened settings. In production it has the name {@code till}, and the
 * application {@code reports} follows it. In staging it has no name.
 */
@Tag("processes")
class OneNamespaceIT {
    private static final Path APP = Path.of(ThreeReplicas.required("cluster.live"));
    private static final Path DIRECTORY = ThreeReplicas.directory(OneNamespaceIT.class);
    private static final Path HOME = DIRECTORY.resolve("home");
    private static final Cluster STAGING = Cluster.of(APP, DIRECTORY.resolve("staging"), LongLimits.JVM, 1);
    private static final Cluster PRODUCTION = Cluster.of(APP, DIRECTORY.resolve("production"), LongLimits.JVM, 1);
    private static final Replica TILL = PRODUCTION.replicas().getFirst();
    private static final Replica REPORTS = new Replica("reports", Ports.free(), DIRECTORY.resolve("reports"), APP,
            LongLimits.JVM, Map.of());
    private static final Shell SHELL = new Shell(HOME);
    private static final String OPENED = "quarkus.datasource.jdbc.new-connection-sql";

    @BeforeAll
    static void start() throws IOException {
        Cluster.delete(HOME);
        Cluster.delete(DIRECTORY.resolve("reports"));
        Files.createDirectories(HOME);
        TILL.set("quarkus.raft-config.application", "till");
        TILL.set("quarkus.raft-config.followers.host", "127.0.0.1");
        TILL.set("quarkus.raft-config.followers.port", String.valueOf(Ports.free()));
        STAGING.replicas().forEach(Replica::start);
        PRODUCTION.start();
        SHELL.set("RAFT_CONFIG_STAGING_URL", StoreMembers.urls(STAGING.replicas()));
        SHELL.set("RAFT_CONFIG_PRODUCTION_URL", TILL.uri().toString());
        SHELL.set("RAFT_CONFIG_STORE", "production");

        REPORTS.set("quarkus.raft-config.follow", StoreMembers.followed(PRODUCTION));
        REPORTS.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN",
                SHELL.run("raft-config token create --app reports --json").json().path("token").asText());
        REPORTS.start();
        STAGING.start();
        REPORTS.awaitReady(Cluster.START_TIMEOUT);
    }

    @AfterAll
    static void stop() {
        REPORTS.close();
        STAGING.close();
        PRODUCTION.close();
    }

    @BeforeEach
    void removeAllValues() {
        run("rollback 0 --yes");
    }

    @Test
    void aValueThatIsSetByHandWinsAgainstTheAppliedOneAndIsDrift() throws IOException {
        // given a file that was applied with the name of the service
        Files.writeString(HOME.resolve("till.properties"), "till.drawers=3\n" + OPENED + "=select 1\n");
        run("apply till.properties --app till --drift overwrite --yes");

        // when a value is set without it, then the service uses that value, and no other application gets it
        assertThat(run("set till.drawers 7 --await-all")).contains("\"3\" -> \"7\" (live").doesNotContain("overridden");
        assertThat(run("get till.drawers --effective --app till")).endsWith("\n7\n");
        assertThat(run("get till.drawers")).isEqualTo("7\n");
        assertThat(seenByReports()).doesNotContain("till.drawers");

        // and the file finds the drift, with and without the name
        for (String option : List.of(" --app till", "", " --prefix till. --skip refused")) {
            assertThat(run("apply till.properties --dry-run" + option, 1)).contains("Changed by others", "till.drawers");
        }
    }

    @Test
    void aPromotionWithTheNameFindsAFixThatWasMadeWithoutIt() {
        run("set %till.door.sign Old --store staging --accept unchecked");
        run("set door.sign New -m Fix");

        assertThat(run("promote staging production --app till --yes", 1)).contains("Changed by others", "\"Fix\"");

        assertThat(run("get door.sign --effective --app till")).endsWith("\nNew\n");
        run("unset %till.door.sign --store staging --accept unchecked");
    }

    @Test
    void theCommandsThatAskTheServiceNeedNoName() throws IOException {
        run("set till.drawers 3 --app till");
        Files.writeString(HOME.resolve("application.properties"), "hours.opens=7\n%prod.hours.opens=8\n");

        assertThat(run("import application.properties --yes")).contains("hours.opens: \"9\" -> \"8\"");
        assertThat(run("list --effective")).containsPattern("till.drawers +3 ");
        run("export stored.properties --standalone");
        assertThat(HOME.resolve("stored.properties")).content().contains("till.drawers=3", "hours.opens=8");
    }

    @Test
    void aServiceWithoutANameStoresTheSettingsThatItHasOpened() {
        assertThat(run("set " + OPENED + " 'select 1' --store staging")).contains("after a restart").doesNotContain("--app");

        assertThat(run("get " + OPENED + " --effective --store staging")).endsWith("\nselect 1\n");
        run("unset " + OPENED + " --store staging");
    }

    @Test
    void aSettingStaysWithTheServiceWhileAValueIsShared() {
        // when both are set without a name
        assertThat(run("set " + OPENED + " 'select 1'")).contains("after a restart").doesNotContain("--app", "shared");
        run("set till.drawers 4 --await-all");

        // then other applications get only the value, even in their history
        assertThat(run("get " + OPENED + " --effective")).endsWith("\nselect 1\n");
        assertThat(seenByReports()).contains("till.drawers").doesNotContain(OPENED);
        assertThat(REPORTS.get("/raft-config/v1/revisions").body()).contains("till.drawers").doesNotContain(OPENED);
        assertThat(TILL.get("/raft-config/v1/spring/reports/prod").body()).contains("till.drawers").doesNotContain(OPENED);
    }

    @Test
    void aSettingThatTunesTheServiceStaysWithItToo() {
        String tuned = "quarkus.transaction-manager.default-transaction-timeout";
        for (String store : List.of("staging", "production")) {
            assertThat(run("set " + tuned + " 20s --store " + store)).contains("after a restart").doesNotContain("shared");
            assertThat(run("get " + tuned + " --effective --store " + store)).endsWith("\n20s\n");
        }

        run("set till.drawers 4 --await-all");

        assertThat(seenByReports()).contains("till.drawers").doesNotContain(tuned);
        run("unset " + tuned + " --store staging");
    }

    @Test
    void aRollbackAndAnUndoWithAPrefixFindTheOwnValue() {
        long good = revisionOf("set till.drawers 3 --app till");
        run("undo " + revisionOf("set till.drawers 7") + " --prefix till. --yes");
        assertThat(run("get till.drawers")).isEqualTo("3\n");

        run("set till.drawers 8");
        run("rollback " + good + " --prefix till. --yes");
        assertThat(run("get till.drawers")).isEqualTo("3\n");

        // A part is never taken for the whole.
        run("set till.note Shared --accept unknown");
        assertThat(SHELL.run("raft-config rollback " + good + " --prefix till. --yes").output()).contains("Both shared");
    }

    private static long revisionOf(String write) {
        return SHELL.runChecked("raft-config " + write + " --json").json().path("revision").asLong();
    }

    @Test
    void aFollowerWithTheSamePoolKeepsItsSize() {
        String size = "quarkus.datasource.jdbc.max-size";

        assertThat(run("set " + size + " 2 --await-all")).contains("(live").doesNotContain("shared");

        assertThat(run("get " + size + " --effective")).endsWith("\n2\n");
        assertThat(run("get " + size + " --effective --app reports")).endsWith("\n4\n");
    }

    @Test
    void aFileWithANewSettingIsAppliedOnlyOnce() throws IOException {
        Files.writeString(HOME.resolve("tuned.properties"), "till.drawers=3\n" + OPENED + "=select 1\n");

        run("apply tuned.properties --drift overwrite --yes");

        assertThat(run("get " + OPENED)).isEqualTo("select 1\n");
        assertThat(run("apply tuned.properties --dry-run")).contains("no changes");
    }

    @Test
    void aSharedValueBehindAnOwnOneStaysWithTheOtherApplications() throws IOException {
        // given a name in both layers
        run("set till.drawers 2");
        run("set till.drawers 3 --app till");
        assertThat(run("list till.")).containsPattern("\ntill.drawers +3 ").hasLineCount(2);

        // when a file without a name is applied, then it changes only what the service uses
        Files.writeString(HOME.resolve("both.properties"), "till.drawers=5\n");
        assertThat(run("apply both.properties --drift overwrite --yes --await-all")).contains("\"3\" -> \"5\" (live");
        assertThat(run("get till.drawers --effective")).endsWith("\n5\n");
        assertThat(run("get till.drawers --effective --app reports")).endsWith("\n2\n");

        // and an export has both, and is applied without a change
        run("export exported.properties --prefix till.");
        assertThat(HOME.resolve("exported.properties")).content().contains("%till.till.drawers=5", "\ntill.drawers=2");
        assertThat(run("apply exported.properties --prefix till. --dry-run")).contains("no changes");

        // and a client can still name the shared one
        TILL.put("till.drawers", "6", "Prefer", "names=stored");
        assertThat(run("get till.drawers")).isEqualTo("5\n");
        soon().untilAsserted(() -> assertThat(run("get till.drawers --effective --app reports")).endsWith("\n6\n"));
    }

    @Test
    void theRepairThatTheStatusOffersWorksAfterAReleaseThatAddsTheName() {
        Path embedded = Path.of(ThreeReplicas.required("cluster.embedded"));
        try (Cluster shop = Cluster.of(embedded, DIRECTORY.resolve("shop"), LongLimits.JVM, 3)) {
            // given a release with a name, which lacks a value
            shop.replicas().forEach(it -> it.set("QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD", "of-admin"));
            shop.start();
            Replica updated = shop.replicas().getLast();
            updated.stop();
            updated.set("quarkus.raft-config.application", "shop");
            updated.writeFile("config/application.properties", "shop.discount-percent=\n");
            updated.start();

            // when the command of the status is run, then the release starts
            SHELL.set("RAFT_CONFIG_SHOP_URL", shop.replicas().getFirst().uri().toString());
            SHELL.set("RAFT_CONFIG_SHOP_USER", "admin");
            SHELL.set("RAFT_CONFIG_SHOP_PASSWORD", "of-admin");
            String offered = soon().atMost(Cluster.START_TIMEOUT)
                    .until(() -> run("status --store shop"), it -> it.contains("To set one"))
                    .replaceFirst("(?s).*To set one: raft-config ([^\n]*).*", "$1");
            updated.kill();
            run(offered.replace("VALUE", "10"));
            shop.start();
            assertThat(updated.get("/price").body()).isEqualTo("180 EUR");
        }
    }

    private static String seenByReports() {
        return REPORTS.get("/raft-config/v1/properties").body();
    }

    private static String run(String command) {
        return run(command, 0);
    }

    private static String run(String command, int exitCode) {
        return SHELL.runChecked("raft-config " + command).failure(exitCode);
    }
}
