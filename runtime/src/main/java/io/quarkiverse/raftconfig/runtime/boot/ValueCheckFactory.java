package io.quarkiverse.raftconfig.runtime.boot;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.validation.Validator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.StandaloneValues;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.runtime.checks.CheckRequestEvaluator;
import io.quarkiverse.raftconfig.runtime.checks.LocalValueChecks;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.FixedSettings;
import io.quarkiverse.raftconfig.runtime.schema.HypotheticalConfig;
import io.quarkiverse.raftconfig.runtime.schema.NextStartSimulator;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDependents;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.StandalonePlanner;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.writes.rules.Rehearser;
import io.quarkus.arc.Arc;
import io.smallrye.config.SmallRyeConfig;

/**
 * Creates the checks of new values on demand, because the application's validator is slow to create.
 *
 * @param profiles whose stored properties the application reads; the first one wins
 */
public record ValueCheckFactory(Fleet fleet, ValidatedSettings settings, SmallRyeConfig config,
        ConfigBuilderSettings builderSettings, ClassLoader classes, List<String> profiles, UsageReporter usage,
        PropertyDependents dependents, HypotheticalConfig hypothetical) {

    public LocalValueChecks create(Validator validator, Rehearser.Both rehearsers) {
        Schema schema = usage.schema();
        DeclaredValueValidator values = new DeclaredValueValidator(schema, config, builderSettings, validator, classes);
        boolean storesSettingsOfFollowers = settings.mapping().followers().settings();
        // These settings show that several applications share the store, even while the others are down.
        boolean isShared = settings.application().isPresent() || storesSettingsOfFollowers;
        return new LocalValueChecks(schema, new FixedSettings(classes), usage.usageAnalyzer(), values,
                new NextStartSimulator(schema, dependents, hypothetical, values, new MappingValidator(() -> validator)),
                usage.outdatedValueFinder().waiting(),
                profile -> isShared || fleet.knownApplications().isProfileOfAnother(profile), storesSettingsOfFollowers,
                rehearsers);
    }

    CheckRequestEvaluator evaluatorOf(CheckRequest checkRequest, LocalValueChecks checks) {
        List<String> live = config.getConfigMapping(RaftConfigBuildTimeConfig.class).live().orElse(Set.of())
                .stream().sorted().map(it -> it.name().toLowerCase(Locale.ROOT).replace('_', '-')).toList();
        return new CheckRequestEvaluator(checkRequest, checks, usage, profiles, settings.application().isPresent(),
                settings.mapping().console().otherValues(), live);
    }

    /**
     * Null unless {@code state} has the values of the request's revision, because the member writes the file with those.
     *
     * @param state that the application sees
     */
    @Nullable
    StandaloneValues standalone(CheckRequest request, RaftConfigSource source, DecryptedState state) {
        boolean hasLaterValue = state.seen().properties().values().stream()
                .anyMatch(it -> it.revision() > request.revision() && ParsedName.of(it.name()).isReadWith(profiles));
        if (state.revision() < request.revision() || hasLaterValue) {
            return null;
        }
        return new StandalonePlanner(usage.schema(), config, source, hypothetical, ArcBeans::extensionValidators).plan(
                state.seen().hypothetical(),
                name -> request.secrets().contains(name) || usage.schema().isSecret(name));
    }

    /** The first check creates the validator and loads many classes, which can take longer than a member waits. */
    void warmUp(Supplier<DecryptedState> state) {
        List<Change> removals = Stream
                .<Predicate<PropertyDeclaration>> of(it -> it.mapped() && !it.has(DeclarationTrait.TUNABLE),
                        it -> it.has(DeclarationTrait.SETTING))
                .flatMap(kind -> usage.schema().declarations().stream().filter(kind).limit(1))
                .map(it -> new Change(Schema.withoutWildcards(it.name()), null, Expectation.none())).toList();
        try {
            CheckRequestEvaluator evaluator = evaluatorOf(CheckRequest.of(CheckRequest.Topic.NEXT_START, 0, removals),
                    Arc.container().instance(LocalValueChecks.class).get());
            evaluator.resultsAfterWrite(fleet.node().state());
            evaluator.problemsOfNextStart(state.get(), List.of());
        } catch (RuntimeException e) {
            // An application in command mode may have ended already.
            RaftConfigLog.LOG.debugf("The checks were not warmed up: %s", e.getClass().getName());
        }
    }
}
