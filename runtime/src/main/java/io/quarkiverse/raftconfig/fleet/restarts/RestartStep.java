package io.quarkiverse.raftconfig.fleet.restarts;

import java.util.List;

/**
 * The result of one step of a restart.
 *
 * @param detail for people: what the restart waits for, or why it has ended and what to do
 * @param returned the instances that have come back since the last step
 * @param orders for the member to send, also at the end
 * @param isFirstFailure whether the new values have failed at their first try, which is the evidence that an undo needs
 */
public record RestartStep(State state, String detail, RestartProgress progress, List<RestartProgress.Away> returned,
        List<ExitOrder> orders, boolean isFirstFailure) {

    public enum State {
        RUNNING,
        /** All instances use the revision. */
        DONE,
        /** A start has failed. */
        FAILED,
        TIMED_OUT,
        /** The caller has not accepted the downtime of a single instance. */
        NEEDS_DOWNTIME,
        /** The other instances must be restarted by hand, or their values are not known. */
        INCOMPLETE
    }
}
