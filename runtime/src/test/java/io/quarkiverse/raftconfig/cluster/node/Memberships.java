package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** Requests and checks of memberships, for tests. */
final class Memberships {
    private Memberships() {
    }

    static CompletionStage<Long> change(VirtualCluster cluster, NodeId through, List<NodeId> voters) {
        return change(cluster, through, voters, List.of());
    }

    static CompletionStage<Long> change(VirtualCluster cluster, NodeId through, List<NodeId> voters,
            List<NodeId> learners) {
        MemberStatus now = cluster.node(through).status();
        return change(cluster.node(through), request(now.membershipIndex(), voters, learners), 10_000);
    }

    /** @return the index of the new membership */
    static CompletionStage<Long> change(RaftNode through, MembershipRequest request, long timeoutMillis) {
        return through.askLeader(new PeerRequest.ChangeMembership(timeoutMillis, request))
                .thenApply(PeerResponse.MembershipChanged::membershipIndex);
    }

    static MembershipRequest request(long index, List<NodeId> voters, List<NodeId> learners) {
        SortedMap<NodeId, WantedMember> members = new TreeMap<>();
        voters.forEach(id -> members.put(id, new WantedMember(id + ":7420", true)));
        learners.forEach(id -> members.put(id, new WantedMember(id + ":7420", false)));
        return new MembershipRequest(index, members);
    }

    static void assertVoters(VirtualCluster cluster, NodeId at, NodeId... voters) {
        MemberStatus status = cluster.node(at).status();
        assertThat(status.membership().isJoint()).isFalse();
        assertThat(status.membership().voters()).extracting(ReplicaId::node).containsExactly(voters);
        assertThat(status.changing()).isFalse();
        assertThat(status.committedMembershipIndex()).isEqualTo(status.membershipIndex());
    }

    static ReplicaId replica(MemberStatus status, NodeId node) {
        return status.membership().replicas().stream().filter(replica -> replica.node().equals(node)).findFirst().orElseThrow();
    }

    static NodeId third(NodeId one, NodeId other) {
        return Stream.of(1, 2, 3).map(VirtualCluster::id).filter(id -> !id.equals(one) && !id.equals(other)).findFirst()
                .orElseThrow();
    }
}
