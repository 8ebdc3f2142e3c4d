/**
 * One class for each operation, with its changes, its command, its result, and its way to recognize a retry.
 * {@link CancelPlanWrite} is a short one.
 */
@NullMarked
package io.quarkiverse.raftconfig.writes.kinds;

import org.jspecify.annotations.NullMarked;
