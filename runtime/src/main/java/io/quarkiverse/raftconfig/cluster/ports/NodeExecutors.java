package io.quarkiverse.raftconfig.cluster.ports;

import java.util.concurrent.Executor;

/**
 * Executors for work that would block the loop. None of them interrupts a task, because that closes a file for good. The first
 * three run their tasks one after the other, in the order given.
 *
 * @param store the only thread that uses the log
 * @param files writes and reads snapshots
 * @param notifier calls the listeners
 * @param workers a few threads for all other work, such as plans and large requests. A task must not wait for another one
 * @param close lets the first three finish their tasks, and end
 */
public record NodeExecutors(Executor store, Executor files, Executor notifier, Executor workers, Runnable close) {
    /** For a node whose notifier also does the work of the workers. */
    public NodeExecutors(Executor store, Executor files, Executor notifier, Runnable close) {
        this(store, files, notifier, notifier, close);
    }
}
