package io.quarkiverse.raftconfig.fleet.trials.host;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator;

/** The trials that a member has seen since its start. Thread-safe. */
public interface PastTrials {
    /** A follower shows no trials. */
    PastTrials NONE = new PastTrials() {
    };

    /**
     * @param trial the same on all members
     * @param at by the clock of this member
     * @param about has the outcome and its reason
     */
    record FailedTrial(long trial, Instant at, FeedFrame.About about) {
    }

    /**
     * Why the last trial of a proposal has failed; null if no such failure is known.
     *
     * @param proposal its revision
     */
    default CoordinatedTrial.@Nullable Failure failureOf(long proposal) {
        return null;
    }

    /** The latest trials that have failed after instances had used their values, the oldest first. */
    default List<FailedTrial> failed() {
        return List.of();
    }

    /** How many of the trials that this node has coordinated have ended for {@code reason}. */
    default long coordinated(TrialCoordinator.Reason reason) {
        return 0;
    }

    /** Whether a trial is known to have led to {@code revision}. */
    default boolean wasTried(Revision revision) {
        return false;
    }
}
