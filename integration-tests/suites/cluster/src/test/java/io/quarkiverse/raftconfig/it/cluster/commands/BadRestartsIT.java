package io.quarkiverse.raftconfig.it.cluster.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * Restarts that must not end as a success, with two followers that get a new name at each start. {@code Launch} of the
 * application {@code orders} has the faults. Its late ones come after six seconds, and a good start takes eight.
 */
class BadRestartsIT {

    private static final String SETTING = "quarkus.raft-config.";
    private static final String SET = "raft-config set --app orders --accept unknown,unchecked ";
    private static final String ORDERED_EXIT = "supervisor: exit code 75";
    private static final Path DIRECTORY = ThreeReplicas.directory(BadRestartsIT.class);

    private final Cluster store = StoreMembers.of(DIRECTORY.resolve("store"), 1);
    private final Replica member = store.replicas().getFirst();
    private final List<Replica> orders = List.of(follower("orders-1"), follower("orders-2"));
    private final Replica job = follower("job");
    private final Shell shell = new Shell(DIRECTORY);

    private Replica follower(String id) {
        Cluster.delete(DIRECTORY.resolve(id));
        Replica follower = new Replica(id, Ports.free(), DIRECTORY.resolve(id),
                Path.of(ThreeReplicas.required("cluster.orders")), LongLimits.JVM,
                Map.of(SETTING + "follow", StoreMembers.followed(store), "HOSTNAME", ""));
        follower.unset(SETTING + "data-dir");
        follower.unset(SETTING + "node-id");
        return follower;
    }

    @BeforeEach
    void start() {
        store.start();
        Map.of("RAFT_CONFIG_STORE", member.uri().toString(), "RAFT_CONFIG_USER", "admin", "RAFT_CONFIG_PASSWORD", "of-admin")
                .forEach(shell::set);
        String token = shell.run("raft-config token create --app orders").success().strip();
        job.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN", token);
        job.set(SETTING + "restart.supervised", "true");
        for (Replica instance : orders) {
            instance.supervise();
            instance.set(SETTING + "restart.drain-time", "1s");
            instance.set("raft-config.test.good-start-seconds", "8");
            instance.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN", token);
            instance.start();
        }
        awaitOrders();
        // An instance is ready a moment before the store knows its build, and until then nothing is undone.
        Awaitility.await().atMost(Cluster.START_TIMEOUT).until(
                () -> shell.run("curl -sSf -u admin:of-admin \"$RAFT_CONFIG_STORE/raft-config/v1/applications\"").json(),
                census -> census.path("unknown").asInt() == 0 && census.findValuesAsText("name").contains("orders"));
    }

    @AfterEach
    void stop() {
        orders.forEach(Replica::close);
        job.close();
        store.close();
    }

    @Test
    @Tag("processes")
    void aValueThatMakesTheMainMethodThrowReachesOneInstanceAndIsUndone() {
        assertReachesOneInstanceAndIsUndone("run");
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = { "port", "exit" })
    void aValueThatFailsLateReachesOneInstanceAndIsUndone(String fault) {
        assertReachesOneInstanceAndIsUndone(fault);
    }

    private void assertReachesOneInstanceAndIsUndone(String fault) {
        String printed = setWithRestart("launch.fails-by " + fault).failure(8);

        assertThat(printed).contains("has undone", "comes back by itself");
        assertThat(orders).filteredOn(it -> orderedExits(it) > 0).hasSize(1);
        awaitOrders();
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = { "liveness", "bean" })
    void anInstanceThatRunsButIsBrokenGetsItsEarlierValueBack(String fault) {
        String printed = setWithRestart("launch.fails-by " + fault).failure(8);

        assertThat(printed).contains(fault.equals("bean") ? "Printer" : "conveyor", "has undone",
                "All instances use the earlier values");
        assertThat(orders).filteredOn(it -> orderedExits(it) > 0).hasSize(1);
        assertThat(orders).allMatch(it -> it.get("/q/health/live").status() == 200);
    }

    @Test
    @Tag("long")
    void aGoodValueStaysIfAnEarlierLiveValueMayHaveStoppedTheStart() {
        shell.run(SET + "launch.sign Closed").success();

        String printed = setWithRestart("launch.fails-by nothing").failure(8);

        assertThat(printed).contains("a start has failed", "was not undone", "the present value of launch.sign");
    }

