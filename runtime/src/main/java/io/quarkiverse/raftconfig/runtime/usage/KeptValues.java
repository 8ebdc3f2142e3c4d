package io.quarkiverse.raftconfig.runtime.usage;

import java.util.function.Predicate;

import io.quarkiverse.raftconfig.properties.state.HypotheticalState;

/**
 * Records that some code has read live values, and may keep them until a restart. An example is a producer that has called a
 * live mapping.
 *
 * @param place that code, for people
 * @param names true for the names that it has seen, without profiles
 * @param seen the state whose values it has seen
 * @param stored {@code seen} without the values of a trial
 * @param isOfStart whether it was made during the start. Only then does every instance have it
 */
public record KeptValues(String place, Predicate<String> names, HypotheticalState seen, HypotheticalState stored,
        boolean isOfStart) {
}
