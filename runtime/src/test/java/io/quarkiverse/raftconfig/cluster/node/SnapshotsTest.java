package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipStatus;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.RaftSettings;

/** §7: the log does not grow forever, and its content is preserved. */
class SnapshotsTest {
    private static VirtualCluster withSnapshotEvery(int entries) {
        VirtualCluster cluster = new VirtualCluster(3, 1).with(settings -> TestSettings.of(settings.raft(),
                settings.members(), entries, settings.snapshotBytes(), settings.inFlightMax(),
                settings.idempotencyKeysMax(), settings.idempotencyAgeMillis()));
        cluster.startAll();
        cluster.awaitLeader();
        return cluster;
    }

    private static void write(VirtualCluster cluster, int count) {
        for (int i = 0; i < count; i++) {
            cluster.get(cluster.put(cluster.leader(), "name" + i % 10, "value" + i));
        }
    }

    @Test
    void logIsCutOnAllNodes() {
        // given nodes that take a snapshot every 20 entries
        VirtualCluster cluster = withSnapshotEvery(20);

        // when 200 are written
        write(cluster, 200);
        cluster.time().passMillis(1_000);

        // then each has a recent snapshot, and a log as short as possible
        for (NodeId id : cluster.running()) {
            assertThat(cluster.node(id).status().snapshotIndex()).as("%s", id).isGreaterThan(180);
            assertThat(cluster.disk(id).entries()).as("%s", id).hasSizeLessThan(60);
        }
    }

    @Test
    void restartBeginsWithTheSnapshot() {
        // given a node that has cut its log
        VirtualCluster cluster = withSnapshotEvery(20);
        write(cluster, 200);
        cluster.time().passMillis(1_000);
        NodeId restarted = cluster.follower();

        // when it crashes and starts alone, as far as it knows
        cluster.crash(restarted);
        cluster.network().cut(restarted, cluster.leader());
        cluster.start(restarted);

        // then its last known state is there before it has heard from a peer
        assertThat(cluster.value(restarted, "name9")).isEqualTo("value199");
        assertThat(cluster.node(restarted).status().hasState()).isTrue();
        assertThat(cluster.node(restarted).status().caughtUp()).isFalse();
    }

    @Test
    void nodeThatWasAwayFindsInTheLogWhatItMissed() {
        // given a node that was away for more than a snapshot
        VirtualCluster cluster = withSnapshotEvery(20);
        NodeId away = cluster.follower();
        cluster.crash(away);
        write(cluster, 100);
        cluster.time().passMillis(1_000);

        // when it comes back
        cluster.start(away);

        // then the others have kept what it needs
        cluster.await(() -> "value99".equals(cluster.value(away, "name9")));
    }

    /** The entries that are kept for absent members must not fill the log, however large the state is. */
    @Test
    void writesGoOnWhileAMemberIsAway() {
        // given a state that takes up more than half of what the log may hold
        RaftSettings defaults = RaftSettings.DEFAULTS;
        RaftSettings raft = new RaftSettings(defaults.electionTimeoutMillis(), defaults.heartbeatIntervalMillis(), 16 << 10,
                defaults.inFlightMessagesMax(), 64 << 10, 256 << 10);
        VirtualCluster cluster = new VirtualCluster(3, 1).with(base -> TestSettings.of(raft, base.members(), 10_000, 16 << 10,
                base.inFlightMax(), base.idempotencyKeysMax(), base.idempotencyAgeMillis()));
        cluster.startAll();
        cluster.awaitLeader();
        cluster.crash(cluster.follower());

        // when much is written, and the others restart now and then, then nothing is refused
        String value = "x".repeat(5_000);
        for (int i = 0; i < 200; i++) {
            assertThat(cluster.get(cluster.put(cluster.leader(), "name" + i % 30, value + i)))
                    .isInstanceOf(Outcome.Applied.class);
            if (i % 10 == 9) {
                List<NodeId> up = cluster.running();
                up.forEach(cluster::crash);
                up.forEach(cluster::start);
                cluster.awaitLeader();
            }
        }
    }

    @Test
    void snapshotThatCannotBeWrittenDegrades() {
        // given a node whose disk refuses the file
        VirtualCluster cluster = withSnapshotEvery(20);
        NodeId full = cluster.follower();
        cluster.store(full).refuseSnapshots();

        // when one is due
        write(cluster, 30);

        // then that node stops participating, and the others continue
        cluster.await(() -> cluster.node(full).status().degraded() != null);
        write(cluster, 30);
    }

    /** Otherwise its log would grow until it rejects writes, without a visible reason. */
    @Test
    void snapshotThatIsNeverWrittenDegrades() {
        // given a leader whose disk never answers while a snapshot is written, though it takes the log
        VirtualCluster cluster = withSnapshotEvery(20);
        NodeId hanging = cluster.leader();
        cluster.lanes(hanging).holdFiles();
        write(cluster, 30);

        // when that has lasted for a while, then it still leads
        cluster.time().passMillis(Duration.ofMinutes(10).toMillis());
        assertThat(cluster.leader()).isEqualTo(hanging);

        // and when it does not end, then it takes no part any more, and another leads
        cluster.time().passMillis(Duration.ofMinutes(2).toMillis());
        assertThat(cluster.node(hanging).status().degraded()).isEqualTo("the data directory can't be written");
        cluster.await(() -> cluster.leaderOrNull() != null && !cluster.leader().equals(hanging));
        write(cluster, 30);
    }

    @Test
    void isTakenWhenSomebodyAsksForIt() {
        // given a node that has applied something, and is not due for a snapshot
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId follower = cluster.follower();
        cluster.get(cluster.put(follower, "a", "1"));
        assertThat(cluster.node(follower).status().snapshotIndex()).isZero();

        // when it is asked for one, and again
        long applied = cluster.node(follower).status().lastApplied();
        Position first = cluster.get(cluster.node(follower).takeSnapshot(5_000));
        Position second = cluster.get(cluster.node(follower).takeSnapshot(5_000));

        // then it has taken one of all that was applied, durably; and no second one of the same
        assertThat(first.index()).isEqualTo(applied);
        assertThat(second).isEqualTo(first);
        cluster.crash(follower);
        assertThat(cluster.start(follower).status().snapshotIndex()).isEqualTo(applied);
    }

    @Test
    void isInTheStatusWhenItsRequestIsAnswered() {
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId follower = cluster.follower();
        cluster.get(cluster.put(follower, "a", "1"));
        RaftNode node = cluster.node(follower);

        MemberStatus status = cluster.get(node.takeSnapshot(5_000).thenApply(last -> node.status()));

        assertThat(status.snapshotIndex()).isEqualTo(status.lastApplied());
    }

    @Test
    void whoHasLeftKeepsWhatItHas() {
        // given a removed node whose snapshot has a membership without it
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leaving = cluster.follower();
        NodeId leader = cluster.leader();
        cluster.get(cluster.put(leader, "a", "1"));
        cluster.get(Memberships.change(cluster, leader, List.of(leader, Memberships.third(leader, leaving))));
        cluster.await(() -> cluster.node(leaving).status().membershipStatus() == MembershipStatus.REMOVED);
        cluster.get(cluster.node(leaving).takeSnapshot(5_000));

        // when it starts again
        cluster.crash(leaving);
        cluster.start(leaving);

        // then it shows its last state
        cluster.await(() -> cluster.node(leaving).status().hasState());
        assertThat(cluster.value(leaving, "a")).isEqualTo("1");
    }
}
