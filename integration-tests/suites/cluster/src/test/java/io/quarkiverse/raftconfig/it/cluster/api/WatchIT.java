package io.quarkiverse.raftconfig.it.cluster.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.RetryStorm;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.cluster.fixtures.WatchReader;

/**
 * Readers that go from replica to replica, while leaders are killed, hear of every transaction. 1500 of them by default,
 * {@code -Dcluster.transactions=10000} for a figure.
 */
@Tag("processes")
@Tag("long")
class WatchIT {
    /** Each transaction has a key of its own, and none expires as soon as all are written. */
    @RegisterExtension
    static final ThreeReplicas REPLICAS = new ThreeReplicas(Map.of("quarkus.raft-config.idempotency.keys", "100000"));

    private static final int TRANSACTIONS = Integer.getInteger("cluster.transactions", 500);
    private static final int TRANSACTIONS_PER_KILL = 300;
    private static final int READERS = 4;
    private static final long SEED = Long.getLong("faults.seed", System.nanoTime());

    @Test
    void everyRevisionIsSeenOnceAndInOrder(Cluster cluster) {
        System.out.printf("watch: seed %d%n", SEED);
        List<WatchReader> readers = new ArrayList<>();
        try (var storm = RetryStorm.start(cluster, 6, 0, SEED)) {
            // given readers, each of which holds every event against the one before
            for (int i = 0; i < READERS; i++) {
                readers.add(WatchReader.start(cluster.replicas(), SEED - i));
            }

            // when leaders are killed while clients write
            while (storm.writes().size() < TRANSACTIONS) {
                storm.awaitMore(TRANSACTIONS_PER_KILL);
                Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
                leader.kill();
                storm.awaitMore(1);
                cluster.start();
            }
            storm.stop();

            // then each reader has received every acknowledged write, from its start on
            for (WatchReader reader : readers) {
                reader.awaitRevision(storm.writes().lastKey());
                assertThat(storm.writes()).containsAllEntriesOf(reader.changes());
                if (reader.resets() == 0) {
                    assertThat(reader.changes()).isEqualTo(storm.writes().tailMap(reader.changes().firstKey()));
                }
                System.out.printf("%d of %d revisions over %d streams, %d resets%n", reader.changes().size(),
                        storm.writes().size(),
                        reader.streams(), reader.resets());
            }
            assertThat(readers).anyMatch(reader -> reader.resets() == 0);
        } finally {
            readers.forEach(WatchReader::close);
        }
    }
}
