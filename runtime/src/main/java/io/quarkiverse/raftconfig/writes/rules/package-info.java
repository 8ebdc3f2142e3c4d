/**
 * The code of each {@code WriteRule}. Start reading at {@link RuleChecks}. A rule checks a write, and never changes it.
 */
@NullMarked
package io.quarkiverse.raftconfig.writes.rules;

import org.jspecify.annotations.NullMarked;
