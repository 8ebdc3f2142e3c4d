package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.RaftSettings;

/** A node that has made another state of the same log than the others. */
class StateCheckTest {
    private static final NodeId N1 = VirtualCluster.id(1);

    @Test
    void aFollowerIsRepairedByASnapshotAndGoesOn() {
        // given three nodes, of which a follower has applied something else than what was committed
        VirtualCluster cluster = written();
        NodeId odd = cluster.follower();
        cluster.crash(odd);
        changeFirstWrite(cluster, odd);

        // when it comes back, then it has the right value soon, though nothing is written
        cluster.start(odd);
        assertThat(cluster.value(odd, "a")).isEqualTo("wrong");
        cluster.await(() -> "1".equals(cluster.value(odd, "a")));
        assertAllServe(cluster);

        // and the right one counts from now on
        cluster.get(cluster.put(odd, "b", "2"));
        cluster.await(() -> cluster.node(odd).status().snapshotIndex() > 0);
        cluster.crash(odd);
        cluster.start(odd);
        assertThat(cluster.value(odd, "a")).isEqualTo("1");
    }

    @Test
    void whileItWaitsForTheStateItServesNobody() {
        // given the same, and a leader whose snapshots don't reach it
        VirtualCluster cluster = written();
        NodeId odd = cluster.follower();
        cluster.crash(odd);
        changeFirstWrite(cluster, odd);
        cluster.network().lose((to, what) -> what instanceof PeerRequest.InstallSnapshot);

        // when it comes back, then it reports why it serves no requests
        cluster.start(odd);
        cluster.await(() -> DegradedStatus.OTHER_STATE.equals(cluster.node(odd).status().degradation()));
        assertThat(cluster.failure(cluster.node(odd).readLinearizable(1_000))).isEqualTo(RequestFailure.NO_LEADER);

        // and is well as soon as one does
        cluster.network().lose((to, what) -> false);
        cluster.await(() -> cluster.node(odd).status().degraded() == null);
        assertAllServe(cluster);
    }

    @Test
    void listenersHearOfTheWrongStateAndOfTheRightOne() {
        // given a follower with a wrong state, to which no snapshot comes, and a listener there
        VirtualCluster cluster = written();
        NodeId odd = cluster.follower();
        cluster.crash(odd);
        changeFirstWrite(cluster, odd);
        cluster.network().lose((to, what) -> what instanceof PeerRequest.InstallSnapshot);
        cluster.start(odd);
        cluster.await(() -> cluster.node(odd).status().degraded() != null);
        List<PublishedState> heard = new ArrayList<>(List.of(cluster.node(odd).state()));
        cluster.node(odd).addListener(new NodeListener() {
            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                assertThat(before).isSameAs(heard.getLast());
                heard.add(after);
            }
        });
        cluster.time().passMillis(1_000);

        // when something is written behind the snapshot, and both come
        cluster.get(cluster.put(cluster.leader(), "b", "1"));
        cluster.time().passMillis(300);
        cluster.network().lose((to, what) -> false);
        cluster.await(() -> cluster.node(odd).status().degraded() == null);
        cluster.time().passMillis(1_000);

