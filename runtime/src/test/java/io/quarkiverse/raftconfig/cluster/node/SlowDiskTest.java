package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.LongSummaryStatistics;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.raft.NodeId;

/** Slow disks of a minority delay no write, and slow disks of a majority cause no election. The election timeout is 1 s. */
class SlowDiskTest {
    private static final int SEEDS = 5;
    private static final int WRITE_INTERVAL_MILLIS = 20;

    @ParameterizedTest
    @CsvSource({ "3, 550", "3, 700", "3, 3000", "3, 60000", "5, 700" })
    void aSlowLeaderHandsOverOnceWithoutAPause(int size, long delayMillis) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            // given
            VirtualCluster cluster = VirtualCluster.running(size, seed);
            NodeId slow = cluster.leader();
            long term = term(cluster);

            // when
            cluster.slowDown(slow, delayMillis);
            long longestMillis = longestWriteMillis(cluster, cluster.follower(), 6_000);

            // then
            assertThat(longestMillis).as("the longest write of seed %d", seed).isLessThan(150);
            assertThat(cluster.leader()).isNotEqualTo(slow);
            assertThat(term(cluster)).isEqualTo(term + 1);
        }
    }

    @Test
    void itDoesNotHandOverToAnotherSlowMember() {
        for (int other = 0; other < 4; other++) {
            // given five members, of which the leader and one other are slow
            VirtualCluster cluster = VirtualCluster.running(5, 1);
            NodeId leader = cluster.leader();
            List<NodeId> others = cluster.running().stream().filter(id -> !id.equals(leader)).toList();
            cluster.slowDown(leader, 700);
            cluster.slowDown(others.get(other), 700);

            // when
            long longestMillis = longestWriteMillis(cluster, others.get((other + 1) % 4), 6_000);

            // then
            assertThat(longestMillis).isLessThan(150);
            assertThat(cluster.leader()).isNotIn(leader, others.get(other));
        }
    }

    @Test
    void aLeaderThatIsALittleSlowStaysAndDelaysNoWrite() {
        // given
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        long term = term(cluster);

        // when
        cluster.slowDown(cluster.leader(), 100);
        long longestMillis = longestWriteMillis(cluster, cluster.follower(), 6_000);

        // then
        assertThat(longestMillis).isLessThan(10);
        assertThat(term(cluster)).isEqualTo(term);
    }

    @ParameterizedTest
    @ValueSource(longs = { 550, 700, 1_500 })
    void theLeaderStaysIfAllDisksAreSlow(long delayMillis) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            // given slow disks whose commits end at different times
            VirtualCluster cluster = VirtualCluster.running(3, seed);
            long term = term(cluster);
            for (NodeId id : cluster.running()) {
                cluster.slowDown(id, delayMillis);
                cluster.lanes(id).nextStoreTaskTakes(id.equals(cluster.leader()) ? 0 : seed * 100_000);
            }

            // when
            long longestMillis = longestWriteMillis(cluster, cluster.leader(), 15_000);

            // then a write waits for the commit in progress, and for its own
            assertThat(term(cluster)).isEqualTo(term);
            assertThat(longestMillis).isLessThan(3 * delayMillis);
        }
    }

    /** Each write would wait for this disk under any other leader too. */
    @ParameterizedTest
    @CsvSource({ "3, 700", "3, 1500", "5, 1500" })
    void aSlowLeaderStaysIfTheMajorityNeedsItsDisk(int size, long delayMillis) {
        // given
        VirtualCluster cluster = VirtualCluster.running(size, 1);
        long term = term(cluster);
        for (int i = 0; i < size / 2; i++) {
            cluster.crash(cluster.follower());
        }

        // when
        cluster.slowDown(cluster.leader(), delayMillis);
        long longestMillis = longestWriteMillis(cluster, cluster.follower(), 15_000);

        // then
        assertThat(term(cluster)).isEqualTo(term);
        assertThat(longestMillis).isLessThan(2 * delayMillis + 100);
    }

    /** A write may then wait for two commits, and the core knows only of the second one. */
    @Test
    void aSlowLeaderStaysIfItsDiskRecordsTheCommitIndexBetweenWrites() {
        // given
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        long term = term(cluster);
        NodeId leader = cluster.leader();
        cluster.crash(cluster.follower());
        cluster.slowDown(leader, 1_700);

        // when one write follows another, after longer and longer pauses
        for (int pauseMillis = 0; pauseMillis < 2_000; pauseMillis += 100) {
            cluster.get(cluster.put(leader, "name", "value" + pauseMillis));
            cluster.time().passMillis(pauseMillis);
        }

        // then
        assertThat(term(cluster)).isEqualTo(term);
    }

    private static long term(VirtualCluster cluster) {
        return cluster.running().stream().mapToLong(id -> cluster.node(id).status().term()).max().orElseThrow();
    }

    /** Writes at a steady rate, without waiting for the answers. A write that fails counts as its timeout. */
    private static long longestWriteMillis(VirtualCluster cluster, NodeId through, long forMillis) {
        LongSummaryStatistics millis = new LongSummaryStatistics();
        long writes = forMillis / WRITE_INTERVAL_MILLIS;
        for (int i = 0; i < writes; i++) {
            long begunAt = cluster.time().nowMillis();
            cluster.put(through, "name", "value" + i).whenComplete((outcome, failure) -> millis
                    .accept(failure == null ? cluster.time().nowMillis() - begunAt : VirtualCluster.TIMEOUT_MILLIS));
            cluster.time().passMillis(WRITE_INTERVAL_MILLIS);
        }
        cluster.await(() -> millis.getCount() == writes);
        return millis.getMax();
    }
}
