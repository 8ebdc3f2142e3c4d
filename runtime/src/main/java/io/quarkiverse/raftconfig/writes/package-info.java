/**
 * Group 4 of 5: the way of every write, from what its caller means to the command in the log. A {@link Write} says what is
 * wanted, and {@link Writer} takes it through the steps. Start reading at the constructor of {@link Writer}, which lists them.
 * The package {@code client} has the Java API on top.
 * <p>
 * A new kind of write is a subclass of {@link WriteKind}, such as {@link CancelPlanWrite}. A new rule is a constant of
 * {@link WriteRule}, and an entry in the {@link WritePolicy} of each kind that it concerns.
 * <p>
 * Tokens are not properties, so they have a way of their own: {@link TokenRules} and {@link TokenWriter}.
 */
@NullMarked
package io.quarkiverse.raftconfig.writes;

import org.jspecify.annotations.NullMarked;
