package io.quarkiverse.raftconfig.sim;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.Role;

/** The steps of a leader that changes the membership (§6). */
enum ChangeStep {
    LEARNERS_APPENDED(Scene.CRASH_WITH_LEARNERS_APPENDED),
    JOINT_APPENDED(Scene.CRASH_WITH_JOINT_APPENDED),
    /** And what is to follow it is appended. */
    JOINT_COMMITTED(Scene.CRASH_WITH_JOINT_COMMITTED),
    NEW_COMMITTED(Scene.CRASH_WITH_NEW_COMMITTED);

    /** A crash of the leader just after this step. */
    final Scene crash;

    ChangeStep(Scene crash) {
        this.crash = crash;
    }

    /** The step that a leader has taken between {@code before} and {@code now}; null if it has taken none. */
    static @Nullable ChangeStep between(MemberStatus before, MemberStatus now) {
        Membership latest = now.membership();
        if (now.role() == Role.LEADER && now.membershipIndex() > before.membershipIndex()) {
            return latest.isJoint() ? JOINT_APPENDED
                    : before.membership().isJoint() ? JOINT_COMMITTED
                            : latest.learners().containsAll(before.membership().learners()) ? LEARNERS_APPENDED : null;
        }
        boolean committed = before.committedMembershipIndex() < now.committedMembershipIndex()
                && now.committedMembershipIndex() == now.membershipIndex();
        // The leader may have stepped down, because the new membership does not contain it.
        return before.role() == Role.LEADER && committed && !latest.isJoint() && before.committedMembership().isJoint()
                ? NEW_COMMITTED
                : null;
    }
}
