package io.quarkiverse.raftconfig.cluster.ports;

import java.util.concurrent.Executor;

/**
 * Executors for work that would block the loop. Each runs its tasks one after the other, in the order given, and never
 * interrupts one: an interrupt closes a file for good.
 *
 * @param store the only one that writes the log
 * @param files writes snapshot files, which may take long
 * @param notifier calls listeners, which may take even longer
 * @param close lets them accept no more tasks; those given before are still done. Does not wait for them
 */
public record NodeExecutors(Executor store, Executor files, Executor notifier, Runnable close) {
}
