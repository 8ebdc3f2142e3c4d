package io.quarkiverse.raftconfig.runtime.boot;

import java.util.function.IntSupplier;

/**
 * Counts the stored values that the application does not use, for its metrics. The counts may block.
 *
 * @param stale the live places that can't use the new values
 * @param invalid the values that break a type or a constraint
 * @param restartPending the values that wait for a restart
 */
public record ValueCounts(IntSupplier stale, IntSupplier invalid, IntSupplier restartPending) {
}
