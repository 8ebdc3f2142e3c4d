package io.quarkiverse.raftconfig.runtime.usage;

import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyUsage;
import io.quarkiverse.raftconfig.fleet.checks.model.SchemaDescription;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;

/**
 * Describes how the application on this node uses properties: for its own HTTP API, and for other nodes. May block.
 *
 * @param getsChanges false if it was started with {@code startup.values}
 */
public record UsageReporter(Schema schema, PropertyUsageAnalyzer usageAnalyzer, OutdatedValueFinder outdatedValueFinder,
        OverrideResolver overrideResolver, NameRules names, boolean getsChanges) {
    /** Without what depends on the value. */
    public PropertyUsage of(String name) {
        return of(name, List.of(), null);
    }

    /**
     * @param stored the properties after the write
     * @param winner what the application gets for the name then; null after a removal, or if that is not known
     */
    public PropertyUsage ofWrite(String name, Supplier<HypotheticalState> stored, OverrideResolver.@Nullable Winner winner) {
        PropertyUsage usage = of(name, stored, winner);
        return getsChanges || usage.effect() == ChangeEffect.UNUSED ? usage : usage.hiddenByStartupValues(name);
    }

    /** As {@link #ofWrite}, for a property that the application sees in {@code stored}. */
    public PropertyUsage of(String name, Supplier<HypotheticalState> stored, OverrideResolver.@Nullable Winner winner) {
        List<String> keptBy = usageAnalyzer.isOfInactiveProfile(name) ? List.of()
                : List.copyOf(outdatedValueFinder.places(ParsedName.of(name).withoutProfile(), stored));
        List<String> remaining = usageAnalyzer.isOfInactiveProfile(name) ? List.of()
                : overrideResolver.remainingIn(stored, name);
        return of(name, keptBy, winner == null || winner.source() == null || winner.is(name) ? null
                : new PropertyUsage.Shadow(winner.name(), winner.source(), winner.ordinal())).withRemaining(remaining);
    }

    private PropertyUsage of(String name, List<String> keptBy, PropertyUsage.@Nullable Shadow shadow) {
        if (schema.isOnlyMappedMap(name)) {
            return PropertyUsage.UNUSED;
        }
        ChangeEffect effect = usageAnalyzer.effect(name);
        return new PropertyUsage(effect, keptBy, List.copyOf(usageAnalyzer.ignoredBy(name)),
                effect == ChangeEffect.UNUSED || effect == ChangeEffect.UNKNOWN ? usageAnalyzer.nearest(name) : null,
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

    public SchemaDescription describe(DeclaredValueValidator values) {
        Stream<SchemaDescription.Declared> declared = Stream
                .concat(schema.declarations().stream().filter(this::canBeChanged), new NamedSettings(this).all())
                .map(it -> describe(it, usageAnalyzer.effect(it), values));
        Stream<SchemaDescription.Declared> read = new UndeclaredReads(this).all()
                .map(it -> describe(it, effectOfRead(it.name()), values));
        return new SchemaDescription(
                Stream.concat(declared, read).sorted(Comparator.comparing(SchemaDescription.Declared::name)).toList(),
                schema.mappings().stream().map(it -> new SchemaDescription.Mapping(it.prefix(), it.declaredIn())).toList());
    }

    /** Nobody can write a protected name. A live setting may also be below an opened prefix, which then does not count. */
    private boolean canBeChanged(PropertyDeclaration place) {
        return names.canBeStored(place.name()) && !place.has(DeclarationTrait.FIXED)
                && schema.declarationsOf(place.name()).contains(place);
    }

    /** Code that lists names makes no difference to one whose readers are known. */
    private ChangeEffect effectOfRead(String name) {
        ChangeEffect effect = usageAnalyzer.effect(name);
        return effect == ChangeEffect.UNKNOWN ? ChangeEffect.UNUSED : effect;
    }

    private SchemaDescription.Declared describe(PropertyDeclaration place, ChangeEffect effect, DeclaredValueValidator values) {
        return new SchemaDescription.Declared(place.name(), place.type().toString(), values.allowed(place), place.optional(),
                effect, place.declaredBy(), names.isSecret(place.name()), place.has(DeclarationTrait.OTHER_NAME),
                place.constraints(), values.values(place), values.valueType(place));
    }
}
