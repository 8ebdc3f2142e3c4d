package io.quarkiverse.raftconfig.cluster.node;

import static io.quarkiverse.raftconfig.cluster.node.Memberships.assertVoters;
import static io.quarkiverse.raftconfig.cluster.node.Memberships.change;
import static io.quarkiverse.raftconfig.cluster.node.Memberships.replica;
import static io.quarkiverse.raftconfig.cluster.node.Memberships.third;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.cluster.ports.MembershipSettings;
import io.quarkiverse.raftconfig.cluster.ports.MembershipStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerStatus;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.Role;

/** Members whose disks are lost: they don't count until a new incarnation replaces them. */
class LostDisksTest {
    private static final NodeId N1 = VirtualCluster.id(1);
    private static final NodeId N2 = VirtualCluster.id(2);
    private static final NodeId N3 = VirtualCluster.id(3);

    /** @param afterMillis for how long a lost one must not have been seen */
    private static VirtualCluster thatReplaces(int nodes, int afterMillis) {
        VirtualCluster cluster = new VirtualCluster(nodes, 1)
                .with(base -> TestSettings.with(base, new MembershipSettings(true, List.of(), null, 0, afterMillis, 0)));
        cluster.startAll();
        cluster.awaitLeader();
        return cluster;
    }

    private static void comeBackWithoutDisk(VirtualCluster cluster, NodeId node) {
        cluster.crash(node);
        cluster.wipe(node);
        cluster.start(node);
    }

    @Test
    void wipedNodeDoesNotHelpElect() {
        // given three nodes, of which one has written with the leader alone what the third does not know
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId wiped = cluster.follower();
        NodeId third = third(leader, wiped);
        cluster.network().isolate(Set.of(third));
        cluster.get(cluster.put(leader, "a", "1"));

        // when it comes back without its disk, and the leader is gone
        cluster.crash(wiped);
        cluster.crash(leader);
        cluster.wipe(wiped);
        cluster.start(wiped);
        cluster.network().heal();
        cluster.time().passMillis(20_000);

        // then these two elect no leader: the third could lead without the write
        assertThat(cluster.leaderOrNull()).isNull();
        assertThat(cluster.disk(wiped).hardState().term()).isZero();

        // and both say why
        assertThat(cluster.node(wiped).status().waitingFor()).contains("data directory is missing", "PUT /members");
        assertThat(cluster.node(wiped).status().membershipStatus()).isEqualTo(MembershipStatus.BLANK);
        assertThat(cluster.node(third).status().peers().get(wiped)).extracting(PeerStatus::problem).asString()
                .contains("empty data directory");

        // and with the old leader the write is there again
        cluster.start(leader);
        cluster.await(() -> cluster.leaderOrNull() != null);
        assertThat(cluster.leader()).isEqualTo(leader);
        cluster.await(() -> cluster.value(third, "a") != null);
    }

    @Test
    void replacesAWipedNodeInOneChange() {
        // given three nodes, of which one comes back without its disk
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId wiped = cluster.follower();
        comeBackWithoutDisk(cluster, wiped);
        cluster.time().passMillis(1_000);
        ReplicaId old = replica(cluster.node(leader).status(), wiped);
        SteadyWriter writer = new SteadyWriter(cluster, leader);

        // when the members are asked for as they are
        cluster.get(change(cluster, leader, List.of(N1, N2, N3)));

        // then the new replica has the place of the old one
        cluster.await(() -> cluster.node(wiped).status().caughtUp());
        assertVoters(cluster, leader, N1, N2, N3);
        assertThat(replica(cluster.node(leader).status(), wiped)).isNotEqualTo(old)
                .isEqualTo(cluster.node(wiped).status().identity().replica());
        assertThat(cluster.node(leader).status().peers().get(wiped)).extracting(PeerStatus::problem).isNull();
        writer.check(List.of(N1, N2, N3));

        // and counts: with it and one other there is a majority
        cluster.crash(third(leader, wiped));
        cluster.get(cluster.put(leader, "b", "2"));
    }

