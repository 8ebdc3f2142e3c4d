package io.quarkiverse.raftconfig.fleet.followers.ports;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.Leadership;
import io.quarkiverse.raftconfig.raft.Role;

/**
 * A follower at one moment. It has no log, and does not know the members.
 *
 * @param caughtUp whether a member has recently confirmed that the state is the current one
 * @param ageMillis the time since that confirmation; without a state, the time since the start
 * @param isRejected whether its address or credentials have turned out to be wrong, or its token was withdrawn
 */
public record FollowerStatus(NodeIdentity identity, Leadership leadership, long lastApplied, long revision, boolean hasState,
        boolean caughtUp, long ageMillis, boolean isRejected, boolean stopping,
        @Nullable String waitingFor) implements NodeStatus {

    @Override
    public Role role() {
        return Role.OBSERVER;
    }

    /** A follower gets only what is committed, and has no entries that wait to be applied. */
    @Override
    public long commitIndex() {
        return lastApplied;
    }

    /** The level is part of the membership, which members don't send to followers. */
    @Override
    public int featureLevel() {
        return FeatureLevel.FIRST;
    }
}
