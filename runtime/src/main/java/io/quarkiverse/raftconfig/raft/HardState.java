package io.quarkiverse.raftconfig.raft;

import org.jspecify.annotations.Nullable;

/**
 * What figure 2 calls the persistent state, without the log.
 *
 * @param term the latest term that this node has seen; 0 before the first
 * @param votedFor the candidate that got this node's vote in {@code term}; null if none did
 */
public record HardState(long term, @Nullable ReplicaId votedFor) {
    /** The state of a node that has never participated. */
    public static final HardState BLANK = new HardState(0, null);
}
