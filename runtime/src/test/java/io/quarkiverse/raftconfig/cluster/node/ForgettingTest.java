package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.NodeId;

/** A write can have the past dropped on all nodes. */
class ForgettingTest {
    @Test
    void dropsHistoryLogAndOlderSnapshots() {
        // given three nodes with a few revisions, far from the next snapshot
        VirtualCluster cluster = new VirtualCluster(3, 1);
        cluster.startAll();
        cluster.awaitLeader();
        for (int i = 0; i < 10; i++) {
            cluster.get(cluster.put(cluster.leader(), "name" + i, "value"));
        }
        cluster.time().passMillis(1_000);

        // when a follower sends a write that asks for no history
        Transaction forgets = new Transaction("", null, null, List.of())
                .stamped(Transaction.Stamp.NONE.keeping(HistoryLimits.NOTHING));
        Outcome outcome = cluster.get(cluster.node(cluster.follower()).propose(forgets, 10_000));
        cluster.time().passMillis(1_000);

        // then no node has a revision, or an entry from before, and each has a snapshot of the state after it
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        for (NodeId id : cluster.running()) {
            PublishedState state = cluster.node(id).state();
            assertThat(state.properties()).hasSize(10);
            assertThat(state.history().newestFirst()).isEmpty();
            assertThat(cluster.node(id).status().snapshotIndex()).as("%s", id).isEqualTo(state.lastApplied());
            assertThat(cluster.disk(id).entries()).as("%s", id).hasSizeLessThan(3);
        }

        // and the next write is remembered again
        cluster.get(cluster.put(cluster.leader(), "name", "value"));
        assertThat(cluster.node(cluster.leader()).state().history().newestFirst()).hasSize(1);
    }

    @Test
    void forgetsWhatAMemberThatIsAwayLacks() {
        // given a follower that is down while properties are written
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId away = cluster.follower();
        cluster.crash(away);
        cluster.awaitLeader();
        for (int i = 0; i < 10; i++) {
            cluster.get(cluster.put(cluster.leader(), "name" + i, "value"));
        }

        // when the past is dropped, then the others have none of that in their logs
        Transaction forgets = new Transaction("", null, null, List.of())
                .stamped(Transaction.Stamp.NONE.keeping(HistoryLimits.NOTHING));
        cluster.get(cluster.node(cluster.leader()).propose(forgets, 10_000));
        cluster.time().passMillis(1_000);
        for (NodeId id : cluster.running()) {
            assertThat(cluster.disk(id).entries()).as("%s", id).hasSizeLessThan(3);
        }

        // and the one that was away gets a snapshot
        cluster.start(away);
        cluster.await(() -> "value".equals(cluster.value(away, "name9")));
    }
}
