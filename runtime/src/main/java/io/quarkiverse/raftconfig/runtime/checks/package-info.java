/**
 * How the application on this node answers other nodes. Start reading at {@link LocalApplication#evaluate}. The side that asks
 * is {@code fleet.checks}, which also shows the way of a request.
 * <ul>
 * <li>{@link LocalApplication} takes a check request through its steps, within the timeout;
 * <li>{@link CheckRequestEvaluator} has the code of each step;
 * <li>{@link LocalValueChecks} says which values the application can use, also for the writes of this node;
 * <li>{@link TrialHealthMonitor} checks its health during a trial.
 * </ul>
 * Members and followers answer with the same code. No answer has a stored value.
 */
@NullMarked
package io.quarkiverse.raftconfig.runtime.checks;

import org.jspecify.annotations.NullMarked;
