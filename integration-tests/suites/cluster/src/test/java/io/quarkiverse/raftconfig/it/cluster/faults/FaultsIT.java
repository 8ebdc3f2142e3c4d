package io.quarkiverse.raftconfig.it.cluster.faults;

import static io.quarkiverse.raftconfig.it.cluster.faults.Stalls.repeatAfterStall;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.network.Network;
import io.quarkiverse.raftconfig.it.cluster.network.RelayedReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * Three replicas on a bad network, under clients whose whole history is judged. They have the default election timeout T, so a
 * scenario that counts elections is repeated after a {@linkplain Stalls stall}. {@code Load faults} measures the times.
 */
@Tag("processes")
@Tag("long")
@Tag("alone")
@ExtendWith(RelayedReplicas.class)
class FaultsIT {
    private static final Duration T = Duration.ofSeconds(1);
    private static final Duration SOON = Duration.ofSeconds(60);

    /** How long a fault that may cause one election is watched for a second one. */
    private static final Duration WATCH = Duration.ofSeconds(Integer.getInteger("cluster.watch-seconds", 3));

    @Test
    void aLeaderInTheMinorityStepsDownAndRefuses(Cluster cluster, Network network) {
        try (var clients = new Clients(cluster, "minority", 4, 1)) {
            clients.awaitAcknowledged(SOON);
            write(cluster.awaitLeader(SOON), "shop.minority", "old");
            Replica leader = cluster.awaitLeader(SOON);
            List<Replica> majority = cluster.allBut(leader);

            // when it is cut off
            network.isolate(leader, majority);

            // then it steps down by itself: no message with a newer term can reach it
            await().atMost(SOON).until(() -> leader.api().leader() == null);
            assertThat(role(leader)).isNotEqualTo("LEADER");

            // and rejects writes and linearizable reads, while the others continue
            write(majority.get(0), "shop.minority", "new");
            assertThat(put(leader, "shop.minority", "minority").status()).isEqualTo(503);
            assertThat(get(leader, "shop.minority").status()).isEqualTo(503);
            assertThat(read(majority.get(1), "shop.minority")).isEqualTo("new");

            // and that stays so, wherever it may look for them
            watchLeaders(cluster, WATCH);
            assertThat(get(leader, "shop.minority").status()).isEqualTo(503);

            // and follows when it is back
            network.heal();
            assertThat(read(leader, "shop.minority")).isEqualTo("new");
            judge(cluster, clients);
        }
    }

    @Test
    void aDeafLeaderIsReplacedOnce(Cluster cluster, Network network) {
        // given a leader that is heard and hears no other
        assertOneChangeAtMost(cluster, network, "deaf", network::deafen);
    }

    @Test
    void aMuteLeaderIsReplacedOnce(Cluster cluster, Network network) {
        // given a leader that hears all and is not heard
        assertOneChangeAtMost(cluster, network, "mute", network::mute);
    }

    /** @param fault gets the leader and the others */
    private static void assertOneChangeAtMost(Cluster cluster, Network network, String what,
            BiConsumer<Replica, List<Replica>> fault) {
        try (var clients = new Clients(cluster, what, 4, 2)) {
            repeatAfterStall(() -> {
                Replica leader = awaitConfirmedLeader(cluster);
                List<Replica> others = cluster.allBut(leader);
                long term = term(cluster);
                fault.accept(leader, others);

                // when the fault lasts for several election timeouts
                Set<String> leaders = watchLeaders(cluster, WATCH);

                // then the others go on with a leader that they can hear
                write(others.getFirst(), "shop." + what, "while it lasts");
                network.heal();
                cluster.awaitLeader(SOON);

                // and the leader has changed once at most
                System.out.printf("%s leader: leaders by term %s, term %d before and %d after%n", what, leaders, term,
                        term(cluster));
                assertThat(leaders).as("leaders by term").hasSizeLessThanOrEqualTo(2);
                assertThat(term(cluster) - term).as("terms").isLessThanOrEqualTo(2);
            });
            judge(cluster, clients);
        }
    }

    @Test
    void aLeaderThatStoodStillTellsNothingStaleWhenItWakes(Cluster cluster, Network network) throws IOException {
        try (var clients = new Clients(cluster, "pause", 4, 3)) {
            // given a leader that stands still, and a newer value that the others agreed on meanwhile
            write(cluster.awaitLeader(SOON), "shop.pause", "old");
            Replica leader = cluster.awaitLeader(SOON);
            Replica other = cluster.allBut(leader).getFirst();
            leader.pause();
            try {
                write(other, "shop.pause", "new");

                // when it is asked, and finds the questions as soon as it wakes
                var questions = new ArrayList<Question>();
                for (int i = 0; i < 4; i++) {
                    questions.add(new Question(leader, "/raft-config/v1/properties/shop.pause?timeout=1s"));
                }
                leader.resume();

                // then it says the newer value, or nothing
                for (Question question : questions) {
                    String answer = question.answer();
                    assertThat(answer).containsPattern("^HTTP/1\\.1 (200|503) ").doesNotContain("\"old\"");
                }
            } finally {
                leader.resume();
            }
            judge(cluster, clients);
        }
    }

