package io.quarkiverse.raftconfig.runtime.checks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.HypotheticalConfig;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDependents;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;

/**
 * Finds the stored values that the application gets, although it would have rejected their writes. They were stored unchecked,
 * or before this build ran. Nothing else may notice such a value, because a field takes a number that breaks its constraint.
 * Thread-safe.
 */
public final class InvalidValueFinder {
    private final String node;
    private final UsageReporter usage;
    private final PropertyDependents dependents;
    private final HypotheticalConfig config;
    private @Nullable Supplier<LocalValueChecks> checks;
    /** So that each value is converted and logged once. */
    private Map<Use, Verdict> checked = Map.of();

    /**
     * @param declared the name under which the application gets the stored value: its own, or one with an expression
     * @param value that it gets there
     */
    private record Use(Property stored, String declared, String value) {
    }

    /** @param problem null unless the value is invalid */
    private record Verdict(@Nullable RejectedValues problem, boolean isKnown, boolean preventsStart) {
    }

    /** @param node its name, for the log */
    public InvalidValueFinder(String node, UsageReporter usage, PropertyDependents dependents, HypotheticalConfig config) {
        this.node = node;
        this.usage = usage;
        this.dependents = dependents;
        this.config = config;
    }

    /** Until this is called, nothing is found. */
    public synchronized void useChecks(Supplier<LocalValueChecks> checks) {
        this.checks = checks;
    }

    /** One for each invalid value, without that value. May block. */
    public List<RejectedValues> find() {
        return List.copyOf(findIn(usage.outdatedValueFinder().after(List.of()), _ -> true).values());
    }

    /** The stored names with whose values an instance must not begin to serve. May block. */
    public List<String> preventingStart(HypotheticalState stored) {
        return List.copyOf(findIn(stored, Verdict::preventsStart).keySet());
    }

    private synchronized SortedMap<String, RejectedValues> findIn(HypotheticalState stored, Predicate<Verdict> counts) {
        SortedMap<String, RejectedValues> invalid = new TreeMap<>();
        Supplier<LocalValueChecks> present = checks;
        if (present == null) {
            return invalid;
        }
        Map<Use, Verdict> now = new HashMap<>();
        Stream.concat(directUses(stored), usesInExpressions(stored)).forEach(use -> {
            Verdict before = checked.get(use);
            Verdict verdict = before != null ? before : verdictOn(use, present.get());
            now.put(use, verdict);
            if (verdict.problem != null && counts.test(verdict)) {
                invalid.putIfAbsent(use.stored.name(), verdict.problem);
            }
        });
        checked = now;
        return invalid;
    }

    /** Warnings about the checks that could not be made, as of the last {@link #find}. May block. */
    public synchronized List<String> skippedChecks() {
        List<String> warnings = new ArrayList<>();
        checked.forEach((use, verdict) -> {
            if (!verdict.isKnown) {
                warnings.add(RaftConfigLog.LOG.storedValueNotChecked(PropertyName.printable(use.stored.name())));
            }
        });
        dependents.skippedValidators().forEach(it -> warnings.add(RaftConfigLog.LOG.writesPartlyChecked(it)));
        return warnings;
    }

    private Stream<Use> directUses(HypotheticalState stored) {
        return used(stored, stored.names().filter(name -> !usage.schema().declarationsOf(name).isEmpty()))
                .map(it -> new Use(it, it.name(), it.value()));
    }

    private Stream<Use> usesInExpressions(HypotheticalState stored) {
        return stored.names().findAny().isEmpty() ? Stream.empty()
                : usage.schema().declarations().stream()
                        .filter(InvalidValueFinder::isUncheckedByStart)
                        .map(PropertyDeclaration::name).filter(name -> Schema.withoutWildcards(name).equals(name)).distinct()
                        .filter(name -> isExpression(stored, name)).flatMap(name -> usesIn(name, stored));
    }

    /** The start validates mappings, and converts the other values unless they are read at each use. */
    private static boolean isUncheckedByStart(PropertyDeclaration place) {
        return !place.mapped() && (!place.constraints().isEmpty() || (place.has(DeclarationTrait.INJECTED) && place.live()));
    }

    private boolean isExpression(HypotheticalState stored, String name) {
        OverrideResolver.Value deployed = config.showing(stored, () -> usage.overrideResolver().value(name));
        return deployed != null && !deployed.winner().isReplicated() && String.valueOf(deployed.text()).contains("${");
    }

    private Stream<Use> usesIn(String declared, HypotheticalState stored) {
        String value = config.textIn(stored, declared);
        // Finding the inputs is slow, and most expressions refer only to the environment.
        if (value == null || value.equals(config.textIn(HypotheticalState.EMPTY, declared))) {
            return Stream.empty();
        }
        dependents.refresh();
        var inputs = dependents.inputs(declared).referenced();
        return used(stored, stored.names().filter(name -> inputs.contains(ParsedName.of(name).withoutProfile())))
                .map(it -> new Use(it, declared, value));
    }

    /** Those that nothing overrides. */
    private Stream<Property> used(HypotheticalState stored, Stream<String> names) {
        return names.filter(name -> !usage.usageAnalyzer().isOfInactiveProfile(name) && !usage.names().isProtected(name))
                .flatMap(name -> Stream.ofNullable(stored.find(name)))
                .filter(property -> usage.overrideResolver()
                        .winnerIn(stored, property, ParsedName.of(property.name()).withoutProfile()).is(property.name()));
    }

    private Verdict verdictOn(Use use, LocalValueChecks checks) {
        List<CodedReason> problems = checks.problemsWhereDeclared(use.declared, use.value);
        if (problems.isEmpty()) {
            return new Verdict(null, checks.values().uncheckedConstraints(use.declared, use.value).isEmpty(), false);
        }
        String name = PropertyName.printable(use.stored.name());
        CodedReason first = problems.getFirst();
        String problem = use.declared.equals(use.stored.name()) ? first.message()
                : "is part of " + PropertyName.printable(use.declared) + ", and that " + first.message();
        RaftConfigLog.LOG.storedValueInvalid(node, name, use.stored.revision(), problem);
        String place = first.arguments().getOrDefault("declaredBy",
                usage.schema().declarationsOf(use.declared).getFirst().declaredBy());
        return new Verdict(new RejectedValues(place, "the stored value of " + name + " is invalid: it " + problem,
                List.of(ParsedName.of(use.stored.name()).withoutProfile())), true, preventsStart(use, checks));
    }

    /** Not if the places never get the value, or can't decide whether it is wrong. */
    private boolean preventsStart(Use use, LocalValueChecks checks) {
        Set<String> early = usage.usageAnalyzer().ignoredBy(use.declared);
        return checks.values().isKnownToBeInvalid(use.declared, use.value,
                place -> place.isNeededToServe() && !early.contains(place.declaredBy()));
    }
}
