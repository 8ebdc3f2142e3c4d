package io.quarkiverse.raftconfig.runtime.boot;

import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

import jakarta.validation.Validator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.ConfigValue;

/**
 * What exists once the config source does. {@link SourceStart} creates it.
 *
 * @param canBeProbed as {@link StartReadiness#canBeProbed}
 * @param earlyChecks checks single values even if the configuration could not be built
 */
record SourceParts(Schema schema, ConfigBuilderSettings builderSettings, ConfigReadTracker reads,
        ApplicationStateProvider state, RaftConfigSource source, StartAttempt attempt, Set<String> earlyPlaces,
        SecretLogFilter logFilter, boolean canBeProbed, Function<Validator, DeclaredValueValidator> earlyChecks) {

    UnreadableSecrets unreadableSecrets(EmbeddedNode node, List<String> profiles,
            Function<String, @Nullable ConfigValue> otherSources, Supplier<Iterator<String>> names) {
        return new UnreadableSecrets(node, state.values(), schema, reads, source.getOrdinal(), profiles, otherSources, names);
    }
}
