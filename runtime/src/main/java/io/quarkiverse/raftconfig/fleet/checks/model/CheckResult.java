package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import io.quarkiverse.raftconfig.properties.state.CheckInputs;

/**
 * The response of one build to a {@link CheckRequest} whose values it accepts: how it uses each property.
 *
 * @param isComplete whether it has made all checks that were asked for
 * @param propertyResults by stored name
 * @param inputs of its check of the next start. Only members get them
 * @param logins the written names that belong to a login of its credentials provider
 */
public record CheckResult(boolean isComplete, SortedMap<String, PropertyCheckResult> propertyResults, CheckInputs inputs,
        List<String> logins) {
    /** Of a build that has checked at most the types of the values. */
    public static final CheckResult NONE = new CheckResult(false, Collections.emptySortedMap());

    public CheckResult {
        propertyResults = Collections.unmodifiableSortedMap(new TreeMap<>(propertyResults));
        logins = List.copyOf(logins);
    }

    public CheckResult(boolean isComplete, SortedMap<String, PropertyCheckResult> propertyResults) {
        this(isComplete, propertyResults, CheckInputs.NONE, List.of());
    }

    public CheckResult withLogins(List<String> names) {
        return new CheckResult(isComplete, propertyResults, inputs, names);
    }

    public CheckResult relyingOn(CheckInputs read) {
        return new CheckResult(isComplete, propertyResults, read, logins);
    }

    /** By name, the {@link PropertyCheckResult#replaced} values. */
    public SortedMap<String, ReplacedValue> replaced() {
        SortedMap<String, ReplacedValue> replaced = new TreeMap<>();
        propertyResults.forEach((name, propertyResult) -> replaced.compute(name, (same, none) -> propertyResult.replaced()));
        return replaced;
    }

    /** For a follower, which does not learn what other applications declare. */
    public CheckResult withoutDetails() {
        SortedMap<String, PropertyCheckResult> bare = new TreeMap<>(propertyResults);
        bare.replaceAll((name, propertyResult) -> propertyResult.withoutDetails());
        return new CheckResult(isComplete, bare, inputs, logins);
    }
}
