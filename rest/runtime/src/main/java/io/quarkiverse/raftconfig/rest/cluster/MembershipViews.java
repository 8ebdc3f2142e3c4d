package io.quarkiverse.raftconfig.rest.cluster;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.cluster.MembersView;
import io.quarkiverse.raftconfig.api.cluster.ProgressView;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.raft.CatchUpProgress;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** The JSON of the membership. */
final class MembershipViews {
    private MembershipViews() {
    }

    /** The latest membership with the state of each member, and the committed one. */
    static MembersView whole(MemberStatus status, @Nullable String progress) {
        return new MembersView(membership(status.membership(), status.membershipIndex(), status), status.changing(),
                membership(status.committedMembership(), status.committedMembershipIndex(), null), progress);
    }

    /** As {@link #whole}, for a follower, which knows no members. */
    static MembersView empty() {
        MembersView.Membership blank = membership(Membership.BLANK, 0, null);
        return new MembersView(blank, false, blank, null);
    }

    /** @param status for the state of each member; null to leave it out */
    static MembersView.Membership membership(Membership membership, long index, @Nullable MemberStatus status) {
        List<MembersView.Member> members = new ArrayList<>();
        for (ReplicaId replica : membership.replicas()) {
            members.add(new MembersView.Member(replica.node().value(), replica.storage().toString(),
                    membership.addresses().get(replica.node()), membership.voters().contains(replica),
                    membership.isJoint() ? membership.oldVoters().contains(replica) : null,
                    status == null ? null : isConnected(replica, status), status == null ? null : progress(replica, status)));
        }
        return new MembersView.Membership(index, membership.isJoint(), members);
    }

    private static boolean isConnected(ReplicaId replica, MemberStatus status) {
        return replica.equals(status.identity().replica()) || replica.equals(status.connected().get(replica.node()));
    }

    /** Values that only the leader knows are null on other nodes, and for a replica with another data directory. */
    private static ProgressView progress(ReplicaId replica, MemberStatus status) {
        boolean leads = replica.equals(status.identity().replica()) && replica.node().equals(status.leader());
        return progress(leads ? status.lastLogIndex() : status.matchIndexes().getOrDefault(replica, -1L), status.lastLogIndex(),
                status.catchUp().get(replica.node()));
    }

    /** @param matchIndex negative if it is not known */
    static ProgressView progress(long matchIndex, long lastLogIndex, @Nullable CatchUpProgress catchUp) {
        ProgressView.CatchUp round = catchUp == null ? null
                : new ProgressView.CatchUp(catchUp.round(), catchUp.entriesBehind());
        return matchIndex < 0 ? new ProgressView(null, null, round)
                : new ProgressView(matchIndex, Math.max(0, lastLogIndex - matchIndex), round);
    }
}
