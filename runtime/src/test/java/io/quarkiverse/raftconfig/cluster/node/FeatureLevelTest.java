package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.TraceContext;
import io.quarkiverse.raftconfig.cluster.ports.WriteTracer;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.Features;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;

/** Which formats a cluster uses while nodes of two versions are its members. */
class FeatureLevelTest {
    private static final long TIMEOUT_MILLIS = 5_000;
    private static final NodeId N1 = VirtualCluster.id(1);
    private static final NodeId N2 = VirtualCluster.id(2);
    private static final NodeId N3 = VirtualCluster.id(3);

    @Test
    void aNewClusterBeginsWithTheNewestLevelThatAllRead() {
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        assertThat(levelShownBy(cluster, N2)).isEqualTo(FeatureLevel.NEWEST);
    }

    @Test
    void anUpdateAloneDoesNotRaiseIt() {
        // given a cluster that was founded with a node of the first level
        VirtualCluster cluster = foundedWithAnOlderNode();
        assertThat(levelShownBy(cluster, N1)).isEqualTo(1);

        // when that one is updated, then the level stays
        update(cluster, N3);
        assertThat(levelShownBy(cluster, N1)).isEqualTo(1);

        // until it is raised, through any node
        cluster.get(cluster.node(cluster.follower()).askLeader(new PeerRequest.RaiseFeatureLevel(TIMEOUT_MILLIS, 2)));
        cluster.await(() -> cluster.running().stream().allMatch(node -> levelShownBy(cluster, node) == 2));
    }

    @Test
    void itIsNotRaisedBeforeAllMembersCanReadIt() {
        // given a member of an older version
        VirtualCluster cluster = foundedWithAnOlderNode();

        // then the refusal names it
        assertThat(cluster.failureText(cluster.node(N1).askLeader(new PeerRequest.RaiseFeatureLevel(TIMEOUT_MILLIS, 2))))
                .contains("CONFLICT").contains("node n3 can only read up to feature level 1: update it");

        // and a member that is down, whatever it was before
        cluster.crash(N3);
        cluster.awaitLeader();
        assertThat(cluster.failureText(cluster.node(N1).askLeader(new PeerRequest.RaiseFeatureLevel(TIMEOUT_MILLIS, 2))))
                .contains("CONFLICT").contains("node n3 can't be reached");
        assertThat(levelShownBy(cluster, N1)).isEqualTo(1);
    }

    @Test
    void aLevelThatThisVersionDoesNotKnowIsRejected() {
        VirtualCluster cluster = VirtualCluster.running(1, 1);
        assertThat(cluster.failureText(
                cluster.node(N1).askLeader(new PeerRequest.RaiseFeatureLevel(TIMEOUT_MILLIS, FeatureLevel.NEWEST + 1))))
                .contains("CONFLICT").contains("the newest feature level that node n1 can read is " + FeatureLevel.NEWEST);
    }

    @Test
    void aLevelThatItHasReachedStays() {
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        cluster.get(cluster.node(N2).askLeader(new PeerRequest.RaiseFeatureLevel(TIMEOUT_MILLIS, 1)));
        assertThat(levelShownBy(cluster, N2)).isEqualTo(FeatureLevel.NEWEST);
    }

    @Test
    void whoAsksForALevelThatIsBeingRaisedWaitsToo() {
        // given a leader that has begun to raise the level, and can't commit that
        VirtualCluster cluster = foundedWithAnOlderNode();
        update(cluster, N3);
        NodeId leader = cluster.leader();
        cluster.network().lose((to, what) -> what instanceof Message.AppendEntries);
        var _ = cluster.node(leader).askLeader(new PeerRequest.RaiseFeatureLevel(TIMEOUT_MILLIS, 2));
        cluster.time().passMillis(50);

        // when another caller requests the same, then the answer comes when the level is reached
        CompletableFuture<?> second = cluster.node(leader).askLeader(new PeerRequest.RaiseFeatureLevel(TIMEOUT_MILLIS, 2))
                .toCompletableFuture();
        cluster.time().passMillis(50);
        assertThat(second).isNotDone();
        cluster.network().lose((to, what) -> false);
        cluster.get(second);
        assertThat(levelShownBy(cluster, leader)).isEqualTo(2);
    }

    @Test
    void itOutlivesChangesOfTheMembers() {
        // given a cluster at the newest level, when a node joins, becomes a voter, and another one leaves
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId n4 = VirtualCluster.id(4);
        cluster.startBlank(n4);
        cluster.get(Memberships.change(cluster, N1, List.of(N1, N2, N3, n4)));
        cluster.get(Memberships.change(cluster, N1, List.of(N1, N2, n4)));

        // then the level is the same
        assertThat(levelShownBy(cluster, N1)).isEqualTo(FeatureLevel.NEWEST);
    }

