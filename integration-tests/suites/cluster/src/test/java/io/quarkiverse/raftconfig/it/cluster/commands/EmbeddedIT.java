package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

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
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** Three replicas of a service with only {@code quarkus-raft-config-embedded}, and each command without {@code --app}. */
@Tag("processes")
class EmbeddedIT {
    private static final Path EMBEDDED = Path.of(ThreeReplicas.required("cluster.embedded"));
    private static final Path DIRECTORY = ThreeReplicas.directory(EmbeddedIT.class);
    private static final Path HOME = DIRECTORY.resolve("home");
    private static final Cluster CLUSTER = Cluster.of(ThreeReplicas.jar(), DIRECTORY, LongLimits.JVM_WITH_EXPIRING_LIMITS, 3);
    private static final Shell SHELL = new Shell(HOME);

    /** The data is that of an application with the released artifact, which a rolling update replaces. */
    @BeforeAll
    static void changeFromTheReleasedArtifact() throws IOException {
        Files.createDirectories(HOME);
        CLUSTER.start();
        assertThat(CLUSTER.replicas().getFirst().put("invoice.prefix", "OLD-").isSuccess()).isTrue();
        for (Replica replica : CLUSTER.replicas()) {
            replica.stop();
            replica.useApp(EMBEDDED);
            replica.unset("quarkus.raft-config.peer.port");
            replica.set("QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD", "of-admin");
            replica.set("quarkus.raft-config.followers.host", "127.0.0.1");
            replica.set("quarkus.raft-config.followers.port", String.valueOf(Ports.free()));
            replica.set("quarkus.raft-config.names.approval", "payments.*");
            CLUSTER.start();
            assertThat(replica.get("/invoice").body()).isEqualTo("OLD-1");
        }
        SHELL.set("RAFT_CONFIG_STORE",
                CLUSTER.replicas().stream().map(it -> it.uri().toString()).collect(Collectors.joining(",")));
        SHELL.set("RAFT_CONFIG_USER", "admin");
        SHELL.set("RAFT_CONFIG_PASSWORD", "of-admin");
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }

    @BeforeEach
    void startAll() {
        CLUSTER.start();
    }

    @Test
    void thePackageLacksTheLibrariesThatMapDbNeedsOnlyForOtherCollections() {
        assertThat(EMBEDDED.resolveSibling("lib/main")).isDirectoryContaining("glob:**mapdb.mapdb*")
                .isDirectoryNotContaining("glob:**{guava,forkjoin}*");
    }

    @Test
    void readsAndWritesValues() {
        String revision = SHELL.runChecked("raft-config set shop.discount-percent 20 --await-all --json").json()
                .path("revision").asText();
        assertThat(CLUSTER.replicas()).allSatisfy(it -> assertThat(it.get("/price").body()).isEqualTo("160 EUR"));
        assertThat(run("set shop.discount-percent 120", 1)).contains("100");

        assertThat(run("get shop.discount-percent --effective")).endsWith("\n20\n");
        assertThat(run("list --effective")).containsPattern("shop.discount-percent +20 +integer +live ");
        assertThat(run("history shop.discount-percent")).contains("admin");
        assertThat(run("unset shop.discount-percent")).contains("- shop.discount-percent: \"20\" (live");
        assertThat(run("rollback " + revision + " --yes")).contains("\"20\" (live");

        assertThat(run("set shop.discount-percent 50 --for 1h")).contains("until");
        assertThat(run("plans")).contains("shop.discount-percent");
        run("cancel shop.discount-percent");
        assertThat(run("get shop.discount-percent")).isEqualTo("50\n");
        run("unset shop.discount-percent");
    }

    @Test
    void anExportChangesOnlyWithItsProperties() throws IOException {
        // given an export after a write and a removal
        run("set gate.toll 1");
        run("set gate.sign open");
        run("unset gate.sign");
        run("export gate.properties --prefix gate.");
        Path file = HOME.resolve("gate.properties");

        // when another property is written, then a new export is the same
        run("set other.note hello");
        run("export again.properties --prefix gate.");
        assertThat(HOME.resolve("again.properties")).hasSameTextualContentAs(file);

        // and the file may change what it has seen, and stays as it is in the next export
        String edited = Files.readString(file).replace("gate.toll=1", "gate.sign=closed\ngate.toll=2");
        Files.writeString(file, edited);
        assertThat(run("apply gate.properties --prefix gate. --yes --accept=unused")).contains("2 changes");
        run("export gate.properties --prefix gate.");
        assertThat(file).hasContent(edited);
        run("unset gate.toll --and gate.sign --and other.note");
    }

    @Test
    void applyWarnsOfTheProfilesThatImportResolves() throws IOException {
        Files.writeString(HOME.resolve("tolls.properties"), "tolls.car=1\n%prod.tolls.car=2\n");
        String apply = "apply tolls.properties --mode merge --accept=unused --dry-run";

        assertThat(run(apply)).contains("! %prod.tolls.car\n", "add --profile prod\n");
        assertThat(run(apply + " --profile prod")).contains("+ tolls.car: \"2\"").doesNotContain("%prod");
    }

