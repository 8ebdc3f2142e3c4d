package io.quarkiverse.raftconfig.cluster.node;

import static io.quarkiverse.raftconfig.cluster.node.Memberships.third;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletionStage;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.MembershipStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;

/** The leadership goes to another on request. */
class TransferOfNodesTest {
    private static final NodeId N1 = VirtualCluster.id(1);
    private static final NodeId N2 = VirtualCluster.id(2);
    private static final NodeId N3 = VirtualCluster.id(3);
    private static final NodeId N5 = VirtualCluster.id(5);

    @Test
    void leadershipGoesWhereItIsAskedTo() {
        // given three nodes
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId next = cluster.follower();
        NodeId third = third(leader, next);
        SteadyWriter writer = new SteadyWriter(cluster, third);

        // when a third node is asked that another is to lead
        cluster.get(cluster.node(third).askLeader(new PeerRequest.Transfer(5_000, next)));

        // then it does, as the third node knows, and writes have waited for no more than a few round trips
        assertThat(cluster.leader()).isEqualTo(next);
        assertThat(cluster.node(third).status().leader()).isEqualTo(next);
        writer.check(List.of(N1, N2, N3));
        assertThat(writer.longestMillis).isLessThan(20);

        // and again, wherever; and to one that leads already
        cluster.get(cluster.node(next).askLeader(new PeerRequest.Transfer(5_000, null)));
        assertThat(cluster.leader()).isNotEqualTo(next);
        NodeId last = cluster.awaitLeader();
        cluster.get(cluster.node(next).askLeader(new PeerRequest.Transfer(5_000, last)));
        assertThat(cluster.leader()).isEqualTo(last);
    }

    @Test
    void leadershipStaysIfTheOtherCantTakeIt() {
        // given three nodes, of which one is gone
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId gone = cluster.follower();
        cluster.crash(gone);

        // when that one has to lead, or an unknown one
        CompletionStage<?> toGone = cluster.node(leader).askLeader(new PeerRequest.Transfer(5_000, gone));
        assertThat(cluster.failureText(toGone)).startsWith("CONFLICT").contains("took over");
        CompletionStage<?> toStranger = cluster.node(leader).askLeader(new PeerRequest.Transfer(5_000, N5));

        // then that fails, and the leader continues
        assertThat(cluster.failureText(toStranger)).startsWith("CONFLICT").contains("not a voter");
        assertThat(cluster.leader()).isEqualTo(leader);
        cluster.get(cluster.put(leader, "a", "1"));
    }

    @Test
    void aNodeThatHasLeftTellsAtOnceThatAnotherLeads() {
        // given three nodes, one of which has just left and knows the earlier leader
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId left = cluster.follower();
        NodeId next = third(leader, left);
        cluster.get(Memberships.change(cluster, left, List.of(leader, next)));
        assertThat(cluster.node(left).status().leader()).isEqualTo(leader);

        // when it gets a request for another leader, then it answers although it does not hear the new one
        long askedAt = cluster.time().nowMillis();
        cluster.get(cluster.node(left).askLeader(new PeerRequest.Transfer(5_000, next)));
        assertThat(cluster.time().nowMillis() - askedAt).isLessThan(100);
        assertThat(cluster.leader()).isEqualTo(next);
    }

    @Test
    void aLeaderThatLeavesMeanwhileIsNoFailure() {
        // given a leader that has all but left
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leaving = cluster.leader();
        NodeId next = cluster.follower();
        NodeId third = third(leaving, next);
        CompletionStage<Long> change = Memberships.change(cluster, third, List.of(next, third));
        cluster.await(() -> cluster.node(leaving).status().membershipStatus() == MembershipStatus.REMOVED);
        assertThat(cluster.leader()).isEqualTo(leaving);

        // when another is to lead, then it does
        cluster.get(cluster.node(third).askLeader(new PeerRequest.Transfer(5_000, next)));
        assertThat(cluster.leader()).isEqualTo(next);
        cluster.get(change);
    }

    @Test
    void whoAsksIsToldThatAnotherWasElected() {
        // given three nodes, of which one hears of no vote for it
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId unlucky = cluster.follower();
        cluster.network().lose((to, what) -> what instanceof Message.RequestVoteResponse && to.equals(unlucky));

        // when that is to lead
        CompletionStage<?> toUnlucky = cluster.node(leader).askLeader(new PeerRequest.Transfer(5_000, unlucky));

        // then another one leads, and the answer says so
        assertThat(cluster.failureText(toUnlucky)).startsWith("CONFLICT").contains("was elected instead");
        assertThat(cluster.leader()).isNotEqualTo(unlucky);
    }
}
