package io.quarkiverse.raftconfig.cluster.node.membership;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * Knows when each member was last connected, and warns of members that have lost their data: their node is connected with
 * another data directory, usually an empty one. It has no vote, because it does not remember what it had promised.
 * {@link AutomaticMembershipChanges} decides what is done about it. Lives on the loop.
 */
final class LastSeenTracker extends NodeComponent {
    private static final int PAUSE_MILLIS = 20;
    private static final int LOST_MILLIS = 3_000;

    private final long replaceLostAfterMillis;

    /** When each member was last connected; at first, when this node noticed that it is a member. */
    private final Map<ReplicaId, Long> seenAtMillis = new TreeMap<>();
    private long notedAtMillis = -PAUSE_MILLIS;
    private final Set<ReplicaId> reported = new TreeSet<>();

    LastSeenTracker(SharedNodeServices services) {
        super(services);
        this.replaceLostAfterMillis = services.settings().membership().replaceLostAfterMillis();
    }

    /** To be called with every step. */
    void noteConnectedNowAndThen(Membership membership) {
        if (loop.nowMillis() >= notedAtMillis + PAUSE_MILLIS) {
            noteConnected(membership);
        }
    }

    /** To be called whenever a peer connects. */
    void noteConnected(Membership membership) {
        notedAtMillis = loop.nowMillis();
        SortedMap<NodeId, ReplicaId> connected = transport.connected();
        SortedSet<ReplicaId> members = membership.replicas();
        seenAtMillis.keySet().retainAll(members);
        for (ReplicaId member : members) {
            if (member.equals(connected.get(member.node()))) {
                seenAtMillis.put(member, loop.nowMillis());
            } else {
                seenAtMillis.putIfAbsent(member, loop.nowMillis());
            }
        }
        reported.retainAll(connected.values());
        for (ReplicaId member : MemberStatus.lostMembers(membership, connected)) {
            ReplicaId successor = connected.get(member.node());
            // A node that has just started may not know yet that it was replaced. With the setting, a leader replaces it.
            if (replaceLostAfterMillis == 0 && successor != null && unseenMillis(member) >= LOST_MILLIS
                    && reported.add(successor)) {
                RaftConfigLog.LOG.memberIsBlank(self.node().value(), successor.node().value());
            }
        }
    }

    long unseenMillis(ReplicaId member) {
        return loop.nowMillis() - seenAtMillis.getOrDefault(member, loop.nowMillis());
    }

    /** Whether the node of {@code replica} is a member with another data directory, and that was unseen for long enough. */
    boolean mayReplaceOthers(ReplicaId replica, Membership membership) {
        List<ReplicaId> others = membership.replicas().stream()
                .filter(member -> member.node().equals(replica.node()) && !member.equals(replica)).toList();
        return replaceLostAfterMillis > 0 && !others.isEmpty()
                && others.stream().allMatch(other -> unseenMillis(other) >= replaceLostAfterMillis);
    }
}