    @Test
    void replacesAWipedNodeByItselfIfItIsToldTo() {
        // given three nodes that are to replace a lost one after a minute
        VirtualCluster cluster = thatReplaces(3, 60_000);
        NodeId leader = cluster.leader();
        NodeId wiped = cluster.follower();
        ReplicaId old = replica(cluster.node(leader).status(), wiped);
        comeBackWithoutDisk(cluster, wiped);

        // when less than that has passed, the node only says when it will be replaced
        cluster.time().passMillis(58_000);
        assertThat(replica(cluster.node(leader).status(), wiped)).isEqualTo(old);
        assertThat(cluster.node(wiped).status().waitingFor()).contains("the leader adds this node again 60 s after")
                .doesNotContain("set quarkus.raft-config.replace-lost-after");

        // and then it is replaced
        cluster.time().passMillis(4_000);
        assertVoters(cluster, leader, N1, N2, N3);
        assertThat(replica(cluster.node(leader).status(), wiped))
                .isEqualTo(cluster.node(wiped).status().identity().replica());
    }

    /** The membership still has the old address, because no operator has changed it. */
    @Test
    void replacesItWhereTheListsHaveItByNow() {
        // given three nodes, of which one has moved, as the lists of all say
        VirtualCluster cluster = thatReplaces(3, 5_000);
        List.of(N1, N2, N3).forEach(cluster::crash);
        cluster.network().moved(N3, "new-n3:7420");
        cluster.listAt(N3, "new-n3:7420");
        cluster.startAll();
        cluster.awaitLeader();

        // when it comes back without its disk, then it is replaced
        comeBackWithoutDisk(cluster, N3);
        cluster.time().passMillis(30_000);
        NodeId leader = cluster.leader();
        assertVoters(cluster, leader, N1, N2, N3);
        assertThat(replica(cluster.node(leader).status(), N3)).isEqualTo(cluster.node(N3).status().identity().replica());

        // and the membership has its new address
        assertThat(cluster.node(leader).status().membership().addresses()).containsEntry(N3, "new-n3:7420");
    }

    @Test
    void givesItNoAddressThatIsAnothersByNow() {
        // given a voter that has moved, as the membership alone says, and a learner where it was before
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId moved = cluster.follower();
        NodeId other = VirtualCluster.id(4);
        cluster.network().moved(moved, "new:7420");
        cluster.get(changeSeat(cluster, leader, moved, new WantedMember("new:7420", true)));
        cluster.network().moved(other, moved + ":7420");
        cluster.startBlank(other);
        cluster.get(changeSeat(cluster, leader, other, new WantedMember(moved + ":7420", false)));

        // when the voter comes back without its disk, and is found nowhere, though it finds the leader
        cluster.network().moved(moved, "nowhere:7420");
        comeBackWithoutDisk(cluster, moved);
        cluster.time().passMillis(1_000);

        // then it is not replaced, for the others would look for it where the learner is
        assertThat(cluster.failureText(changeSeat(cluster, leader, moved, new WantedMember(null, true)))).startsWith("CONFLICT")
                .contains(moved + " can't be reached at its address: nobody is there");
    }

    private static CompletionStage<Long> changeSeat(VirtualCluster cluster, NodeId leader, NodeId node, WantedMember seat) {
        MemberStatus status = cluster.node(leader).status();
        SortedMap<NodeId, WantedMember> seats = WantedMember.allOf(status.membership());
        seats.put(node, seat);
        return Memberships.change(cluster.node(leader), new MembershipRequest(status.membershipIndex(), seats), 10_000);
    }

    @Test
    void replacesItThoughAFirstAttemptWasGivenUp() {
        // given a node that came back without its disk, and was down again while it took up the log
        VirtualCluster cluster = thatReplaces(3, 5_000);
        NodeId leader = cluster.leader();
        NodeId wiped = cluster.follower();
        comeBackWithoutDisk(cluster, wiped);
        cluster.await(() -> cluster.node(wiped).status().identity().clusterId() != null);
        cluster.crash(wiped);
        cluster.time().passMillis(10_000);
        assertThat(cluster.node(leader).status().membership().learners()).isEmpty();

        // when it is back, with a disk that is not empty any more, then it has its place soon
        cluster.start(wiped);
        cluster.time().passMillis(30_000);
        assertThat(cluster.node(wiped).status().caughtUp()).isTrue();
        assertVoters(cluster, leader, N1, N2, N3);
    }

    @Test
    void replacesItThoughTheLeaderDiesMeanwhile() {
        // given a node that came back without its disk, and a leader that has made it a learner, beside its old self
        VirtualCluster cluster = thatReplaces(5, 5_000);
        NodeId leader = cluster.leader();
        NodeId wiped = cluster.follower();
        comeBackWithoutDisk(cluster, wiped);
        cluster.await(() -> !cluster.node(leader).status().committedMembership().learners().isEmpty());

        // when that one dies, then the next one continues
        cluster.crash(leader);
        cluster.time().passMillis(30_000);
        assertThat(cluster.node(wiped).status().membershipStatus()).isEqualTo(MembershipStatus.VOTER);
        assertThat(cluster.node(cluster.leader()).status().membership().replicas()).hasSize(5);
    }

