package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.RaftSettings;

/** A committed command that this build does not know, because a later one has written it. */
class UnknownCommandTest {
    private static final NodeId N1 = VirtualCluster.id(1);

    @Test
    void aNodeAloneThatCommitsItServesNobody() {
        // given a node with such a command at the end of its log, not committed yet
        VirtualCluster cluster = stopped();
        long index = append(cluster, false);

        // when it starts, leads, and so commits it
        cluster.start(N1);
        cluster.await(() -> cluster.node(N1).status().degraded() != null);

        // then it says which entry it is, and what to do
        assertIsSuspended(cluster, index);
    }

    @Test
    void aNodeThatKnowsItToBeCommittedStartsAndServesNobody() {
        // given a node with such a command in its log, that knows it to be committed
        VirtualCluster cluster = stopped();
        long index = append(cluster, true);

        // when it starts, then the application has its last known values
        cluster.start(N1);
        cluster.await(() -> cluster.node(N1).status().degraded() != null);
        assertIsSuspended(cluster, index);
    }

    private static void assertIsSuspended(VirtualCluster cluster, long index) {
        assertThat(cluster.node(N1).status().degraded()).isEqualTo("this version can't read the committed entry " + index
                + ", which a later one has written. Start this node with the version that the other nodes have");
        assertThat(cluster.value(N1, "a")).isEqualTo("1");
        assertThat(cluster.failure(cluster.put(N1, "a", "2"))).isEqualTo(RequestFailure.NO_LEADER);
        assertThat(cluster.failure(cluster.node(N1).readLinearizable(1_000))).isEqualTo(RequestFailure.NO_LEADER);
    }

    @Test
    void nodesThatCantReadItGoOnStoringAndVoting() {
        // given three nodes that have such a command in their logs, committed
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        List<NodeId> nodes = cluster.running();
        cluster.get(cluster.put(N1, "a", "1"));
        cluster.await(() -> nodes.stream().allMatch(node -> cluster.node(node).status().commitIndex() == 3));
        nodes.forEach(cluster::crash);
        long index = nodes.stream().mapToLong(node -> cluster.disk(node).entries().size()).max().orElseThrow() + 1;
        nodes.forEach(node -> append(cluster, node, index, true));

        // when they start, then they elect a leader, which commits what it appends
        cluster.startAll();
        cluster.await(() -> nodes.stream().allMatch(node -> cluster.node(node).status().commitIndex() > index));

        // and none serves requests
        for (NodeId node : nodes) {
            assertThat(cluster.node(node).status().degraded()).contains("committed entry " + index);
            assertThat(cluster.value(node, "a")).isEqualTo("1");
        }
    }

    @Test
    void aNodeThatStoresMoreThanItMayStops() {
        // given a node of three that can't read a committed command, and may hold little in its log
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        cluster.get(cluster.put(N1, "a", "1"));
        NodeId old = cluster.follower();
        cluster.time().passMillis(1_000);
        cluster.crash(old);
        append(cluster, old, cluster.disk(old).entries().size(), true);
        cluster.with(base -> TestSettings.of(new RaftSettings(1000, 100, 1_000, 4, 10_000, 4_000), base.members(),
                base.snapshotEntries(), base.snapshotBytes(), base.inFlightMax(), base.idempotencyKeysMax(),
                base.idempotencyAgeMillis()));
        cluster.start(old);
        cluster.await(() -> cluster.node(old).status().degraded() != null);

        // when others write more than that, then it stops participating, and the others continue
        for (int i = 0; i < 100; i++) {
            cluster.get(cluster.put(cluster.leader(), "a", "value" + i));
        }
        cluster.await(() -> !cluster.node(cluster.leader()).status().connected().containsKey(old));
    }

    @Test
    void aHalfThatCantReadItDoesNotMakeLeadersStepDownAgainAndAgain() {
        for (int size : new int[] { 2, 4 }) {
            // given a cluster of which one half holds such a command, not committed, and the other can't read it
            VirtualCluster cluster = VirtualCluster.running(size, 1);
            cluster.get(cluster.put(N1, "a", "1"));
            cluster.time().passMillis(1_000);
            List<NodeId> nodes = cluster.running();
            nodes.forEach(cluster::crash);
            long index = nodes.stream().mapToLong(node -> cluster.disk(node).entries().size()).max().orElseThrow() + 1;
            nodes.subList(0, size / 2).forEach(node -> append(cluster, node, index, false));

            // when time passes, then one leads, because no other could, and there is no new entry for each new leader
            cluster.startAll();
            cluster.time().passMillis(10_000);
            long term = cluster.node(N1).status().term();
            cluster.time().passMillis(60_000);
            assertThat(cluster.node(N1).status().term()).isEqualTo(term);
        }
    }

    private static VirtualCluster stopped() {
        VirtualCluster cluster = VirtualCluster.running(1, 1);
        cluster.get(cluster.put(N1, "a", "1"));
        cluster.stop(N1);
        return cluster;
    }

    /** Returns the index. */
    private static long append(VirtualCluster cluster, boolean committed) {
        long index = cluster.disk(N1).entries().size() + 1L;
        append(cluster, N1, index, committed);
        return index;
    }

    private static void append(VirtualCluster cluster, NodeId node, long index, boolean committed) {
        InMemoryRaftStore.Disk disk = cluster.disk(node);
        Entry unknown = new Entry(new Position(index, disk.hardState().term()),
                new Payload.Command(Bytes.wrap(new byte[] { 99 })));
        try (InMemoryRaftStore store = disk.open()) {
            store.persist(new StoreWrite(null, List.of(unknown), committed ? index : -1, null, null));
        }
    }
}
