package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** What the command says and offers when the shop gets its next version, and when its replicas differ. */
@Tag("processes")
class ReleaseIT {
    private static final Path DIRECTORY = ThreeReplicas.directory(ReleaseIT.class);
    private static final Path HOME = DIRECTORY.resolve("home");
    private static final Cluster CLUSTER = Cluster.of(ThreeReplicas.jar(), DIRECTORY, LongLimits.JVM, 3);
    private static final Followers FOLLOWERS = new Followers(CLUSTER, DIRECTORY, LongLimits.JVM);
    private static final Shell SHELL = new Shell(HOME);
    private static final String STARTUP_TIMEOUT = "quarkus.raft-config.startup.timeout";
    private static final String KEY = Cluster.secret();
    private static final Replica LAST = CLUSTER.replicas().get(2);

    @BeforeAll
    static void giveOneReplicaAVariable() throws IOException {
        CLUSTER.replicas().forEach(it -> it.set("QUARKUS_RAFT_CONFIG_SECRETS_KEY", KEY));
        Files.createDirectories(HOME);
        SHELL.set("RAFT_CONFIG_STORE", CLUSTER.replicas().get(0).uri().toString());
        CLUSTER.replicas().get(1).set("SELLER_NAME", "Old");
    }

    @AfterAll
    static void stop() {
        FOLLOWERS.close();
        CLUSTER.close();
    }

    @BeforeEach
    void startAll() {
        CLUSTER.start();
    }

    @AfterEach
    void removeAllValues() {
        run("rollback 0 --yes --accept unchecked");
    }

    @Test
    void aValueIsStoredAheadOfItsReleaseOnlyOnPurpose() throws IOException {
        Files.writeString(HOME.resolve("next.properties"), "catalog.vat-rate=7\n");

        assertThat(run("set catalog.vat-rate 19", 1)).contains("is not one of the properties", "add --accept=unknown");
        assertThat(run("set catalog.vat-rate 19 --accept unknown")).contains("(unused)");
        assertThat(run("apply next.properties --mode merge --drift overwrite --yes --accept unknown,unused"))
                .contains("\"19\" -> \"7\"");

        // and a plan for it is not dropped when it is due
        run("set catalog.vat-rate 8 --at 2s --accept unknown");
        soon().until(() -> run("get catalog.vat-rate"), "8\n"::equals);
    }

    @Test
    void aFailedReleaseNamesTheValuesThatItCannotUseAndEachOfferWorks() throws IOException {
        // given two values that only the next version rejects, and harmless changes after them
        run("set tax.months 20 --and catalog.vat-rate=high --accept unknown");
        List.of("1", "2", "3", "4", "5").forEach(it -> run("set shop.discount-percent " + it));

        // when the first replica of that version has waited in vain for a correction
        useNextVersionWithLittlePatience();
        try {
            LAST.start();
            soon().atMost(Cluster.START_TIMEOUT).until(() -> !LAST.isAlive());

            // then its log and the status name both values, before any rollback
            assertThat(LAST.log()).content().contains("It can't use the stored value of catalog.vat-rate, tax.months.");
            String status = soon().until(() -> run("status"), it -> it.contains("stored value of catalog.vat-rate."));
            assertThat(status).contains("so the build may be the cause", "It can't use the stored value of tax.months.")
                    .doesNotContainPattern("To roll back.*shop\\.discount-percent");
            List<String> offers = status.lines().filter(it -> it.contains(": raft-config "))
                    .map(it -> it.substring(it.indexOf(": raft-config ") + 2)).limit(2).toList();
            assertThat(offers).hasSize(2).allMatch(it -> it.startsWith("raft-config set "));

            // when they are run as printed, then it starts
            LAST.set(STARTUP_TIMEOUT, Cluster.START_TIMEOUT.toSeconds() + "s");
            offers.forEach(it -> SHELL.runChecked(it.replace("VALUE", "12")).success());
            assertThat(run("status")).doesNotContain("It can't use");
            CLUSTER.start();

            // and a name that one of two builds reads is not listed
            assertThat(run("status")).doesNotContain("no running build reads");
        } finally {
            useFirstVersion();
        }

        // and the earlier version starts with the name that it does not know
        CLUSTER.start();
        soon().until(() -> run("status"),
                it -> it.contains("Stored values that no running build reads: catalog.vat-rate, tax.months\n"));
    }

