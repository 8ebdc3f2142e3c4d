package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.raft.NodeId;

/** A node that the cluster needs for its majority delays its stop, unless all stop. */
class StopDelayTest {
    private static final long TIMEOUT_MILLIS = 300_000;

    private VirtualCluster cluster;
    private NodeId missing;
    private List<NodeId> others;

    @BeforeEach
    void loseOneOfThree() {
        // given three voters, of which one is missing
        cluster = VirtualCluster.running(3, 1);
        missing = cluster.follower();
        cluster.crash(missing);
        others = cluster.running();
        cluster.await(() -> others.stream().allMatch(it -> cluster.node(it).status().isNeededForMajority()));
    }

    @Test
    void lastsUntilAnotherVoterIsBack() {
        // when one of the others is to stop, as in a rolling restart
        CompletableFuture<Void> delay = delay(others.getFirst());
        cluster.time().passMillis(60_000);

        // then it waits, and both accept writes
        assertThat(delay).isNotDone();
        others.forEach(it -> cluster.get(cluster.put(it, "a", "1")));

        // and it stops when the missing one is back
        cluster.start(missing);
        assertMillis(delay, 1_000);
    }

    /** With {@code health.readiness=once} such a voter is ready, so a disruption budget allows the eviction of another one. */
    @Test
    void countsAVoterWhoseDiskHasFailedAsMissing() {
        // given three voters that run, one of them with a failed disk
        cluster.start(missing);
        cluster.await(() -> cluster.node(missing).status().caughtUp());
        cluster.store(missing).breakDisk();
        cluster.get(cluster.put(others.get(0), "a", "1"));
        cluster.await(() -> cluster.node(missing).status().degraded() != null);
        cluster.time().passMillis(1_000);

        // when another one is to stop
        CompletableFuture<Void> delay = delay(others.get(0));
        cluster.time().passMillis(60_000);

        // then it waits, and the cluster accepts writes
        assertThat(delay).isNotDone();
        cluster.get(cluster.put(others.get(1), "a", "2"));
    }

    @Test
    void endsAtOnceWhenAllAreToStop() {
        // given one that waits
        CompletableFuture<Void> first = delay(others.get(0));
        cluster.time().passMillis(5_000);
        assertThat(first).isNotDone();

        // when the last one is to stop too
        CompletableFuture<Void> second = delay(others.get(1));

        // then neither waits for the other
        assertMillis(first, 500);
        assertMillis(second, 500);
    }

    @Test
    void endsWhenTheOthersHaveGone() {
        // given one that waits
        CompletableFuture<Void> delay = delay(others.get(0));

        // when the last one stops without delay
        cluster.stop(others.get(1));

        // then there is no majority to keep
        assertMillis(delay, 500);
    }

    @Test
    void countsAMemberOfAnEarlierVersionAsOneThatStays() {
        // given a member that does not know the question
        cluster.network().lose((to, what) -> to.equals(others.get(1)) && what instanceof PeerRequest.Stopping);

        // when both are to stop
        CompletableFuture<Void> delay = delay(others.get(0));
        var _ = delay(others.get(1));
        cluster.time().passMillis(60_000);

        // then the first waits as before
        assertThat(delay).isNotDone();
        cluster.stop(others.get(1));
        assertMillis(delay, 2_000);
    }

    @Test
    void hasALimit() {
        CompletableFuture<Void> delay = delay(others.getFirst());
        assertMillis(delay, TIMEOUT_MILLIS + 1_000);
    }

    @Test
    void aLeaderHandsOverBeforeItsApplicationStops() {
        // given all three voters
        cluster.start(missing);
        cluster.await(() -> cluster.node(missing).status().caughtUp());
        NodeId leader = cluster.leader();

        // when
        assertMillis(delay(leader), 100);

        // then another one leads, and keeps that role while the application takes a minute
        NodeId successor = cluster.leader();
        cluster.time().passMillis(60_000);
        assertThat(cluster.leader()).isEqualTo(successor).isNotEqualTo(leader);
    }

    private CompletableFuture<Void> delay(NodeId node) {
        return cluster.node(node).delayStop(TIMEOUT_MILLIS).toCompletableFuture();
    }

    private void assertMillis(CompletableFuture<Void> delay, long millisMax) {
        assertThat(cluster.time().passUntil(delay::isDone, millisMax)).as("ends within %d ms", millisMax).isTrue();
    }

}
