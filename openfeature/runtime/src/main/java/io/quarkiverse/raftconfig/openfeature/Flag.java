package io.quarkiverse.raftconfig.openfeature;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.ImmutableMetadata;

/**
 * A flag as flagd defines it. Nothing changes it after {@link FlagConverter} has made it.
 *
 * @param variants by name; the values are those of {@link FlagJson#plain}
 * @param defaultVariant null for the default value of the caller
 */
public record Flag(boolean enabled, Map<String, Object> variants, @Nullable String defaultVariant,
        @Nullable Targeting targeting, ImmutableMetadata metadata) {

    /** Chooses the variant for one evaluation. */
    public interface Targeting {
        /** The name of a variant; null for the default one. */
        @Nullable
        String variant(String flagKey, @Nullable String targetingKey, EvaluationContext context);
    }
}