    @Test
    void aReplicaOfANewReleaseWaitsForAValueOfItsType() {
        // given a value that the next version can't convert, under a name that no other test makes secret
        run("set catalog.vat-rate many --accept unknown --await");
        LAST.stop();
        LAST.useApp(Path.of(ThreeReplicas.required("cluster.next-version")));
        try {
            // when its first replica starts, then the status names the value, and the log a way out without other replicas
            LAST.start();
            soon().atMost(Cluster.START_TIMEOUT).until(() -> run("status"),
                    it -> it.contains("stored value of catalog.vat-rate."));
            soon().until(() -> LAST.logTail(20), it -> it.contains("environment variable CATALOG_VAT_RATE"));

            // when it is corrected through another replica, then that process becomes ready
            run("set catalog.vat-rate 6 --accept unknown");
            LAST.awaitReady(Cluster.START_TIMEOUT);
            assertThat(LAST.logTail(100)).contains(" 6 percent are due");
        } finally {
            useFirstVersion();
        }
    }

    private static void useNextVersionWithLittlePatience() {
        LAST.stop();
        LAST.useApp(Path.of(ThreeReplicas.required("cluster.next-version")));
        LAST.set(STARTUP_TIMEOUT, "15s");
    }

    private static void useFirstVersion() {
        LAST.stop();
        LAST.useApp(ThreeReplicas.jar());
        LAST.set(STARTUP_TIMEOUT, Cluster.START_TIMEOUT.toSeconds() + "s");
    }

    @Test
    void theStatusListsTheValuesThatNoBuildReads() {
        run("set catalog.fees.express.percent 5 --and catalog.fees.express.label=Express --and shop.old-banner=Hello --and %dev.shop.banner=Test --and quarkus.log.level=INFO");

        soon().until(() -> run("status"), it -> it.contains("Stored values that no running build reads: shop.old-banner\n"));

        // and so is a part that the elements of a map don't have
        run("set catalog.fees.express.note Fast --accept unknown");
        assertThat(run("status")).contains("reads: catalog.fees.express.note, shop.old-banner\n");
    }

    @Test
    void aSecretOfTheWrongTypeIsNamedWithoutItsValue() {
        SHELL.runChecked("echo hunter | raft-config set tax.months --stdin --secret --accept unknown --await").success();
        useNextVersionWithLittlePatience();
        try {
            // The first start may end before it is connected. The second one waits for the others.
            for (int start = 0; start < 2; start++) {
                LAST.start();
                soon().atMost(Cluster.START_TIMEOUT).until(() -> !LAST.isAlive());
            }

            assertThat(LAST.log()).content().contains("It can't use the stored value of tax.months.").doesNotContain("hunter");
            soon().until(() -> run("status"), it -> it.contains("To correct it: raft-config set tax.months --stdin"));
        } finally {
            useFirstVersion();
        }
    }

    @Test
    void theSecondRunOfAPipelineStillNoticesAnOverride() throws IOException {
        // Such a run also reports what waits for a restart, as the values of earlier tests may.
        CLUSTER.replicas().forEach(Replica::stop);
        CLUSTER.start();
        Files.writeString(HOME.resolve("shop.properties"), "shop.banner=New\n");
        String apply = "apply shop.properties --mode merge --drift overwrite --yes --await-all";
        run(apply);
        run(apply);

        Files.writeString(HOME.resolve("shop.properties"), "seller.name=New\n");
        soon().until(() -> run("set seller.name New --dry-run"), it -> it.contains("but overridden on b"));
        run(apply, 7);
        assertThat(run(apply, 7)).contains("seller.name in shop is overridden on b");
    }

