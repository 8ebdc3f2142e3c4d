package io.quarkiverse.raftconfig.runtime.uses;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.Description;
import io.quarkiverse.raftconfig.cluster.ask.model.Effect;
import io.quarkiverse.raftconfig.cluster.ask.model.Usage;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValues;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.Trait;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;

/** Describes how the application on this node uses properties: for its own HTTP API, and for other nodes. May block. */
public record UsageReporter(Schema schema, PropertyUsageAnalyzer usageAnalyzer, StaleValueFinder staleValueFinder,
        OverrideResolver overrideResolver, NameRules names) {
    /** Without what depends on the value. */
    public Usage of(String name) {
        return of(name, List.of(), null);
    }

    /**
     * @param stored the properties after the write
     * @param winner what the application gets for the name then; null after a removal, or if that is not known
     */
    public Usage of(String name, Supplier<HypotheticalState> stored, OverrideResolver.@Nullable Winner winner) {
        List<String> keptBy = usageAnalyzer.isOfInactiveProfile(name) ? List.of()
                : List.copyOf(staleValueFinder.places(ParsedName.of(name).withoutProfile(), stored));
        List<String> remaining = usageAnalyzer.isOfInactiveProfile(name) ? List.of()
                : overrideResolver.remainingIn(stored, name);
        return of(name, keptBy, winner == null || winner.source() == null || winner.is(name) ? null
                : new Usage.Shadow(winner.name(), winner.source(), winner.ordinal())).withRemaining(remaining);
    }

    private Usage of(String name, List<String> keptBy, Usage.@Nullable Shadow shadow) {
        Effect effect = usageAnalyzer.effect(name);
        return new Usage(effect, keptBy, List.copyOf(usageAnalyzer.ignoredBy(name)),
                effect == Effect.UNUSED ? usageAnalyzer.nearest(name) : null,
                shadow);
    }

    /**
     * For a flag that the application gets under no other stored or deployed name, a similar one that it has; otherwise null.
     * Only of use if the write creates {@code name}.
     */
    public @Nullable String similarFlag(String name, HypotheticalState stored) {
        if (!schema.isFlag(name) || usageAnalyzer.isOfInactiveProfile(name)) {
            return null;
        }
        Stream<String> replicated = stored.names()
                .filter(it -> FeatureFlags.isName(it) && !it.equals(name) && !usageAnalyzer.isOfInactiveProfile(it));
        Stream<String> deployed = overrideResolver.names()
                .filter(it -> it.startsWith(FeatureFlags.PREFIX) && overrideResolver.deployedValue(it) != null);
        return FeatureFlags.nearest(name, Stream.concat(replicated, deployed));
    }

    public Description describe(DeclaredValues values) {
        // Nobody can write a protected name, so its value comes from elsewhere.
        return new Description(
                schema.declarations().stream().filter(it -> names.canBeStored(it.name()) && !it.has(Trait.FIXED))
                        .map(it -> new Description.Declared(it.name(), it.type().toString(), values.allowed(it), it.optional(),
                                usageAnalyzer.effect(it), it.declaredBy(), names.isSecret(it.name()), it.has(Trait.OTHER_NAME),
                                it.constraints(), values.values(it), values.valueType(it)))
                        .toList(),
                schema.mappings().stream().map(it -> new Description.Mapping(it.prefix(), it.declaredIn())).toList());
    }
}
