package io.quarkiverse.raftconfig.health;

import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;
import io.quarkiverse.raftconfig.fleet.followers.ports.FollowerStatus;

/** Decides from the status of the node why a health check is down. Each method returns null if the check is up. */
record DownReasons(HealthDataSource health, NodeStatus status) {
    /** A follower only runs without a state if its application has chosen to start with the deployed values. */
    @Nullable
    String notStarted() {
        return status.hasState() || status instanceof FollowerStatus ? null : waits();
    }

    @Nullable
    String notReady() {
        if (health.isLeaving() && stopping() == null) {
            return "the instance is about to restart for new values, or is not live with them";
        }
        String reason = switch (health.readiness()) {
            case LEADER -> notCurrent();
            case STATE -> withoutValues();
            case ONCE -> health.isScaledDown() || health.hasSettled() ? hasLeft() : notCurrent();
        };
        return reason != null ? reason : health.admit();
    }

    @Nullable
    String notCurrent() {
        String withoutValues = withoutValues();
        if (withoutValues != null) {
            return withoutValues;
        } else if (status instanceof FollowerStatus follower) {
            return follower.caughtUp() ? null
                    : "no member has confirmed the values for " + TimeUnit.MILLISECONDS.toSeconds(follower.ageMillis())
                            + " s"
                            + (follower.isRejected() ? ", because its address, token or secret is rejected (see the log)" : "")
                            + "; the application has the last known values";
        } else if (status.leadership().leader() == null) {
            return "no leader is known; the application has the last known values";
        }
        return status.caughtUp() ? null : "catching up with the leader; the application has the last known values";
    }

    /** The node has no values, or gets no more changes. */
    private @Nullable String withoutValues() {
        if (status instanceof MemberStatus member && member.degraded() != null) {
            return member.degraded();
        } else if (stopping() != null) {
            return stopping();
        } else if (!status.hasState()) {
            return waits();
        }
        return status instanceof MemberStatus member ? excluded(member.membershipStatus()) : null;
    }

    /** A removal is no outage: the members that have decided it can take the requests. */
    private @Nullable String hasLeft() {
        return stopping() == null && status instanceof MemberStatus member ? excluded(member.membershipStatus()) : stopping();
    }

    private static @Nullable String excluded(MembershipStatus membership) {
        return switch (membership) {
            case BLANK, VOTER, LEARNER -> null;
            case REPLACED ->
                "another node with this name, but another data directory, has replaced this one. To add this node again, "
                        + "give it another name and an empty data directory, and let it join";
            case REMOVED -> "this node was removed from the cluster, so it gets no changes. To add it again, send PUT /members";
        };
    }

    private @Nullable String stopping() {
        return status.stopping() || health.stopping() ? "the node is shutting down" : null;
    }

    private String waits() {
        return "waiting for " + (status.waitingFor() == null ? "its first state" : status.waitingFor());
    }
}
