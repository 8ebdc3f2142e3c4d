package io.quarkiverse.raftconfig.rest.cluster;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.raft.CatchUpProgress;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.rest.http.Json;

/** The JSON of the membership. */
final class MembershipViews {
    private MembershipViews() {
    }

    /** The latest membership with the state of each member, and the committed one. */
    static ObjectNode whole(MemberStatus status) {
        ObjectNode view = membership(status.membership(), status.membershipIndex(), status);
        view.put("changing", status.changing());
        view.set("committed", membership(status.committedMembership(), status.committedMembershipIndex(), null));
        return view;
    }

    /** As {@link #whole}, for a follower, which knows no members. */
    static ObjectNode empty() {
        return membership(Membership.BLANK, 0, null).put("changing", false).set("committed",
                membership(Membership.BLANK, 0, null));
    }

    /** @param status for the state of each member; null to leave it out */
    static ObjectNode membership(Membership membership, long index, @Nullable MemberStatus status) {
        ObjectNode view = Json.object().put("index", index).put("joint", membership.isJoint());
        ArrayNode list = view.putArray("members");
        for (ReplicaId replica : membership.replicas()) {
            ObjectNode member = list.addObject().put("id", replica.node().value())
                    .put("storageId", replica.storage().toString())
                    .put("address", membership.addresses().get(replica.node()))
                    .put("voter", membership.voters().contains(replica));
            if (membership.isJoint()) {
                member.put("oldVoter", membership.oldVoters().contains(replica));
            }
            if (status != null) {
                addState(member, replica, status);
            }
        }
        return view;
    }

    /** Values that only the leader knows are null on other nodes, and for a replica with another data directory. */
    private static void addState(ObjectNode member, ReplicaId replica, MemberStatus status) {
        boolean isSelf = replica.equals(status.identity().replica());
        boolean leads = isSelf && replica.node().equals(status.leader());
        member.put("connected", isSelf || replica.equals(status.connected().get(replica.node())));
        progress(member, leads ? status.lastLogIndex() : status.matchIndexes().getOrDefault(replica, -1L),
                status.lastLogIndex());
        catchUp(member, status.catchUp().get(replica.node()));
    }

    static void progress(ObjectNode view, long matchIndex, long lastLogIndex) {
        if (matchIndex < 0) {
            view.putNull("matchIndex").putNull("lag");
        } else {
            view.put("matchIndex", matchIndex).put("lag", Math.max(0, lastLogIndex - matchIndex));
        }
    }

    static void catchUp(ObjectNode view, @Nullable CatchUpProgress catchUp) {
        if (catchUp == null) {
            view.putNull("catchUp");
        } else {
            view.putObject("catchUp").put("round", catchUp.round()).put("entriesBehind", catchUp.entriesBehind());
        }
    }
}
