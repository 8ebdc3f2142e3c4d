package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Role;

/**
 * A cluster in which one node runs another build. Here that build is the same; the mutants {@code V1} and {@code V2} change it
 * as a careless later version would. Such a node must not harm the others, and must be noticed.
 */
class TwoBuildsTest {
    private static final NodeId OTHER = VirtualCluster.id(1);
    private static final List<NodeId> SAME = List.of(VirtualCluster.id(2), VirtualCluster.id(3));
    private static final long HEARTBEATS_MAX = 3;

    private VirtualCluster cluster;
    /** What the other node says of itself, and of writes through it. */
    private final Set<String> noticed = new TreeSet<>();

    @BeforeEach
    void start() {
        // given three nodes, of which one has another build, with as much history as a few changes need
        cluster = new VirtualCluster(3, 1)
                .with(settings -> TestSettings.with(settings, new HistoryLimits(100, Long.MAX_VALUE, 2_000)));
        cluster.haveAnotherBuild(OTHER);
        cluster.startAll();
        cluster.awaitLeader();
    }

    @Test
    void itDoesNoHarmWhereverItsWritesGo() {
        for (NodeId leader : cluster.running()) {
            // when each node leads in turn, and through each something is written
            lead(leader);
            for (NodeId node : SAME) {
                write(node, leader + " " + node);
            }
            CompletableFuture<Outcome> through = cluster.put(OTHER, "mine", leader.value()).toCompletableFuture();
            cluster.await(through::isDone);
            var _ = through.whenComplete((outcome, failure) -> note(failure == null ? null : failure.toString()));
            assertOthersAreWell();
        }

        // then nothing was noticed, if it writes as the others do
        assertThat(noticed).isEmpty();
    }

    @Test
    void anotherStateIsNoticedBeforeItIsUsed() {
        // when so much is written that a part of the history is forgotten
        for (int i = 0; i < 40; i++) {
            write(SAME.get(i % 2), "value " + i);
            cluster.time().passUntil(() -> false, HEARTBEATS_MAX * VirtualCluster.SETTINGS.raft().heartbeatIntervalMillis());
            note(cluster.node(OTHER).status().degraded());
            assertOthersAreWell();
        }

        // then all nodes that answer requests have the same values after a rollback
        long back = cluster.node(SAME.getFirst()).state().history().oldestRevision();
        cluster.get(
                cluster.node(SAME.getFirst()).propose(new Rollback("test", null, null, back, ""),
                        VirtualCluster.TIMEOUT_MILLIS));
        for (NodeId node : cluster.running()) {
            if (cluster.node(node).status().degraded() == null) {
                cluster.get(cluster.node(node).readLinearizable(VirtualCluster.TIMEOUT_MILLIS));
                assertThat(cluster.value(node, "a")).isEqualTo(cluster.value(SAME.getFirst(), "a"));
            }
        }

        // and nothing was noticed, if it has computed what the others have
        assertThat(noticed).isEmpty();
    }

    private void lead(NodeId leader) {
        cluster.node(SAME.getFirst()).askLeader(new PeerRequest.Transfer(VirtualCluster.TIMEOUT_MILLIS, leader));
        cluster.await(() -> cluster.node(leader).status().role() == Role.LEADER);
    }

    /** A write through a node of the same build must succeed, though it may need another leader. */
    private void write(NodeId through, String value) {
        cluster.await(() -> cluster.leaderOrNull() != null);
        assertThat(cluster.get(cluster.put(through, "a", value))).isInstanceOf(Outcome.Applied.class);
    }

    private void note(@Nullable String complaint) {
        if (complaint != null) {
            noticed.add(complaint);
        }
    }

    private void assertOthersAreWell() {
        assertThat(SAME).allSatisfy(node -> assertThat(cluster.node(node).status().degraded()).isNull());
    }
}
