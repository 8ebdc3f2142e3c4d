package io.quarkiverse.raftconfig.runtime.checks;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;

/**
 * Finds the stored values that the application gets, although it would have rejected their writes. They were stored unchecked,
 * or before this build ran. Nothing else may notice such a value, because a field takes a number that breaks its constraint.
 * Thread-safe.
 */
public final class InvalidValueFinder {
    private final String node;
    private final UsageReporter usage;
    private @Nullable Supplier<LocalValueChecks> checks;
    /** By stored name, so that each value is converted and logged once. */
    private Map<String, Checked> checked = Map.of();

    /** @param problem null if the value is valid */
    private record Checked(Property property, @Nullable RejectedValues problem) {
    }

    /** @param node its name, for the log */
    public InvalidValueFinder(String node, UsageReporter usage) {
        this.node = node;
        this.usage = usage;
    }

    /** Until this is called, nothing is found. */
    public synchronized void useChecks(Supplier<LocalValueChecks> checks) {
        this.checks = checks;
    }

    /** One for each invalid value, without that value. May block. */
    public synchronized List<RejectedValues> find() {
        Supplier<LocalValueChecks> present = checks;
        if (present == null) {
            return List.of();
        }
        HypotheticalState stored = usage.outdatedValueFinder().after(List.of());
        Map<String, Checked> now = new TreeMap<>();
        stored.names().filter(this::isDeclared).flatMap(name -> Stream.ofNullable(stored.find(name)))
                .filter(property -> usage.overrideResolver()
                        .winnerIn(stored, property, ParsedName.of(property.name()).withoutProfile()).is(property.name()))
                .forEach(property -> {
                    Checked before = checked.get(property.name());
                    now.put(property.name(), before != null && before.property.equals(property) ? before
                            : new Checked(property, problemOf(property, present.get())));
                });
        checked = now;
        return now.values().stream().flatMap(it -> Stream.ofNullable(it.problem)).toList();
    }

    private boolean isDeclared(String name) {
        return !usage.usageAnalyzer().isOfInactiveProfile(name) && !usage.schema().declarationsOf(name).isEmpty()
                && !usage.names().isProtected(name);
    }

    private @Nullable RejectedValues problemOf(Property property, LocalValueChecks checks) {
        List<CodedReason> problems = checks.problemsWhereDeclared(property.name(), property.value());
        if (problems.isEmpty()) {
            return null;
        }
        String name = PropertyName.printable(property.name());
        CodedReason first = problems.get(0);
        RaftConfigLog.LOG.storedValueInvalid(node, name, property.revision(), first.message());
        String place = first.arguments().getOrDefault("declaredBy",
                usage.schema().declarationsOf(property.name()).get(0).declaredBy());
        return new RejectedValues(place, "the stored value of " + name + " is invalid: it " + first.message(),
                List.of(ParsedName.of(property.name()).withoutProfile()));
    }
}