    @Test
    void writesGoOnWhereEverythingTakes75Plus50Millis(Cluster cluster, Network network) {
        try (var clients = new Clients(cluster, "delay", 4, 4)) {
            repeatAfterStall(() -> {
                network.heal();
                awaitConfirmedLeader(cluster);
                long term = term(cluster);

                // when each message takes 25 to 125 ms
                network.delay(Duration.ofMillis(25), Duration.ofMillis(125));
                long before = clients.tally().acknowledged();
                Set<String> leaders = watchLeaders(cluster, T.multipliedBy(5));

                // then writes continue, under the same leader
                await().atMost(SOON).pollDelay(Duration.ZERO).until(() -> clients.tally().acknowledged() - before > 10);
                assertThat(term(cluster)).as("the term, after the leaders %s", leaders).isEqualTo(term);
            });
            judge(cluster, clients);
        }
    }

    @Test
    void aSlowFollowerHoldsNobodyBack(Cluster cluster, Network network) {
        try (var clients = new Clients(cluster, "slow", 2, 5)) {
            repeatAfterStall(() -> {
                // given a follower that is 300 ms and a thin line away
                network.heal();
                Replica leader = awaitConfirmedLeader(cluster);
                Replica slow = cluster.allBut(leader).getFirst();
                network.slow(slow, cluster.allBut(slow), Duration.ofMillis(300), 64 << 10);

                // when the leader gets one write after the other
                int ahead = 0;
                long previous = 0;
                for (int i = 0; i < 100; i++) {
                    long revision = write(leader, "shop.slow", Integer.toString(i));
                    ahead += slow.status().json().path("revision").asLong() < previous ? 1 : 0;
                    previous = revision;
                }

                // then most writes don't wait for that follower: with each entry, it would learn that the last one is committed
                assertThat(ahead).as("writes that were acknowledged before the follower had the previous one")
                        .isGreaterThan(50);
            });
            network.heal();
            judge(cluster, clients);
        }
    }

    @Test
    void connectionsThatBreakEverySecondCauseNoElection(Cluster cluster, Network network) {
        try (var clients = new Clients(cluster, "reset", 4, 6)) {
            repeatAfterStall(() -> {
                awaitConfirmedLeader(cluster);
                long term = term(cluster);

                // when all connections break, five times
                for (int i = 0; i < 5; i++) {
                    network.reset();
                    watchLeaders(cluster, Duration.ofSeconds(1));
                }

                // then there was no election
                assertThat(term(cluster)).isEqualTo(term);
            });

            // and writes continue
            clients.awaitAcknowledged(SOON);
            judge(cluster, clients);
        }
    }

    @Test
    void whateverHappensTheHistoryIsLinearizable(Cluster cluster, Network network) {
        long seed = Long.getLong("faults.seed", 20261125);
        var clusterFaults = new ClusterFaults(cluster, network, seed);
        try (var clients = new Clients(cluster, "mixed", 6, seed)) {
            // when one fault follows the other
            long end = System.nanoTime() + Duration.ofSeconds(10).toNanos();
            while (System.nanoTime() < end) {
                List<ClusterFaults.Fault> faults = clusterFaults.strike(T, T.multipliedBy(2), T.multipliedBy(3));
                System.out.printf("%s: writes go on after %s%n", faults,
                        Percentiles.millis(clients.awaitAcknowledged(SOON)));
            }

            // then what clients saw can be explained
            judge(cluster, clients);
            System.out.printf("seed %d: %s: %s%n", seed, clusterFaults.counts(), clients.tally());
        }
    }

    /** Heals nothing: a majority must be there, and connected. */
    private static void judge(Cluster cluster, Clients clients) {
        cluster.awaitLeader(SOON);
        clients.judge();
        clients.stop();
    }

    /** Each leader that any replica claims to be in any term, for so long. */
    private static Set<String> watchLeaders(Cluster cluster, Duration duration) {
        var leaders = new TreeSet<String>();
        long end = System.nanoTime() + duration.toNanos();
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(50)).atMost(duration.plus(SOON))
                .until(() -> {
                    for (Replica replica : cluster.replicas()) {
                        var status = replica.status().json();
                        if (status.path("role").asText().equals("LEADER")) {
                            leaders.add(status.path("term").asLong() + " " + replica.id());
                        }
                    }
                    return System.nanoTime() > end;
                });
        return leaders;
    }

    private static long term(Cluster cluster) {
        return cluster.replicas().stream().mapToLong(replica -> replica.status().json().path("term").asLong()).max()
                .orElseThrow();
    }

    private static String role(Replica replica) {
        return replica.status().json().path("role").asText();
    }

    /** Right after a stall, all replicas may name a leader that is about to step down. */
    private static Replica awaitConfirmedLeader(Cluster cluster) {
        cluster.replicas().forEach(it -> write(it, "shop.confirmed", it.id()));
        return cluster.awaitLeader(SOON);
    }

    /** Retries with the same key until the write is acknowledged, and returns its revision. */
    private static long write(Replica replica, String name, String value) {
        String key = UUID.randomUUID().toString();
        return untilSuccess(() -> replica.putWithin(T, name, value, "Idempotency-Key", key)).path("revision").asLong();
    }

    /** Retries a linearizable read until it is answered. */
    private static String read(Replica replica, String name) {
        return untilSuccess(() -> get(replica, name)).path("value").asText();
    }

    private static JsonNode untilSuccess(Callable<Reply> request) {
        return await().atMost(SOON).pollDelay(Duration.ZERO).pollInSameThread().until(request, Reply::isSuccess).json();
    }

    private static Reply put(Replica replica, String name, String value) {
        return replica.putWithin(T, name, value);
    }

    private static Reply get(Replica replica, String name) {
        return replica.ask(SOON, "GET", "/raft-config/v1/properties/" + name + "?timeout=1s", null);
    }
}
