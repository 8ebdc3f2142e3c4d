/**
 * The code of each {@code WriteRule}. Start reading at {@link RuleChecks}.
 */
@NullMarked
package io.quarkiverse.raftconfig.writes.rules;

import org.jspecify.annotations.NullMarked;
