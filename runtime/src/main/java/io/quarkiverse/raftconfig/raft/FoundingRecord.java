package io.quarkiverse.raftconfig.raft;

import org.jspecify.annotations.Nullable;

/**
 * What a blank node must remember about a founding.
 *
 * @param attempt the highest attempt number that this node has used as a founder; durable before the first ask of that attempt
 * @param promisedTo the founder that has this node's promise; null if none has
 * @param promisedAttempt the attempt of {@code promisedTo} that has the promise; 0 if none has
 * @param releasedBy the founder of {@code released}; null if no attempt was ever released
 * @param released the highest attempt that {@code releasedBy} has released: messages of it, and of earlier ones, are ignored
 */
public record FoundingRecord(long attempt, @Nullable ReplicaId promisedTo, long promisedAttempt,
        @Nullable ReplicaId releasedBy, long released) {
    public static final FoundingRecord NONE = new FoundingRecord(0, null, 0, null, 0);
}
