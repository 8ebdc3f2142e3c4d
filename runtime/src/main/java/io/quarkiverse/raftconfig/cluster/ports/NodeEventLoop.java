package io.quarkiverse.raftconfig.cluster.ports;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

import io.quarkiverse.raftconfig.cluster.TimeLimits;

/**
 * The single thread on which a node runs, with its timers and clocks. Nothing on it may block. Tests replace it with a loop in
 * virtual time.
 */
public interface NodeEventLoop {
    /** Runs {@code task} on the loop, after all tasks given before by the same thread. From any thread. */
    void execute(Runnable task);

    /** Runs {@code task} on the loop once {@code delayMillis} have passed; at once if not positive. From any thread. */
    Timer schedule(long delayMillis, Runnable task);

    /** Monotonic milliseconds. From any thread. */
    long nowMillis();

    /** Milliseconds since 1970, which may go backwards. From any thread. */
    long wallClockMillis();

    /** The limits on the clock of this loop. Only a real clock needs others than those of production. */
    default TimeLimits limits() {
        return TimeLimits.PRODUCTION;
    }

    /** The same threads, as a {@link RetryingExecutor}. */
    default Executor retrying(Executor threads) {
        return new RetryingExecutor(threads, task -> schedule(RetryingExecutor.PAUSE_MILLIS, task));
    }

    interface Timer {
        /** The task does not run any more, if it has not begun. */
        void cancel();
    }

    /**
     * Gives a task to the loop or to one of the {@link NodeExecutors}, unless the node has stopped. Other executors also reject
     * tasks for a while, so they need {@link #retrying}.
     */
    static void unlessStopped(Runnable giveTask) {
        try {
            giveTask.run();
        } catch (RejectedExecutionException e) {
            // Nobody needs the result any more.
        }
    }
}