    @Test
    void oneThatTakesUpNothingHoldsUpNoOther() {
        // given five nodes, of which two have come back without their disks, the first of them with one that hangs
        VirtualCluster cluster = thatReplaces(5, 5_000);
        NodeId leader = cluster.leader();
        List<NodeId> wiped = cluster.running().stream().filter(node -> !node.equals(leader)).limit(2).toList();
        wiped.forEach(node -> comeBackWithoutDisk(cluster, node));
        cluster.time().passMillis(1_000);
        cluster.lanes(wiped.get(0)).holdStore();

        // when it was time for both to be replaced
        cluster.time().passMillis(60_000);

        // then the other has its place again
        assertThat(cluster.node(wiped.get(1)).status().membershipStatus()).isEqualTo(MembershipStatus.VOTER);
        assertThat(cluster.node(wiped.get(0)).status().membershipStatus()).isNotEqualTo(MembershipStatus.VOTER);
    }

    @Test
    void keepsAMemberThatIsOnlyAway() {
        // given three nodes that are to replace a lost one soon, of which one is away for long
        VirtualCluster cluster = thatReplaces(3, 5_000);
        NodeId leader = cluster.leader();
        NodeId away = cluster.follower();
        ReplicaId old = replica(cluster.node(leader).status(), away);
        cluster.crash(away);
        cluster.time().passMillis(30_000);

        // when it comes back with its disk
        cluster.start(away);
        cluster.time().passMillis(10_000);

        // then it has its old identity
        assertThat(replica(cluster.node(leader).status(), away)).isEqualTo(old);
    }

    /** A node whose new replica was made a learner beside the old one, when the leader died and the old disk was found. */
    private static NodeId thatHasItsOldDiskAgain(VirtualCluster cluster) {
        NodeId leader = cluster.leader();
        NodeId node = cluster.follower();
        InMemoryRaftStore.Disk old = cluster.disk(node);
        comeBackWithoutDisk(cluster, node);
        cluster.time().passMillis(1_000);
        cluster.lanes(node).holdStore();
        change(cluster, leader, List.of(N1, N2, N3, VirtualCluster.id(4), VirtualCluster.id(5)));
        cluster.await(() -> !cluster.node(leader).status().committedMembership().learners().isEmpty());
        cluster.crash(leader);
        cluster.crash(node);
        cluster.mount(node, old);
        cluster.start(node);
        cluster.await(() -> cluster.leaderOrNull() != null && cluster.node(node).status().caughtUp());
        return node;
    }

    @Test
    void waitsAsLongForEachOfItsReplicas() {
        // given a voter, and beside it a learner of its name that was not seen for a minute
        VirtualCluster cluster = thatReplaces(5, 60_000);
        NodeId node = thatHasItsOldDiskAgain(cluster);
        cluster.time().passMillis(58_000);
        ReplicaId voter = cluster.node(node).status().identity().replica();

        // when the voter is lost, too, then it is not replaced before its own minute is over
        comeBackWithoutDisk(cluster, node);
        cluster.time().passMillis(55_000);
        assertThat(cluster.node(cluster.leader()).status().membership().voters()).contains(voter);
        cluster.time().passMillis(10_000);
        assertThat(cluster.node(cluster.leader()).status().membership().voters()).doesNotContain(voter)
                .contains(cluster.node(node).status().identity().replica());
    }

    @Test
    void aLeaderRemovesWhatWasToReplaceItself() {
        // given a voter, and beside it a learner of its name that is gone for good
        VirtualCluster cluster = thatReplaces(5, 20_000);
        NodeId node = thatHasItsOldDiskAgain(cluster);

        // when the voter leads for long enough
        cluster.get(cluster.node(cluster.leader()).askLeader(new PeerRequest.Transfer(5_000, node)));
        cluster.time().passMillis(40_000);

        // then the learner is a member no more, and the leader still is
        MemberStatus status = cluster.node(node).status();
        assertThat(status.role()).isEqualTo(Role.LEADER);
        assertThat(status.membership().learners()).isEmpty();
        assertThat(status.membership().voters()).hasSize(5).contains(status.identity().replica());
    }
}
