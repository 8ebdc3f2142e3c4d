package io.quarkiverse.raftconfig.it.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Fleet;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;

/** Each of three replicas is stopped in order and started again, as for an upgrade, while a client writes. */
final class RollingRestart {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int UNDISTURBED_WRITES = 100 * Integer.getInteger("cluster.undisturbed-seconds", 5);

    private RollingRestart() {
    }

    /**
     * There is one election at most for each replica, and no write is lost.
     *
     * @param changes one for each rolling restart, made to each replica while it is stopped
     */
    static void of(Cluster cluster, List<Consumer<Replica>> changes) {
        underWrites(cluster, writes -> {
            changes.forEach(change -> cluster.replicas().forEach(replica -> restart(cluster, replica, change, writes)));
            handOverToEach(cluster, writes);
        });
    }

    /**
     * The same without a change. It also prints the longest time between two acknowledgements, beside that of a time in which
     * nothing happens: {@code -Dcluster.undisturbed-seconds}.
     */
    static void measure(Cluster cluster) {
        underWrites(cluster, writes -> {
            var stretches = new ArrayList<SteadyWrites.Stretch>();
            cluster.replicas().forEach(replica -> stretches.addAll(restart(cluster, replica, unchanged -> {
            }, writes)));
            int restarts = stretches.stream().mapToInt(SteadyWrites.Stretch::writes).sum();
            Duration longest = stretches.stream().map(SteadyWrites.Stretch::longestGap).max(Duration::compareTo).orElseThrow();

            writes.awaitMore(UNDISTURBED_WRITES);
            Duration undisturbed = writes.report("undisturbed").longestGap();

            // The second round shows the hand-over alone, because each replica has led before.
            handOverToEach(cluster, writes);
            writes.report("each leads once");
            handOverToEach(cluster, writes);
            Duration handedOver = writes.report("each leads again").longestGap();
            System.out.printf("rolling restart: longest gap %s of %d writes, undisturbed %s, leadership handed over %s%n",
                    Percentiles.millis(longest), restarts, Percentiles.millis(undisturbed), Percentiles.millis(handedOver));
        });
    }

    private static void underWrites(Cluster cluster, Consumer<SteadyWrites> restarts) {
        // given a client that writes a hundred times a second
        try (SteadyWrites writes = SteadyWrites.through(cluster.replicas())) {
            writes.awaitMore(200);
            writes.report("before");

            // when the replicas restart
            restarts.accept(writes);
            writes.stop();

            // then nothing that was acknowledged is lost, and nothing failed that a client can't repeat
            writes.assertNoErrors();
            cluster.replicas().forEach(writes::assertNothingLostAt);
        }
    }

    private static List<SteadyWrites.Stretch> restart(Cluster cluster, Replica replica, Consumer<Replica> change,
            SteadyWrites writes) {
        boolean leads = cluster.awaitLeader(SOON) == replica;
        long term = term(cluster);

        // when one is stopped, which the client learns when it tries, and started again, with no client until it is ready
        replica.stop();
        writes.awaitMore(100);
        var stretches = new ArrayList<SteadyWrites.Stretch>();
        stretches.add(writes.report(replica + ", which " + (leads ? "leads" : "follows") + ", is stopped"));
        writes.goThrough(cluster.alive());
        change.accept(replica);
        replica.start();
        replica.awaitReady(Cluster.START_TIMEOUT);
        stretches.add(writes.report(replica + " is started again"));
        writes.goThrough(cluster.replicas());
        writes.awaitMore(50);
        stretches.add(writes.report(replica + " takes writes again"));

        // then all connections use TLS, and there was one election at most
        cluster.awaitLeader(SOON);
        assertThat(cluster.replicas()).allMatch(it -> it.status().json().path("peersInPlainText").asInt(-1) == 0);
        long elections = term(cluster) - term;
        System.out.printf("%s restarted: %d elections%n", replica, elections);
        assertThat(elections).as("elections").isBetween(0L, 1L);
        return stretches;
    }

    private static void handOverToEach(Cluster cluster, SteadyWrites writes) {
        for (Replica next : cluster.replicas()) {
            Fleet.handOver(next, cluster.replicas());
            writes.awaitMore(50);
        }
    }

    private static long term(Cluster cluster) {
        List<Replica> alive = cluster.alive();
        return alive.stream().mapToLong(it -> it.status().json().path("term").asLong()).max().orElseThrow();
    }
}
