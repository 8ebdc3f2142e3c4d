package io.quarkiverse.raftconfig.cluster.node.trial;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Revision;

/** The trials that a member has seen since its start. Thread-safe. */
public interface PastTrials {
    /** A follower shows no trials. */
    PastTrials NONE = new PastTrials() {
    };

    /**
     * Why the last trial of a proposal has failed; null if no such failure is known.
     *
     * @param proposal its revision
     */
    default CoordinatedTrial.@Nullable Failure failureOf(long proposal) {
        return null;
    }

    /** Whether a trial is known to have led to {@code revision}. */
    default boolean wasTried(Revision revision) {
        return false;
    }
}
