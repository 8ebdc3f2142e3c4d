package io.quarkiverse.raftconfig.rest.cluster;

import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** How far a membership change has come, according to the log of this node. */
enum MembershipChangeProgress {
    /** The change has not started, or this node does not know of it yet. */
    NOT_SEEN,
    /** New voters are copying the log. If the change is abandoned now, the voters stay as they were. */
    CATCHING_UP,
    /** The old and the new voters must both agree. Once this is committed, every leader completes the change. */
    JOINT,
    /** The new membership is committed. */
    DONE;

    static MembershipChangeProgress of(MembershipRequest change, MemberStatus now) {
        Membership latest = now.membership();
        if (now.membershipIndex() <= change.membershipIndex()) {
            return NOT_SEEN;
        } else if (latest.isJoint()) {
            return nodes(latest.voters()).equals(wanted(change, true)) ? JOINT : NOT_SEEN;
        }
        SortedSet<NodeId> learners = nodes(latest.learners());
        // A node that replaces a lost voter is a learner next to it, with the same node id.
        SortedSet<NodeId> catchingUp = wanted(change, true);
        catchingUp.retainAll(learners);
        SortedSet<NodeId> missing = wanted(change, true);
        missing.removeAll(nodes(latest.voters()));
        if (!catchingUp.isEmpty() && catchingUp.containsAll(missing)) {
            return CATCHING_UP;
        }
        if (nodes(latest.voters()).equals(wanted(change, true)) && learners.equals(wanted(change, false))) {
            return now.committedMembershipIndex() >= now.membershipIndex() ? DONE : JOINT;
        }
        return NOT_SEEN;
    }

    private static SortedSet<NodeId> wanted(MembershipRequest change, boolean voters) {
        return change.members().entrySet().stream().filter(it -> it.getValue().voter() == voters).map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static SortedSet<NodeId> nodes(SortedSet<ReplicaId> replicas) {
        return replicas.stream().map(ReplicaId::node).collect(Collectors.toCollection(TreeSet::new));
    }
}
