package io.quarkiverse.raftconfig.cluster.ask.model;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Whether and when one application uses a property.
 *
 * @param keptBy the places that keep the old value until a restart
 * @param ignoredBy the places that never get a stored value
 * @param didYouMean for an unused name, a similar one that the application uses
 * @param shadowedBy what the application gets instead; null if nothing overrides the property
 */
public record Usage(Effect effect, List<String> keptBy, List<String> ignoredBy, @Nullable String didYouMean,
        @Nullable Shadow shadowedBy) {

    public static final Usage UNUSED = of(Effect.UNUSED);

    /** @param name as the config source has it, with its profile */
    public record Shadow(String name, String source, int ordinal) {
    }

    public Usage {
        keptBy = List.copyOf(keptBy);
        ignoredBy = List.copyOf(ignoredBy);
    }

    public static Usage of(Effect effect) {
        return new Usage(effect, List.of(), List.of(), null, null);
    }

    public boolean isUsed() {
        return effect != Effect.UNUSED;
    }
}