    @Test
    @Tag("long")
    void anUnrelatedWriteDoesNotPassABadValueToASecondInstance() {
        // given an instance that has failed with a value, and has not tried again
        shell.run(SET + "launch.fails-by port").success();
        shell.run("raft-config restart --app orders --yes").failure(8);
        orders.stream().filter(it -> orderedExits(it) > 0).forEach(Replica::kill);
        shell.run(SET + "shop.banner Hello").success();

        // when
        String printed = shell.run("raft-config restart --app orders --yes --accept downtime --restart-timeout 10s").failure(8);

        // then
        assertThat(printed).contains("a start has failed");
        assertThat(orders).filteredOn(it -> orderedExits(it) > 0).hasSize(1);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = { "port", "run" })
    void aRestartAfterAnInterruptedOneEndsNoSecondInstance(String fault) throws IOException {
        // given a command that was killed when the first instance had exited
        Process first = shell.start("exec " + SET + "launch.fails-by " + fault + " --restart", DIRECTORY.resolve("first.log"));
        Awaitility.await().atMost(Cluster.START_TIMEOUT).pollInterval(Duration.ofMillis(50))
                .until(() -> orders.stream().anyMatch(it -> orderedExits(it) > 0));
        first.descendants().forEach(ProcessHandle::destroyForcibly);
        first.destroyForcibly();

        // when
        String printed = shell.run("raft-config restart --app orders --yes --accept downtime").failure(8);

        // then
        assertThat(printed).contains("a start has failed");
        assertThat(orders).filteredOn(it -> orderedExits(it) > 0).hasSize(1);
    }

    @Test
    @Tag("long")
    void aJobThatFailsMeanwhileIsNotEvidence() {
        var restart = CompletableFuture.supplyAsync(() -> setWithRestart("launch.fails-by nothing"));
        Awaitility.await().atMost(Cluster.START_TIMEOUT).until(() -> member.logTail(50).contains("launch.fails-by"));

        job.set("JOB", "fails");
        job.start();

        assertThat(restart.join().success()).contains("All 2 instances use revision");
        assertThat(job.isAlive()).isFalse();
    }

    @Test
    @Tag("long")
    void aMigrationThatHasFailedWithTheValueDoesNotStopTheRestart() {
        // given a job that has failed before its run method, where a replica's failure would count
        shell.run(SET + "launch.fails-by nothing").success();
        job.set("quarkus.init-and-exit", "true");
        job.set("quarkus.http.limits.max-body-size", "much");
        job.start();
        Awaitility.await().atMost(Cluster.START_TIMEOUT)
                .until(() -> shell.run("raft-config status").output().contains("did not start"));

        // when, then
        assertThat(shell.run("raft-config restart --app orders --yes").success()).contains("All 2 instances use revision");
    }

    @Test
    @Tag("long")
    void aJobIsNeitherEndedNorASubstitute() {
        // given one replica, and a job with the old value
        orders.get(1).kill();
        job.set("JOB", "runs");
        job.start();
        job.awaitReady(Cluster.START_TIMEOUT);

        // when, then
        assertThat(setWithRestart("launch.fails-by nothing").failure(8)).contains("--accept downtime");
        assertThat(shell.run("raft-config restart --app orders --yes --accept downtime").success())
                .contains("The only instance uses");
        assertThat(job.isAlive()).isTrue();
    }

    @Test
    @Tag("long")
    void aWriteDuringTheRestartEndsItWithTheInstancesThatDiffer() {
        var restart = CompletableFuture.supplyAsync(() -> setWithRestart("launch.fails-by nothing"));
        Awaitility.await().atMost(Cluster.START_TIMEOUT).until(() -> orders.stream().anyMatch(it -> orderedExits(it) > 0));
        awaitOrders();

        shell.run(SET + "launch.fails-by something-else").success();

        assertThat(restart.join().failure(8)).containsPattern("differ from the stored values: node-\\w+");
    }

    @Test
    @Tag("long")
    void instancesWithALaterRevisionThanTheRestoredStoreAreRestarted() {
        // given instances that have started after a backup
        Path backup = DIRECTORY.resolve("store.backup");
        shell.run("rm -f " + backup + "\nraft-config backup " + backup).success();
        setWithRestart("launch.fails-by nothing").success();

        // when the store is restored
        member.kill();
        Cluster.delete(member.dataDirectory());
        member.set("QUARKUS_RAFT_CONFIG_STARTUP_BACKUP", backup.toString());
        member.start();
        member.awaitReady(Cluster.START_TIMEOUT);
        Awaitility.await().atMost(Cluster.START_TIMEOUT)
                .until(() -> shell.run("raft-config restart --app orders --dry-run --json")
                        .output().split("\"member\":false", -1).length == 3);

        // then
        shell.run("raft-config restart --app orders --yes").success();
        assertThat(orders).map(BadRestartsIT::orderedExits).containsExactly(2L, 2L);
    }

    private Shell.Run setWithRestart(String change) {
        return shell.run(SET + change + " --restart");
    }

    private void awaitOrders() {
        orders.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
    }

    private static long orderedExits(Replica instance) {
        try {
            return Files.readAllLines(instance.log()).stream().filter(it -> it.contains(ORDERED_EXIT)).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