    @Test
    void aMemberThatOverridesTheValueIsNamed() {
        assertThat(run("status")).doesNotContain("overridden");

        soon().until(() -> run("set seller.name New --dry-run"), it -> it.contains("but overridden on b"));
        assertThat(run("set seller.name New --await-all", 7)).contains("! seller.name is overridden on b");
        assertThat(run("set seller.name New --await-all", 7)).as("a second run").contains("is overridden on b");
        assertThat(run("status")).contains("! shop: the stored value of seller.name is overridden on b.");
        assertThat(run("set shop.banner New --await-all")).doesNotContain("overridden");
        assertThat(run("unset seller.name")).doesNotContain("overridden");
    }

    @Test
    void soIsAFollowerAsLongAsItRuns() {
        try (Replica follower = FOLLOWERS.make("kiosk")) {
            follower.set("SHOP_BANNER", "Old");
            follower.start();
            follower.awaitReady(Cluster.START_TIMEOUT);

            soon().until(() -> run("set shop.banner New --dry-run"), it -> it.contains("but overridden on kiosk"));
            assertThat(run("set shop.banner New --await-all", 7)).contains("! shop.banner is overridden on kiosk");
            soon().until(() -> run("status"), it -> it.contains("the stored value of shop.banner is overridden on kiosk."));
            follower.stop();
        }
        soon().until(() -> run("set shop.banner Newer --dry-run"), it -> !it.contains("overridden"));
    }

    @Test
    void aStoreOfOneApplicationSharesNothing() {
        assertThat(run("set shop.banner Sale")).contains("\"Sale\"").doesNotContain("shared");
        assertThat(run("set shop.banner Open --and shop.gift-wrap=true")).contains("2 changes.").doesNotContain("shared");
        assertThat(run("list --effective")).contains("a stored value").doesNotContain("shared");
    }

    @Test
    void aStandaloneFileHasWhatTheApplicationCanRead() throws IOException {
        // given values for two profiles, one that no mapping has, one that an instance overrides, and a temporary one
        String export = "export stored.properties --standalone";
        run("set shop.banner Plain --and '%prod.shop.banner=5 $$ off' --and %dev.shop.gift-wrap=true --and seller.name=New");
        run("set catalog.vat-rate 19 --accept unknown");
        run("set shop.discount-percent 50 --for 1h");
        assertThat(run(export, 1)).contains("planned changes of shop.discount-percent");
        assertThat(HOME.resolve("stored.properties")).doesNotExist();
        run("cancel shop.discount-percent");

        String printed = soon()
                .until(() -> SHELL.run("raft-config " + export), it -> !it.output().contains("Finish the release"))
                .success();

        assertThat(printed).contains("quarkus.config.locations");
        assertThat(HOME.resolve("stored.properties")).content().endsWith("""
                config_ordinal=270
                %prod.catalog.vat-rate=19
                %prod.seller.name=New
                %prod.shop.banner=5 \\\\$\\\\$ off
                %prod.shop.discount-percent=50
                %prod.smallrye.config.mapping.validate-unknown=false
                """);
        assertThat(run("export stored.yaml --standalone", 2)).contains(".properties");

        // and in a project, it replaces an earlier export, but no properties of the project
        Path resource = HOME.resolve("src/main/resources/META-INF/microprofile-config.properties");
        assertThat(run("export --standalone", 2)).contains("no directory src/main");
        Files.createDirectories(HOME.resolve("src/main"));
        run("export --standalone");
        assertThat(run("export --standalone")).doesNotContain("quarkus.config.locations");
        Files.writeString(resource, "shop.banner=Mine\n");
        assertThat(run("export --standalone", 1)).contains("has other properties");
        assertThat(resource).hasContent("shop.banner=Mine");
        Files.writeString(HOME.resolve("mine.properties"), "shop.banner=Mine\n");
        assertThat(run("export mine.properties --standalone", 1)).contains("has other properties");
    }

    private static String run(String command) {
        return run(command, 0);
    }

    private static String run(String command, int exitCode) {
        return SHELL.runChecked("raft-config " + command).failure(exitCode);
    }
}
