package io.quarkiverse.raftconfig.sim;

import java.util.SortedSet;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * No node finds itself broken: it stops participating only if its disk has failed. Its membership can decide, and its queues
 * are bounded.
 */
final class SoundNode extends Invariant {
    /** Among them is one of the network's for each request of late, answered or not. */
    private static final int TIMERS_MAX = 20_000;
    private static final int DISK_TASKS_MAX = 100;

    @Override
    void stepped(SimNode node, MemberStatus before, MemberStatus now) {
        String degraded = now.degraded();
        if (degraded != null && !degraded.equals(before.degraded())) {
            require(degraded.equals("the disk does not answer") || node.requireLife().store.hasFailed(),
                    () -> node + " is degraded, and its disk has not failed: " + degraded);
        }
        if (now.membershipIndex() != before.membershipIndex()) {
            requireValid(node, now.membership());
        }
        SimNode.Life life = node.requireLife();
        require(life.loop.timers() < TIMERS_MAX && life.lanes.waiting() < DISK_TASKS_MAX, () -> node + " has "
                + life.loop.timers() + " timers, and " + life.lanes.waiting() + " tasks wait for its disk");
    }

    private void requireValid(SimNode node, Membership membership) {
        // Who takes the place of a voter of the same name is a learner first.
        require(isEachOnce(membership.voters()) && isEachOnce(membership.oldVoters()) && isEachOnce(membership.learners()),
                () -> node + " has a membership with a node twice: " + membership);
        require(membership.isBlank() || !membership.voters().isEmpty(),
                () -> node + " has a membership without voters: " + membership);
    }

    private static boolean isEachOnce(SortedSet<ReplicaId> replicas) {
        return replicas.stream().map(ReplicaId::node).distinct().count() == replicas.size();
    }
}
