package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipSettings;
import io.quarkiverse.raftconfig.cluster.ports.MembershipStatus;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** The membership follows nodes that are gone for long, and those that come back, as the pods of a scaled StatefulSet do. */
class GoneMembersTest {
    private static final NodeId N4 = VirtualCluster.id(4);
    private static final NodeId N5 = VirtualCluster.id(5);
    private static final int GONE_MILLIS = 60_000;
    private static final List<String> FOUNDERS = List.of("n1:7420", "n2:7420", "n3:7420");

    private final VirtualCluster cluster = new VirtualCluster(3, 1)
            .with(base -> TestSettings.with(base, new MembershipSettings(true, FOUNDERS, null, 3, 0, GONE_MILLIS)));

    @BeforeEach
    void foundByThree() {
        cluster.startAll();
        cluster.awaitLeader();
        cluster.get(cluster.put(cluster.leader(), "a", "1"));
    }

    private void addLearner(NodeId node) {
        cluster.with(it -> TestSettings.with(it, new MembershipSettings(true, FOUNDERS, node + ":7420", 3, 0, GONE_MILLIS)));
        cluster.startJoiner(node);
        // The others only list the members.
        cluster.with(base -> TestSettings.with(base, new MembershipSettings(true, List.of(), null, 3, 0, GONE_MILLIS)));
        cluster.await(() -> statusOf(node) == MembershipStatus.LEARNER);
    }

    private MembershipStatus statusOf(NodeId node) {
        return cluster.node(node).status().membershipStatus();
    }

    private Set<NodeId> voters() {
        return cluster.node(cluster.leader()).status().membership().voters().stream().map(ReplicaId::node)
                .collect(Collectors.toSet());
    }

    @Test
    void aLearnerThatIsGoneIsRemovedAndAddedAgainWhenItComesBack() {
        // given a learner that was scaled away, and has stored that it is a member
        addLearner(N4);
        cluster.get(cluster.put(cluster.leader(), "a", "1"));
        cluster.time().passMillis(2_000);
        cluster.crash(N4);

        // when a little less than the time has passed, then it is still a member
        cluster.time().passMillis(GONE_MILLIS - 1_000);
        assertThat(cluster.node(cluster.leader()).status().membership().names(N4)).isTrue();

        // when all of it has passed, then it is not
        cluster.await(() -> !cluster.node(cluster.leader()).status().membership().names(N4));

        // when it comes back on its old volume, and nobody informs it any more, then it is a learner again, and up to date
        cluster.time().passMillis(5_000);
        cluster.get(cluster.put(cluster.leader(), "a", "2"));
        cluster.restartJoiner(N4);
        cluster.await(() -> statusOf(N4) == MembershipStatus.LEARNER && "2".equals(cluster.value(N4, "a")));
        assertThat(voters()).hasSize(3);
    }

    @Test
    void aRemovedLearnerCatchesUpWhileItsStartStillWaits() {
        // given a learner that was scaled away and removed, and a later write
        addLearner(N4);
        cluster.get(cluster.put(cluster.leader(), "a", "1"));
        cluster.time().passMillis(2_000);
        cluster.crash(N4);
        cluster.time().passMillis(GONE_MILLIS);
        cluster.await(() -> !cluster.node(cluster.leader()).status().membership().names(N4));
        cluster.time().passMillis(5_000);
        cluster.get(cluster.put(cluster.leader(), "a", "2"));

        // when it comes back on its old volume
        cluster.restartJoiner(N4);
        cluster.time().passMillis(2_500);

        // then it has the current values after half of the five seconds that a start waits
        assertThat(cluster.node(N4).caughtUp()).isCompleted();
        assertThat(cluster.value(N4, "a")).isEqualTo("2");
    }

    @Test
    void aRequestSaysHowManyReplicasTheMajorityNeeds() {
        // given only one voter of three
        NodeId left = cluster.follower();
        cluster.running().stream().filter(it -> !it.equals(left)).toList().forEach(cluster::crash);
        cluster.time().passMillis(5_000);

        // then writes and reads name the cause
        String cause = "The store lacks its majority: it needs 2 of its 3 voting replicas, and this node reaches 1";
        assertThatThrownBy(() -> cluster.get(cluster.put(left, "a", "2"))).hasMessageContaining(cause);
        assertThatThrownBy(() -> cluster.get(cluster.node(left).readLinearizable(1_000))).hasMessageContaining(cause);
    }

    @Test
    void aLearnerTakesThePlaceOfAVoterThatIsGone() {
        // given a fourth node, and a voter that is gone for good
        addLearner(N4);
        NodeId gone = cluster.follower();
        cluster.crash(gone);
        cluster.time().passMillis(GONE_MILLIS - 1_000);
        assertThat(voters()).hasSize(3).contains(gone);

        // then the fourth votes in its place, in one change of the membership
        cluster.await(() -> voters().contains(N4));
        assertThat(voters()).hasSize(3).doesNotContain(gone);

        // when that one comes back after all, then it votes again, and the fourth learns
        cluster.start(gone);
        cluster.await(() -> statusOf(gone) == MembershipStatus.VOTER && statusOf(N4) == MembershipStatus.LEARNER);
        assertThat(voters()).hasSize(3);

        // when it is gone again and comes back without its volume, then the same
        cluster.crash(gone);
        cluster.time().passMillis(GONE_MILLIS);
        cluster.await(() -> voters().contains(N4));
        cluster.wipe(gone);
        cluster.start(gone);
        cluster.await(() -> statusOf(gone) == MembershipStatus.VOTER && "1".equals(cluster.value(gone, "a")));
        assertThat(voters()).hasSize(3).doesNotContain(N4);
    }

    @Test
    void aLearnerThatCantBecomeAVoterDoesNotKeepAnotherFromIt() {
        // given two learners, the first of which can't be reached at its address, and a voter that is gone
        addLearner(N4);
        addLearner(N5);
        cluster.network().lose((receiver, what) -> what.equals(N4 + ":7420"));
        NodeId gone = cluster.follower();
        cluster.crash(gone);

        // then the other one votes in its place
        cluster.time().passMillis(GONE_MILLIS);
        cluster.await(() -> voters().contains(N5));
        assertThat(voters()).hasSize(3).doesNotContain(gone, N4);
    }

    @Test
    void aVoterWithoutASuccessorStaysAMember() {
        // given three voters, one of which is gone
        NodeId gone = cluster.follower();
        cluster.crash(gone);

        // then it is still a voter after a long time, and votes when it comes back
        cluster.time().passMillis(5 * GONE_MILLIS);
        assertThat(voters()).hasSize(3).contains(gone);
        cluster.start(gone);
        cluster.await(() -> statusOf(gone) == MembershipStatus.VOTER && cluster.node(gone).status().caughtUp());
    }

    @Test
    void nothingChangesWithoutAMajority() {
        // given a fourth node, and only one voter left
        addLearner(N4);
        NodeId left = cluster.leader();
        MemberStatus before = cluster.node(left).status();
        cluster.running().stream().filter(it -> !it.equals(left) && !it.equals(N4)).toList().forEach(cluster::crash);

        // then the members are the same after a long time
        cluster.time().passMillis(5 * GONE_MILLIS);
        assertThat(cluster.node(left).status().membership()).isEqualTo(before.membership());
    }
}
