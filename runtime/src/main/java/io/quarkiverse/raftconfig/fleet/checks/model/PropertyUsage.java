package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Whether and when one application uses a property.
 *
 * @param keptBy the places that keep the old value until a restart
 * @param ignoredBy the places that never get a stored value
 * @param didYouMean for an unused name or a new flag, a similar one that the application uses
 * @param shadowedBy what the application gets instead; null if nothing overrides the property
 * @param remaining the elements of its list or map that the application still gets from a lower source
 */
public record PropertyUsage(ChangeEffect effect, List<String> keptBy, List<String> ignoredBy, @Nullable String didYouMean,
        @Nullable Shadow shadowedBy, List<String> remaining) {

    public static final PropertyUsage UNUSED = of(ChangeEffect.UNUSED);

    /** @param name as the config source has it, with its profile */
    public record Shadow(String name, String source, int ordinal) {
        private static final String STARTUP_VALUES = "quarkus.raft-config.startup.values";

        /** Whether the instance was started with fixed values. Without them, it would get the property. */
        public boolean isOfStartupValues() {
            return source.equals(STARTUP_VALUES);
        }
    }

    public PropertyUsage {
        keptBy = List.copyOf(keptBy);
        ignoredBy = List.copyOf(ignoredBy);
        remaining = List.copyOf(remaining);
    }

    /** Without remaining elements. */
    public PropertyUsage(ChangeEffect effect, List<String> keptBy, List<String> ignoredBy, @Nullable String didYouMean,
            @Nullable Shadow shadowedBy) {
        this(effect, keptBy, ignoredBy, didYouMean, shadowedBy, List.of());
    }

    public static PropertyUsage of(ChangeEffect effect) {
        return new PropertyUsage(effect, List.of(), List.of(), null, null);
    }

    /** Whether the application is known to use the property. */
    public boolean isUsed() {
        return effect == ChangeEffect.LIVE || effect == ChangeEffect.RESTART;
    }

    public PropertyUsage with(ChangeEffect other) {
        return new PropertyUsage(other, keptBy, ignoredBy, didYouMean, shadowedBy, remaining);
    }

    public PropertyUsage suggesting(@Nullable String name) {
        return new PropertyUsage(effect, keptBy, ignoredBy, name, shadowedBy, remaining);
    }

    public PropertyUsage withRemaining(List<String> elements) {
        return new PropertyUsage(effect, keptBy, ignoredBy, didYouMean, shadowedBy, elements);
    }

    /** The usage by an instance that does not get the value of {@code name}, because it has {@code startup.values}. */
    public PropertyUsage hiddenByStartupValues(String name) {
        return new PropertyUsage(effect == ChangeEffect.LIVE ? ChangeEffect.RESTART : effect, keptBy, ignoredBy, didYouMean,
                shadowedBy != null ? shadowedBy : new Shadow(name, Shadow.STARTUP_VALUES, Integer.MAX_VALUE), remaining);
    }

    /** @param place in which the name waits for a held one of its write; null if it does not wait */
    public PropertyUsage waitingIn(@Nullable String place) {
        return place == null ? this : heldBy(List.of(place));
    }

    /** The usage by the whole build, if {@code places} hold the name on other instances. Then a restart wins. */
    public PropertyUsage heldBy(List<String> places) {
        return effect != ChangeEffect.LIVE || places.isEmpty() ? this
                : new PropertyUsage(ChangeEffect.RESTART,
                        Stream.concat(keptBy.stream(), places.stream()).distinct().sorted().toList(),
                        ignoredBy, didYouMean, shadowedBy, remaining);
    }
}
