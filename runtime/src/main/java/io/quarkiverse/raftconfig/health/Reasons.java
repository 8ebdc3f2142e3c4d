package io.quarkiverse.raftconfig.health;

import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;

/** Why a check is down. Each method returns null if there is no reason. */
record Reasons(NodeHealth health, NodeStatus status) {
    /** A follower only runs without a state if its application has chosen to start with the deployed values. */
    @Nullable
    String notStarted() {
        return status.hasState() || status.isFollower() ? null : waits();
    }

    @Nullable
    String notReady() {
        return switch (health.readiness()) {
            case LEADER -> notCurrent();
            case STATE -> withoutValues();
            case ONCE -> health.hasSettled() ? stopping() : notCurrent();
        };
    }

    @Nullable
    String notCurrent() {
        String withoutValues = withoutValues();
        if (withoutValues != null) {
            return withoutValues;
        } else if (status.isFollower()) {
            return status.caughtUp() ? null
                    : "no member has confirmed the values for " + TimeUnit.MILLISECONDS.toSeconds(health.ageMillis())
                            + " s"
                            + (health.isRejected() ? ", because its address, token or secret is rejected (see the log)" : "")
                            + "; the application has the last known values";
        } else if (status.leader() == null) {
            return "no leader is known; the application has the last known values";
        }
        return status.caughtUp() ? null : "catching up with the leader; the application has the last known values";
    }

    /** The node has no values, or gets no more changes. */
    private @Nullable String withoutValues() {
        if (status.degraded() != null) {
            return status.degraded();
        } else if (stopping() != null) {
            return stopping();
        } else if (!status.hasState()) {
            return waits();
        } else if (status.place() == NodeStatus.Place.REPLACED) {
            return "another node with this name, but another data directory, has replaced this one. To add this node again, "
                    + "give it another name and an empty data directory, and let it join";
        } else if (status.place() == NodeStatus.Place.REMOVED) {
            return "this node was removed from the cluster, so it gets no changes. To add it again, send PUT /members";
        }
        return null;
    }

    private @Nullable String stopping() {
        return status.stopping() || health.stopping() ? "the node is shutting down" : null;
    }

    private String waits() {
        return "waiting for " + (status.waitingFor() == null ? "its first state" : status.waitingFor());
    }
}