        // then its events continue from the last one
        assertThat(heard.getLast()).isSameAs(cluster.node(odd).state());
    }

    @Test
    void aLeaderHandsOverAndIsRepairedByTheNext() {
        // given a leader and a follower with different states: it is unknown which is right
        VirtualCluster cluster = written();
        List<NodeId> nodes = cluster.running();
        nodes.forEach(cluster::crash);
        changeFirstWrite(cluster, N1);
        cluster.start(N1);
        cluster.start(nodes.get(1));
        cluster.awaitLeader();
        cluster.get(cluster.node(N1).askLeader(new PeerRequest.Transfer(5_000, N1)));
        assertThat(cluster.leader()).isEqualTo(N1);

        // when the third one comes, then another leads, and all have the right state
        cluster.start(nodes.get(2));
        cluster.await(() -> "1".equals(cluster.value(N1, "a")));
        cluster.awaitLeader();
        assertThat(cluster.leader()).isNotEqualTo(N1);
        assertAllServe(cluster);
    }

    @Test
    void twoWithAnotherStateDontHandOverToEachOtherForEver() {
        for (int seed = 1; seed <= 8; seed++) {
            // given two of five that differ, and are not repaired: as with a build that differs again soon after each repair
            VirtualCluster cluster = VirtualCluster.running(5, seed);
            write(cluster);
            List<NodeId> odd = seed % 2 == 0 ? List.of(VirtualCluster.id(1), VirtualCluster.id(2))
                    : List.of(VirtualCluster.id(4), VirtualCluster.id(5));
            odd.forEach(cluster::crash);
            odd.forEach(node -> changeFirstWrite(cluster, node));
            cluster.network().lose((to, what) -> what instanceof PeerRequest.InstallSnapshot);
            odd.forEach(cluster::start);
            cluster.await(() -> odd.stream().allMatch(node -> cluster.node(node).status().degraded() != null));

            // when one of them comes to lead, then soon another does, and takes writes
            var _ = cluster.node(cluster.leader()).askLeader(new PeerRequest.Transfer(5_000, odd.getFirst()));
            cluster.await(() -> odd.getFirst().equals(cluster.leaderOrNull()));
            cluster.time().passMillis(30_000);
            assertThat(cluster.leader()).isNotIn(odd);
            cluster.get(cluster.put(cluster.leader(), "b", "1"));
        }
    }

    @Test
    void aSnapshotOfAnEarlierRevisionIsTaken() {
        // given a node with a wrong state that has one revision more than the right one
        VirtualCluster cluster = new VirtualCluster(3, 1).with(base -> TestSettings.of(
                new RaftSettings(1000, 100, 512 << 10, 64, 4 << 20, 256L << 20, 0, 1 << 20), base.members(), 20,
                base.snapshotBytes(),
                base.inFlightMax(), base.idempotencyKeysMax(), base.idempotencyAgeMillis()));
        cluster.startAll();
        cluster.awaitLeader();
        cluster.get(cluster.put(N1, "a", "1"));
        cluster.get(cluster.node(N1).propose(nothing(), 5_000));
        cluster.time().passMillis(500);
        NodeId odd = cluster.follower();
        cluster.crash(odd);
        Entry last = cluster.disk(odd).entries().stream().filter(entry -> entry.payload() instanceof Payload.Command)
                .reduce((earlier, later) -> later).orElseThrow();
        Transaction written = (Transaction) CommandCodec.decode(((Payload.Command) last.payload()).bytes().toArray());
        cluster.disk(odd).replaceCommand(last.index(), VirtualCluster.write("a", "wrong", null).stamped(written.stamp()));
        cluster.awaitLeader();
        for (int i = 0; i < 50; i++) {
            cluster.get(cluster.node(cluster.leader()).propose(nothing(), 5_000));
        }
        cluster.time().passMillis(500);

        // when it is caught up by a snapshot, then it has the right one
        cluster.start(odd);
        cluster.time().passMillis(20_000);
        assertThat(cluster.node(odd).status().degraded()).isNull();
        assertThat(cluster.value(odd, "a")).isEqualTo("1");
    }

    @Test
    void aNodeWhoseStateIsReplacedLateComesBack() {
        // given a node with a wrong state that no snapshot reaches, while more is written than its log may hold
        VirtualCluster cluster = new VirtualCluster(3, 1).with(base -> TestSettings.of(
                new RaftSettings(1000, 100, 1_000, 4, 10_000, 8_000, 0, 1 << 20), base.members(), 20, base.snapshotBytes(),
                base.inFlightMax(), base.idempotencyKeysMax(), base.idempotencyAgeMillis()));
        cluster.startAll();
        cluster.awaitLeader();
        cluster.get(cluster.put(N1, "a", "1"));
        cluster.time().passMillis(500);
        NodeId odd = cluster.follower();
        cluster.crash(odd);
        for (Entry entry : cluster.disk(odd).entries()) {
            if (entry.payload() instanceof Payload.Command command) {
                Transaction written = (Transaction) CommandCodec.decode(command.bytes().toArray());
                cluster.disk(odd).replaceCommand(entry.index(),
                        VirtualCluster.write("a", "wrong", null).stamped(written.stamp()));
            }
        }
        cluster.network().lose((to, what) -> what instanceof PeerRequest.InstallSnapshot);
        cluster.start(odd);
        cluster.await(() -> cluster.node(odd).status().degraded() != null);
        for (int i = 0; i < 200; i++) {
            cluster.get(cluster.put(cluster.leader(), "b", "value" + i));
        }

        // when one does, then the node is well again
        cluster.network().lose((to, what) -> false);
        cluster.time().passMillis(120_000);
        assertThat(cluster.node(odd).status().degraded()).isNull();
    }

    private static VirtualCluster written() {
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        write(cluster);
        return cluster;
    }

    private static void write(VirtualCluster cluster) {
        cluster.get(cluster.put(N1, "a", "1"));
        cluster.await(() -> cluster.running().stream().allMatch(node -> "1".equals(cluster.value(node, "a"))));
        // A commit index that nothing else carries is recorded after a moment.
        cluster.time().passUntil(() -> false, 200);
    }

    private static Transaction nothing() {
        return new Transaction("t", null, null, List.of(new Transaction.Change("a", "x", Expectation.absent())));
    }

    private static void changeFirstWrite(VirtualCluster cluster, NodeId node) {
        for (Entry entry : cluster.disk(node).entries()) {
            if (entry.payload() instanceof Payload.Command command
                    && CommandCodec.decode(command.bytes().toArray()) instanceof Transaction written) {
                cluster.disk(node).replaceCommand(entry.index(),
                        VirtualCluster.write("a", "wrong", null).stamped(written.stamp()));
                return;
            }
        }
        throw new AssertionError("nothing was written");
    }

    private static void assertAllServe(VirtualCluster cluster) {
        for (NodeId node : cluster.running()) {
            assertThat(cluster.node(node).status().degraded()).isNull();
            assertThat(cluster.get(cluster.node(node).readLinearizable(5_000)).find("a")).isNotNull()
                    .extracting(property -> property.value()).isEqualTo("1");
        }
    }
}
