package io.quarkiverse.raftconfig.writes.steps;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteRule;

/**
 * A write with all its changes, and the state for which they were found. No later step changes it.
 *
 * @param dependsOnState false if no stored value matters for it. Then it can't prevent the next start, or break a bean
 * @param unchecked the same write with the comment of its caller, if it has changes that the rules of
 *        {@link WriteRule.Stage#BEFORE_READ} have not seen yet; otherwise null
 */
record ResolvedWrite(Write write, WriteContext context, boolean dependsOnState, @Nullable Write unchecked) {
}