    @Test
    void importsAndExportsFiles() throws IOException {
        Files.writeString(HOME.resolve("application.properties"), """
                shop.discount-percent=1
                %prod.shop.discount-percent=5
                %dev.shop.discount-percent=99
                quarkus.http.port=8080
                """);

        assertThat(run("import application.properties --yes --await")).contains("\"0\" -> \"5\"", "Keep these in the file");

        assertThat(run("list")).containsPattern("\nshop.discount-percent +5 ").doesNotContain("%");
        assertThat(CLUSTER.replicas().getFirst().get("/price").body()).isEqualTo("190 EUR");
        run("export exported.properties");
        assertThat(run("apply exported.properties --dry-run --drift overwrite")).contains("no changes");
        run("set shop.discount-percent 6");
        run("export edited.properties");
        Path edited = HOME.resolve("edited.properties");
        Files.writeString(edited, Files.readString(edited).replace("percent=6", "percent=5"));
        assertThat(run("apply edited.properties --yes --accept=unused")).contains("\"6\" -> \"5\"")
                .doesNotContain("Changed by others");
        run("backup store.backup");
        try (Replica alone = new Replica("alone", Ports.free(), DIRECTORY.resolve("alone"), EMBEDDED, LongLimits.JVM,
                Map.of("QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD", "of-admin"))) {
            alone.start();
            alone.awaitReady(Cluster.START_TIMEOUT);
            run("restore store.backup --store " + alone.uri());
            assertThat(run("unset shop.discount-percent --await-all --store " + alone.uri())).contains("\"5\"");
            assertThat(run("diff $RAFT_CONFIG_STORE " + alone.uri())).contains("shop.discount-percent");
            run("promote $RAFT_CONFIG_STORE " + alone.uri() + " --prefix shop. --drift overwrite --yes --await-all");
            assertThat(alone.get("/price").body()).isEqualTo("190 EUR");
        }
        run("unset shop.discount-percent");
    }

    @Test
    void theOtherCommandsWorkToo() throws IOException {
        String proposal = SHELL.runChecked("raft-config set payments.fee 2 --json").json().at("/proposal/revision").asText();
        assertThat(run("proposals")).contains("payments.fee");
        assertThat(run("approve " + proposal + " --yes", 1)).contains("somebody other than its author");
        run("reject " + proposal);
        run("webhook list");
        assertThat(run("token create --app reports")).isNotBlank();
        assertThat(run("login", 1)).contains("password");

        Path seen = HOME.resolve("watch.txt");
        Process watch = SHELL.start("exec raft-config watch", seen);
        try {
            soon().until(() -> run("set watched yes") != null && Files.readString(seen).contains("watched"));
        } finally {
            watch.destroy();
        }
    }

    @Test
    void valuesForItsOwnNameAreRejected() throws IOException {
        Files.writeString(HOME.resolve("own.properties"), "shop.discount-percent=7\n");

        for (String command : List.of("set shop.discount-percent 7 --await-all", "import own.properties --yes")) {
            assertThat(run(command + " --app shop", 1)).contains("--app names the application in which",
                    "Leave out this option");
        }

        // and one that was stored under that name is reported
        assertThat(run("set %shop.shop.discount-percent 7 --await-all --accept=unchecked", 7))
                .contains("inactive profile");
        String status = soon().until(() -> run("status"), it -> it.contains("has properties for shop"));
        assertThat(status.lines()).filteredOn(it -> it.startsWith("shop ")).hasSize(1);
        run("unset shop.discount-percent --app shop --accept=unchecked");
    }

    @Test
    void setRejectsAValueThatBreaksABeanOrElseOffersTheUndo() {
        CLUSTER.replicas().forEach(it -> assertThat(it.get("/coupons/SALE").body()).isEqualTo("valid"));

        assertThat(run("set coupons.pattern '[A-Z'", 1)).contains("CouponResource", "PatternSyntaxException",
                "--accept=broken");

        String printed = run("set coupons.pattern '[A-Z' --accept=broken", 7);

        assertThat(printed).contains("stored, but the application fails with it", "CouponResource", "PatternSyntaxException")
                .doesNotContain("(live");
        assertThat(run("set other 1")).doesNotContain("fails");
        String undo = printed.lines().filter(it -> it.contains("raft-config undo")).findFirst().orElseThrow();
        assertThat(SHELL.runChecked(undo + " --yes --await-all").success()).contains("- coupons.pattern");
    }

    @Test
    void theSuggestedNameOfALogLevelIsAccepted() {
        String printed = run("set quarkus.log.category.com.acme.level DEBUG --app reports", 1);
        String name = "'quarkus.log.category.\"com.acme\".level'";

        assertThat(printed).contains("unless you write " + name).doesNotContain("%reports");
        run("set " + name + " DEBUG --app reports --dry-run --accept=unchecked");
    }

    @Test
    void aRestartedReplicaStartsWithCurrentValuesOrElseWithItsLastOnes() {
        // given a value that changes while a replica is down
        Replica restarted = CLUSTER.replicas().getFirst();
        restarted.kill();
        run("set invoice.prefix NEW-");

        // when it starts again, then a bean that never changes has that value
        CLUSTER.start();
        assertThat(restarted.get("/invoice").body()).isEqualTo("NEW-1");

        // when the majority is lost, then the command says so
        CLUSTER.allBut(restarted).forEach(Replica::kill);
        assertThat(run("get invoice.prefix --timeout 4s", 3)).contains("lost the majority", "--local")
                .doesNotContain("not reachable.");
        assertThat(run("get invoice.prefix --local")).isEqualTo("NEW-\n");

        // and a replica still starts
        restarted.kill();
        restarted.start();
        restarted.awaitServing(Cluster.START_TIMEOUT);
        assertThat(restarted.get("/invoice").body()).isEqualTo("NEW-1");
        assertThat(restarted.log()).content().contains("RAFTCFG01228");
    }

    private static String run(String command) {
        return run(command, 0);
    }

    private static String run(String command, int exitCode) {
        return SHELL.runChecked("raft-config " + command).failure(exitCode);
    }
}
