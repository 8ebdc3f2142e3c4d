package io.quarkiverse.raftconfig.cluster.node;

import static io.quarkiverse.raftconfig.cluster.node.Memberships.third;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.raft.NodeId;

/** What docs/design/node.md says of a member that starts without its last commits, and has not noticed that. */
class UnnoticedLossTest {
    private final VirtualCluster cluster = VirtualCluster.running(3, 1);
    private final NodeId leader = cluster.leader();
    private final NodeId forgetful = cluster.follower();
    private final NodeId other = third(leader, forgetful);

    /** The member acknowledges a write, crashes, and has the disk from before that write. */
    private void writeAndForget() {
        cluster.crash(forgetful);
        InMemoryRaftStore.Disk before = cluster.disk(forgetful).copy();
        cluster.start(forgetful);
        cluster.get(cluster.put(leader, "a", "1"));
        cluster.await(() -> cluster.value(forgetful, "a") != null);
        cluster.time().passMillis(200);
        cluster.crash(forgetful);
        cluster.mount(forgetful, before);
    }

    @Test
    void theSameLeaderSendsNothingAgainAndTheMemberStopsParticipating() {
        // given a member that has lost a write
        writeAndForget();

        // when it returns to the leader that has its acknowledgement
        cluster.start(forgetful);

        // then it stops participating, and the others continue
        cluster.await(() -> cluster.node(forgetful).status().degraded() != null);
        assertThat(cluster.node(forgetful).status().degraded()).contains("a rule of the algorithm does not hold");
        assertThat(cluster.value(forgetful, "a")).isNull();
        cluster.get(cluster.put(leader, "b", "2"));
        assertThat(cluster.leader()).isEqualTo(leader);
    }

    @Test
    void aLaterLeaderSendsTheEntriesAgain() {
        // given a member that has lost a write, which both others have
        writeAndForget();

        // when it returns after the leader has gone
        cluster.crash(leader);
        cluster.start(forgetful);

        // then it gets the write again
        assertThat(cluster.awaitLeader()).isEqualTo(other);
        assertThat(cluster.value(forgetful, "a")).isEqualTo("1");
        assertThat(cluster.node(forgetful).status().degraded()).isNull();
    }

    @Test
    void theWriteIsLostIfAMajorityWithoutItElectsALeader() {
        // given a member that has lost a write, which only the leader has too
        cluster.network().isolate(Set.of(other));
        writeAndForget();

        // when it returns after the leader has gone
        cluster.crash(leader);
        cluster.network().heal();
        cluster.start(forgetful);

        // then the two continue without the write
        NodeId next = cluster.awaitLeader();
        cluster.get(cluster.put(next, "b", "2"));
        assertThat(cluster.value(next, "a")).isNull();
    }
}
