package io.quarkiverse.raftconfig.cluster.node.membership;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.cluster.ports.MembershipSettings;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftCore;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * Changes the membership without a request, on the leader, if the settings allow it: replaces members that have lost their
 * data, removes members that are gone for long, lets learners vote in their place, and promotes learners while there are too
 * few voters. Lives on the loop.
 */
final class AutomaticMembershipChanges extends NodeComponent {
    private static final int PAUSE_MILLIS = 50;
    private static final int TIMEOUT_MILLIS = 10_000;
    /** After a failure. */
    private static final int PAUSE_AFTER_FAILURE_MILLIS = 10_000;

    private final MembershipRequests requests;
    private final LastSeenTracker lastSeen;
    private final MembershipSettings settings;
    private final Set<NodeId> listed;
    private long notBeforeMillis = Long.MIN_VALUE;
    /** The lost node that was replaced last; null at the beginning of a round. */
    private @Nullable NodeId lastReplaced;
    /** The gone member that was tried last: others come first next time. */
    private @Nullable ReplicaId notRemoved;
    /** The last learner that could not be promoted. */
    private @Nullable ReplicaId notPromoted;

    AutomaticMembershipChanges(SharedNodeServices services, MembershipRequests requests, LastSeenTracker lastSeen) {
        super(services);
        this.requests = requests;
        this.lastSeen = lastSeen;
        this.settings = services.settings().membership();
        this.listed = services.settings().members().keySet();
    }

    /** To be called with every step; a leader takes at least one per heartbeat interval. */
    void changeIfDue() {
        boolean wanted = settings.voters() > 0 || settings.replaceLostAfterMillis() > 0 || settings.removeGoneAfterMillis() > 0;
        if (!wanted || loop.nowMillis() < notBeforeMillis || !host.isLeader() || requests.isBusy()) {
            return;
        }
        notBeforeMillis = loop.nowMillis() + PAUSE_MILLIS;
        RaftCore core = host.core();
        if (core.ownTermCommitted() && !core.isChangingMembership()) {
            act(core);
        }
    }

    /** Takes turns: each lost node, then the learners. So a node that does not catch up does not delay the others. */
    private void act(RaftCore core) {
        Membership membership = core.membership();
        NavigableSet<NodeId> due = lost(membership);
        NodeId next = lastReplaced == null ? due.pollFirst() : due.higher(lastReplaced);
        lastReplaced = next;
        if (next != null) {
            RaftConfigLog.LOG.replacesLost(self.node().value(), next.value());
            change(core, WantedMember.allOf(membership), next::equals, null);
        } else if (!removeGone(core, membership) && !promote(core, membership)) {
            giveBackVote(core, membership);
        }
    }

