package io.quarkiverse.raftconfig.it.cluster.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.BalancedRequests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** The command restarts the three replicas of an embedded store, each of which runs in a loop of the shell. */
@Tag("processes")
class RestartMembersIT {

    private static final Cluster CLUSTER = Cluster.of(ThreeReplicas.app(), ThreeReplicas.directory(RestartMembersIT.class),
            LongLimits.JVM, 3);
    private static final List<Replica> REPLICAS = CLUSTER.replicas();
    private static final String EXIT = "supervisor: exit code 75";

    private final Shell shell;

    RestartMembersIT(@TempDir Path home) {
        shell = new Shell(home);
        shell.set("RAFT_CONFIG_STORE", StoreMembers.urls(REPLICAS));
    }

    @BeforeAll
    static void start() {
        for (Replica replica : REPLICAS) {
            replica.supervise();
            // A value that needs a restart can't be tried, so it is written without the required trial.
            replica.set("quarkus.raft-config.names.trial", "seller.currency,catalog.fees.*,shop.discount-percent");
        }
        CLUSTER.start();
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }

    @Test
    void aGoodValueReachesAllAndNoRequestOrWriteFails() throws IOException {
        // given requests and writes
        long exitsBefore = count(EXIT);
        try (var requests = new BalancedRequests(REPLICAS, "/shop/quote"); var writes = SteadyWrites.through(REPLICAS)) {
            // when a value that needs a restart is set, through the first address
            String printed = shell.run("raft-config set seller.currency CHF --restart --await-all").success();

            // then each replica has restarted once, and that of the command last
            assertThat(printed).containsSubsequence("Restarting 3 instances of shop", "c is ready again", "b is ready again",
                    "a is ready again", "All 3 instances use revision");
            requests.assertNoneFailed();
            writes.stop();
            writes.assertNoErrors();
            REPLICAS.forEach(writes::assertNothingLostAt);
        }
        assertThat(REPLICAS).allMatch(it -> it.get("/shop/config").json().path("currency").asText().equals("CHF"));
        assertThat(count(EXIT)).isEqualTo(exitsBefore + 3);
        assertThat(count(" of shop for revision ")).as("lines of the audit log").isGreaterThanOrEqualTo(exitsBefore + 3);

        // and a live value, or a second request, restarts nothing, and no start counts as failed
        shell.run("raft-config set shop.banner Hello --restart\nraft-config restart --yes").success();
        assertThat(count(EXIT)).isEqualTo(exitsBefore + 3);
        assertThat(
                REPLICAS.getFirst().get("/raft-config/v1/applications").json().path("failedStarts").findValuesAsText("outcome"))
                .doesNotContain("exited", "lost");
        // No instance has started with this value, so it would prevent the undo in another test.
        shell.run("raft-config unset shop.banner").success();
    }

    @Test
    void aValueThatStopsTheStartReachesOneAndIsUndone() throws IOException {
        long exitsBefore = count(EXIT);
        try (var requests = new BalancedRequests(REPLICAS, "/shop/quote")) {
            // when
            String write = "raft-config set catalog.fees.express.percent 120 --and catalog.fees.express.label=Express --restart";
            String printed = shell.run(write).failure(8);

            // then
            assertThat(printed).contains("c did not start", "catalog.fees.express.percent");
            shell.run("raft-config get catalog.fees.express.percent").failure(5);
            REPLICAS.get(2).awaitReady(Cluster.START_TIMEOUT);
            requests.assertNoneFailed();
            assertThat(count(EXIT)).isEqualTo(exitsBefore + 1);

            // when a pipeline repeats the write, then it is undone again
            assertThat(shell.run(write).failure(8)).contains("has undone");
            shell.run("raft-config get catalog.fees.express.percent").failure(5);
            REPLICAS.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
        }
    }

    @Test
    void aRestartDoesNotReplaceARequiredTrial() throws IOException {
        long exitsBefore = count(EXIT);

        String printed = shell.run("raft-config set shop.discount-percent 7 --and seller.name=Mugs --restart").failure(1);

        assertThat(printed).contains("shop.discount-percent", "trial");
        shell.run("raft-config get seller.name").failure(5);
        assertThat(count(EXIT)).isEqualTo(exitsBefore);
    }

    private static long count(String text) throws IOException {
        long count = 0;
        for (Replica replica : REPLICAS) {
            count += Files.readAllLines(replica.log()).stream().filter(it -> it.contains(text)).count();
        }
        return count;
    }
}
