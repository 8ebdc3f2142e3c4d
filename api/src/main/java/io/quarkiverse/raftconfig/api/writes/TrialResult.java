package io.quarkiverse.raftconfig.api.writes;

import org.jspecify.annotations.Nullable;

/**
 * The data of the last event of a trial.
 *
 * @param body the response to the write
 */
public record TrialResult(int status, @Nullable Object body) {

    /** Leaves out what must not get into a log. */
    @Override
    public String toString() {
        return "TrialResult";
    }
}
