package io.quarkiverse.raftconfig.fleet.restarts;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;

/**
 * The result of one step of a restart.
 *
 * @param detail for people: what the restart waits for, or why it has ended and what to do
 * @param returned the instances that have come back since the last step
 * @param orders for the member to send, also at the end
 * @param isWaiting whether it runs, but no instance can leave now
 * @param failure null unless it has ended as {@link State#FAILED}
 */
public record RestartStep(State state, String detail, RestartProgress progress, List<RestartProgress.Away> returned,
        List<ExitOrder> orders, boolean isWaiting, @Nullable Failure failure) {

    /**
     * @param start null if the instance has not reported its start as failed
     * @param running the node of the instance if it still runs, so that no supervisor may start it again
     * @param blamesWrite whether it is the evidence that an undo needs
     */
    public record Failure(@Nullable InstanceStart start, @Nullable String running, boolean blamesWrite) {
    }

    public enum State {
        RUNNING,
        /** All instances use the stored values. */
        DONE,
        /** A start has failed, or has left an instance with a fault. */
        FAILED,
        TIMED_OUT,
        /** The caller has not accepted the downtime of a single instance. */
        NEEDS_DOWNTIME,
        /** Instances must be restarted by hand or are not known, or the values or the code have changed meanwhile. */
        INCOMPLETE
    }
}