    @Test
    void aChangeHasTheNameOfItsCallerFromTheThirdLevelOn() {
        // given a cluster whose leader is of an older version, which would keep a name
        VirtualCluster cluster = foundedWithAnOlderNode();
        cluster.get(cluster.node(cluster.leader()).askLeader(new PeerRequest.Transfer(TIMEOUT_MILLIS, N3)));
        List<Command> sent = new ArrayList<>();
        cluster.network().lose((to, what) -> {
            if (to.equals(N3) && what instanceof PeerRequest.Propose propose) {
                sent.add(CommandCodec.decode(propose.command().toArray()));
            }
            return false;
        });

        // when there is a write through another node, then that sends no name
        Transaction write = VirtualCluster.write("a", "1", StampedCommand.keyOf("test", "key"));
        cluster.get(cluster.node(N1).propose(write, TIMEOUT_MILLIS));
        assertThat(sent).containsExactly(write.unnamed());
        assertThat(changedBy(cluster, "a")).isEmpty();

        // when all are updated and the level is raised, then the same write is known, and the next has a name
        update(cluster, N3);
        cluster.get(cluster.node(N1).askLeader(new PeerRequest.RaiseFeatureLevel(TIMEOUT_MILLIS, Features.NAMED_CALLERS)));
        assertThat(cluster.get(cluster.node(N2).propose(write, TIMEOUT_MILLIS)))
                .isInstanceOfSatisfying(Outcome.Applied.class, again -> assertThat(again.repeated()).isTrue());
        cluster.get(cluster.put(N2, "b", "1"));
        assertThat(changedBy(cluster, "b")).isEqualTo("test");
    }

    @Test
    void aTraceIsSentOnlyToALeaderThatReadsIt() {
        // given writes with a trace, and a leader of an older version
        VirtualCluster cluster = foundedWithAnOlderNode();
        TraceContext trace = new TraceContext("00-1", "");
        cluster.times().traceWith(new OneTrace(trace));
        cluster.get(cluster.node(cluster.leader()).askLeader(new PeerRequest.Transfer(TIMEOUT_MILLIS, N3)));
        List<Optional<TraceContext>> sent = new ArrayList<>();
        cluster.network().lose((to, what) -> {
            if (what instanceof PeerRequest.Propose propose) {
                sent.add(Optional.ofNullable(propose.trace()));
            }
            return false;
        });

        // when there is a write through another node, then that sends no trace
        cluster.get(cluster.put(N1, "a", "1"));
        assertThat(sent).containsExactly(Optional.empty());

        // when the leader is updated, then it gets the trace, though the level of the cluster is the same
        update(cluster, N3);
        cluster.get(cluster.node(cluster.leader()).askLeader(new PeerRequest.Transfer(TIMEOUT_MILLIS, N3)));
        cluster.get(cluster.put(N1, "a", "2"));
        assertThat(sent).containsExactly(Optional.empty(), Optional.of(trace));
        assertThat(levelShownBy(cluster, N1)).isEqualTo(1);
    }

    /** All writes are in this trace. */
    private record OneTrace(TraceContext context) implements WriteTracer {
        @Override
        public Span write() {
            return new Span() {
                @Override
                public TraceContext context() {
                    return context;
                }

                @Override
                public void end(String outcome, @Nullable Outcome result, long index) {
                }
            };
        }

        @Override
        public Span commit(TraceContext write) {
            return Span.NONE;
        }

        @Override
        public Executor withTrace(Executor executor) {
            return executor;
        }
    }

    private static String changedBy(VirtualCluster cluster, String name) {
        return cluster.node(cluster.leader()).state().get(name).orElseThrow().modifiedBy();
    }

    private static VirtualCluster foundedWithAnOlderNode() {
        VirtualCluster cluster = new VirtualCluster(3, 1);
        cluster.network().readsUpTo(N3, 1);
        cluster.startAll();
        cluster.awaitLeader();
        return cluster;
    }

    private static void update(VirtualCluster cluster, NodeId node) {
        cluster.stop(node);
        cluster.network().readsUpTo(node, FeatureLevel.NEWEST);
        cluster.start(node);
        cluster.awaitLeader();
    }

    private static int levelShownBy(VirtualCluster cluster, NodeId node) {
        return cluster.node(node).status().committedMembership().featureLevel();
    }
}
