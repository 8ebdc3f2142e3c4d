package io.quarkiverse.raftconfig.cluster.ports;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.CatchUpProgress;
import io.quarkiverse.raftconfig.raft.Leadership;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Quorum;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.Role;

/**
 * A member at one moment. The loop writes one after every step, so methods compute what can be derived.
 *
 * @param leader null if none is known
 * @param snapshotIndex the last index covered by the newest durable snapshot; 0 for none
 * @param logBytes the size of the entries that are kept in the log
 * @param committedMembership the latest that is known to be committed
 * @param changing whether a change of the membership is in progress: the latest one is joint or not known to be committed, or
 *        new voters catch up
 * @param catchUp on the leader, the progress of the nodes that are to become voters
 * @param connected the connected peers, and the replica that each has shown
 * @param inPlainText those of them whose connection is not encrypted
 * @param notConnected the peers that should be connected and are not, with the reason
 * @param matchIndexes on the leader, the last entry that each member is known to have; empty on others
 * @param hasState whether there is a state to show: the node has applied a membership that contains it
 * @param caughtUp whether the state is up to date: it has everything that was committed before this node knew the present
 *        leader, and everything that was in its log at the start
 * @param degradation why this node has stopped participating, or rejects writes and linearizable reads; null if neither
 */
public record MemberStatus(NodeIdentity identity, Role role, long term, @Nullable NodeId leader, long commitIndex,
        long lastApplied, long lastLogIndex, long snapshotIndex, long revision, long logBytes, Membership membership,
        long membershipIndex, Membership committedMembership, long committedMembershipIndex, boolean changing,
        SortedMap<NodeId, CatchUpProgress> catchUp, SortedMap<NodeId, ReplicaId> connected, SortedSet<NodeId> inPlainText,
        SortedMap<NodeId, String> notConnected,
        SortedMap<ReplicaId, Long> matchIndexes, boolean hasState, boolean caughtUp, boolean stopping,
        @Nullable DegradedStatus degradation, @Nullable String waitingFor) implements NodeStatus {

    @Nullable
    public String degraded() {
        return degradation == null ? null : degradation.reason();
    }

    public MembershipStatus membershipStatus() {
        ReplicaId self = identity.replica();
        if (membership.isBlank()) {
            return MembershipStatus.BLANK;
        } else if (membership.isVoter(self)) {
            return MembershipStatus.VOTER;
        } else if (membership.learners().contains(self)) {
            return MembershipStatus.LEARNER;
        }
        return membership.names(self.node()) ? MembershipStatus.REPLACED : MembershipStatus.REMOVED;
    }

    @Override
    public int featureLevel() {
        return committedMembership.featureLevel();
    }

    @Override
    public Leadership leadership() {
        return new Leadership(leader, term, voters(), reachableVoters());
    }

    /** Counts the voters, of both halves while the membership is joint. */
    public int voters() {
        return (int) membership.replicas().stream().filter(membership::isVoter).count();
    }

    public List<NodeId> missingVoters() {
        return membership.replicas().stream().filter(it -> membership.isVoter(it) && !isReachable(it)).map(ReplicaId::node)
                .toList();
    }

    /** Counts the voters that this node is connected to, itself included. */
    public int reachableVoters() {
        return (int) membership.replicas().stream().filter(it -> membership.isVoter(it) && isReachable(it)).count();
    }

    /** Whether the connected voters are a majority with this node, but not without it, and another voter is missing. */
    public boolean isNeededForMajority() {
        return reachableVoters() < voters() && Quorum.hasMajority(membership, this::isReachable)
                && !Quorum.hasMajority(membership, it -> isReachable(it) && !it.equals(identity.replica()));
    }

    private boolean isReachable(ReplicaId replica) {
        return replica.equals(identity.replica()) || replica.equals(connected.get(replica.node()));
    }

    /** What this node knows about each other member; before there is a membership, about each node that it looks for. */
    public SortedMap<NodeId, PeerStatus> peers() {
        SortedMap<NodeId, String> problems = new TreeMap<>(notConnected);
        lostMembers(membership, connected).forEach(lost -> problems.put(lost.node(),
                "it has come back with an empty data directory, or another one, and so has no vote. Put its data directory back. If "
                        + "that is lost, the leader replaces the member after quarkus.raft-config.replace-lost-after; if that is "
                        + "not set, request the present members again"));
        SortedMap<NodeId, PeerStatus> peers = new TreeMap<>();
        if (membership.isBlank()) {
            connected.keySet().forEach(node -> peers.put(node, peer(node, -1, problems)));
            notConnected.keySet().forEach(node -> peers.put(node, peer(node, -1, problems)));
        }
        for (ReplicaId replica : membership.replicas()) {
            // A node id may have two members: one that is lost, and a learner that is to replace it.
            ReplicaId shown = connected.getOrDefault(replica.node(), replica);
            peers.put(replica.node(), peer(replica.node(), matchIndexes.getOrDefault(shown, -1L), problems));
        }
        peers.remove(identity.nodeId());
        return peers;
    }

    /** The members whose node is connected with another data directory than theirs. */
    public static List<ReplicaId> lostMembers(Membership membership, SortedMap<NodeId, ReplicaId> connected) {
        return membership.replicas().stream().filter(member -> !member.equals(connected.getOrDefault(member.node(), member)))
                .toList();
    }

    private PeerStatus peer(NodeId node, long matchIndex, SortedMap<NodeId, String> problems) {
        ReplicaId shown = connected.get(node);
        return new PeerStatus(shown, shown != null, shown != null && !inPlainText.contains(node), matchIndex,
                problems.get(node));
    }
}
