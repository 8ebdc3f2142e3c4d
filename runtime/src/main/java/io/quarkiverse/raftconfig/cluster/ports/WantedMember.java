package io.quarkiverse.raftconfig.cluster.ports;

import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * What one member is to be after a change of the membership.
 *
 * @param address at which the others reach it, {@code host:port}; null to leave it as it is
 * @param voter false for a learner, which receives the log and has no vote
 */
public record WantedMember(@Nullable String address, boolean voter) {
    public static SortedMap<NodeId, WantedMember> allOf(Membership membership) {
        SortedMap<NodeId, WantedMember> members = new TreeMap<>();
        for (ReplicaId replica : membership.replicas()) {
            WantedMember member = new WantedMember(membership.addresses().get(replica.node()),
                    membership.voters().contains(replica));
            // A node id may have two members: one that is lost, and a learner that was to replace it.
            members.merge(replica.node(), member, (one, other) -> one.voter() ? one : other);
        }
        return members;
    }
}
