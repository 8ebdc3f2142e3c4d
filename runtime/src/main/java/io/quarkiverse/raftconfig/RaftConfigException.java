package io.quarkiverse.raftconfig;

import org.jspecify.annotations.Nullable;

/**
 * A failed operation of a {@link ConfigStore}. Messages never contain a property's value. Later versions may add subclasses:
 * catch this class to handle them.
 */
public abstract sealed class RaftConfigException extends RuntimeException
        permits LimitExceeded, NoLeader, NotFollowed, OutcomeUnknown, Refused, RevisionCompacted, RevisionMismatch,
        TrialFailed {
    private static final long serialVersionUID = 1L;

    RaftConfigException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
