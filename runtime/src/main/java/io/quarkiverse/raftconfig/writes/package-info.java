/**
 * Group 4 of 5: the way of every write, from what its caller means to the command in the log. A {@link Write} says what is
 * wanted, and {@link Writer} takes it through the steps. Start reading at the constructor of {@link Writer}, which lists them.
 * The package {@code client} has the Java API on top.
 * <p>
 * A new kind of write is a subclass of {@link WriteKind}, such as {@link CancelPlanWrite}. A new rule is a constant of
 * {@link WriteRule}, and an entry in the {@link WritePolicy} of each kind that it concerns.
 * <p>
 * A token is stored in the table of properties, but it is not about a property, so none of these rules applies to it. It is
 * checked by {@link TokenRules} and written by {@link TokenWriter}.
 */
@NullMarked
package io.quarkiverse.raftconfig.writes;

import org.jspecify.annotations.NullMarked;
