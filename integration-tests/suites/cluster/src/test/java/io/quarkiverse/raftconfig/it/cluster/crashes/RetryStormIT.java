package io.quarkiverse.raftconfig.it.cluster.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.RetryStorm;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * Clients that repeat their writes all the time, while leaders are killed and come back by a snapshot. As many kills as in
 * {@link FailoverIT}.
 */
@Tag("long")
class RetryStormIT {
    private static final int KILLS = Integer.getInteger("cluster.kills", 2);
    private static final long SEED = Long.getLong("faults.seed", System.nanoTime());
    private static final int CLIENTS = 6;
    /** The tail of its log that a leader keeps is as large as its snapshot, and the past is most of that. */
    private static final int REVISIONS_KEPT = 50;
    private static final int WRITES_TO_LACK = 300;
    private static final int VALUE_BYTES = 4_000;

    @RegisterExtension
    static final ThreeReplicas REPLICAS = new ThreeReplicas(Map.of(
            "quarkus.raft-config.history.revisions", Integer.toString(REVISIONS_KEPT),
            "quarkus.raft-config.idempotency.age", "1m",
            "quarkus.raft-config.snapshot.entries", "50"));

    @Test
    void eachWriteIsMadeOnceHoweverOftenItIsSent(Cluster cluster) throws IOException {
        System.out.printf("retry storm: seed %d%n", SEED);
        try (var storm = RetryStorm.start(cluster, CLIENTS, VALUE_BYTES, SEED)) {
            for (int kill = 0; kill < KILLS; kill++) {
                // when the leader is killed, and away for longer than the others' logs reach back
                Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
                leader.kill();
                storm.awaitMore(WRITES_TO_LACK);
                leader.start();
                leader.awaitReady(Cluster.START_TIMEOUT);

                // then every replica has the same history, and each revision matches the answer that a client got
                storm.awaitMore(CLIENTS);
                cluster.replicas().forEach(replica -> assertPast(replica, storm));
            }
            storm.stop();

            // and there is one revision for each write, and no other
            long last = storm.writes().lastKey();
            assertThat(storm.writes().keySet()).containsExactlyElementsOf(LongStream.rangeClosed(1, last).boxed().toList());
            for (Replica replica : cluster.replicas()) {
                assertThat(assertPast(replica, storm)).isEqualTo(last);
            }
            long installs = installs(cluster);
            System.out.printf(
                    "%d writes, sent %d times more than once, %d leaders killed, %d snapshots installed: each made once%n",
                    last, storm.repetitions(), KILLS, installs);
            assertThat(installs).isPositive();
            assertThat(storm.repetitions()).isGreaterThan(last / 10);
        }
    }

    /** @return the newest revision */
    private static long assertPast(Replica replica, RetryStorm storm) {
        JsonNode past = replica.ask(Duration.ofSeconds(15), "GET", "/raft-config/v1/revisions?limit=1000&timeout=10s", null)
                .json();
        assertThat(past.path("revisions")).isNotEmpty();
        for (JsonNode revision : past.path("revisions")) {
            JsonNode change = revision.path("changes").path(0);
            String made = RetryStorm.text(change.path("name").asText(), change.path("value").asText());
            // A client may not have heard of its last one yet.
            String told = storm.writes().get(revision.path("revision").asLong());
            assertThat(told == null ? made : told).as("revision %s of %s", revision.path("revision"), replica).isEqualTo(made);
        }
        return past.path("revision").asLong();
    }

    private static long installs(Cluster cluster) throws IOException {
        long installs = 0;
        for (Replica replica : cluster.replicas()) {
            installs += Files.readAllLines(replica.log()).stream().filter(it -> it.contains("caught up by a snapshot")).count();
        }
        return installs;
    }
}