    /** Nodes that are connected with another data directory than that of their member. */
    private NavigableSet<NodeId> lost(Membership membership) {
        return Stream.concat(transport.connected().values().stream(), Stream.of(self).filter(membership::isMember))
                .filter(it -> lastSeen.mayReplaceOthers(it, membership)).map(ReplicaId::node)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Removes one member whose node has not been connected for a long time. A learner takes the place of a voter; without one,
     * a voter is only removed if there are more than wanted.
     *
     * @return whether there is one to remove
     */
    private boolean removeGone(RaftCore core, Membership membership) {
        for (ReplicaId member : behind(notRemoved, membership.replicas())) {
            boolean isGone = settings.removeGoneAfterMillis() > 0 && !member.equals(self)
                    && !transport.connected().containsKey(member.node())
                    && lastSeen.unseenMillis(member) >= settings.removeGoneAfterMillis();
            boolean isSpare = !membership.isVoter(member)
                    || (settings.voters() > 0 && membership.voters().size() > settings.voters());
            ReplicaId successor = isGone && !isSpare ? reachableLearners(core, membership).findFirst().orElse(null) : null;
            if (isGone && (isSpare || successor != null)) {
                SortedMap<NodeId, WantedMember> members = WantedMember.allOf(membership);
                members.remove(member.node());
                if (successor != null) {
                    members.put(successor.node(), new WantedMember(null, true));
                }
                RaftConfigLog.LOG.removesGone(self.node().value(), member.node().value(),
                        successor == null ? "" : " Learner " + successor.node() + " becomes a voter in its place.");
                notRemoved = member;
                change(core, members, node -> false, successor);
                return true;
            }
        }
        return false;
    }

    /**
     * A listed node that was away for long gets its vote back from one that is not listed. So the pods of a StatefulSet with
     * the lowest numbers are the voters, and scaling it down does not take the majority.
     */
    private void giveBackVote(RaftCore core, Membership membership) {
        if (settings.removeGoneAfterMillis() <= 0) {
            return;
        }
        ReplicaId returned = reachableLearners(core, membership).filter(it -> listed.contains(it.node())).findFirst()
                .orElse(null);
        ReplicaId substitute = membership.voters().stream().filter(it -> !listed.contains(it.node())).findFirst().orElse(null);
        if (returned != null && substitute != null) {
            SortedMap<NodeId, WantedMember> members = WantedMember.allOf(membership);
            members.put(returned.node(), new WantedMember(null, true));
            members.put(substitute.node(), new WantedMember(null, false));
            RaftConfigLog.LOG.givesBackVote(self.node().value(), returned.node().value(), substitute.node().value());
            change(core, members, node -> false, returned);
        }
    }

    /** Those that can become voters, in turn. */
    private Stream<ReplicaId> reachableLearners(RaftCore core, Membership membership) {
        return inTurn(core, membership.learners()).stream()
                .filter(it -> transport.isConnected(it) && membership.addresses().containsKey(it.node()));
    }

    /** @return whether there is a learner to promote */
    private boolean promote(RaftCore core, Membership membership) {
        SortedMap<NodeId, WantedMember> members = WantedMember.allOf(membership);
        int missing = Math.min(settings.voters() - membership.voters().size(), notPromoted == null ? Integer.MAX_VALUE : 1);
        // A lost voter may have the same node id as a learner.
        List<ReplicaId> promoted = reachableLearners(core, membership)
                .filter(it -> !Objects.requireNonNull(members.get(it.node())).voter()).limit(Math.max(0, missing)).toList();
        if (promoted.isEmpty()) {
            return false;
        }
        promoted.forEach(it -> members.put(it.node(), new WantedMember(null, true)));
        RaftConfigLog.LOG.promotes(self.node().value(),
                FoundingHost.names(promoted.stream().map(ReplicaId::node).sorted().toList()), settings.voters());
        change(core, members, node -> false, promoted.getLast());
        return true;
    }

    /**
     * The learner that has most of the log comes first: the disk of another may hang. After a failure, the learners behind the
     * last one that was tried come first.
     */
    private List<ReplicaId> inTurn(RaftCore core, SortedSet<ReplicaId> learners) {
        if (notPromoted != null) {
            return behind(notPromoted, learners);
        }
        List<ReplicaId> sorted = new ArrayList<>(learners);
        SortedMap<ReplicaId, Long> held = core.matchIndexes();
        sorted.sort(Comparator.comparingLong(learner -> -held.getOrDefault(learner, 0L)));
        return sorted;
    }

    /** Those behind {@code tried} come first. */
    private static List<ReplicaId> behind(@Nullable ReplicaId tried, SortedSet<ReplicaId> replicas) {
        List<ReplicaId> sorted = new ArrayList<>(replicas);
        sorted.sort(Comparator.comparing(replica -> tried != null && replica.compareTo(tried) <= 0));
        return sorted;
    }

    /** @param promoted the learner that becomes a voter, or the last of several; null for none */
    private void change(RaftCore core, SortedMap<NodeId, WantedMember> members, Predicate<NodeId> givesWay,
            @Nullable ReplicaId promoted) {
        MembershipRequest request = new MembershipRequest(core.membershipIndex(), members);
        availability.whenDone(requests.begin(request, givesWay, loop.nowMillis() + TIMEOUT_MILLIS).answer(),
                (response, none) -> answered(response instanceof PeerResponse.Failed failed ? failed : null, promoted));
    }

    private void answered(PeerResponse.@Nullable Failed failure, @Nullable ReplicaId promoted) {
        if (promoted != null) {
            notPromoted = failure == null ? null : promoted;
        }
        // Without the leadership, the next leader makes the change.
        if (failure != null && failure.kind() != RequestFailure.NO_LEADER && availability.takesPart()) {
            notBeforeMillis = loop.nowMillis() + PAUSE_AFTER_FAILURE_MILLIS;
            RaftConfigLog.LOG.upkeepFailed(self.node().value(), failure.reason());
        }
    }
}
