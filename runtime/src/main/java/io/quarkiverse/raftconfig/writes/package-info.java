/**
 * Group 4 of 5: the way of every write, from what its caller means to the command in the log. A {@link Write} says what is
 * wanted, {@link WritePolicy} has the table of its rules, and {@link Writer} takes it through the steps. Start reading at
 * {@link Writer}. The package {@code client} has the Java API on top.
 * <p>
 * A new rule is a constant of {@link WriteRule}, a line in {@link RuleChecks}, and an entry in {@link WritePolicy}.
 */
@NullMarked
package io.quarkiverse.raftconfig.writes;

import org.jspecify.annotations.NullMarked;
