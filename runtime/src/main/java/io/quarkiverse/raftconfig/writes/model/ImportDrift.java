package io.quarkiverse.raftconfig.writes.model;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.checks.model.ReplacedValue;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.PropertyName;

/**
 * What somebody else has done to a property that an import would change. Without an {@link ImportSource}, only overrides count.
 *
 * @param author null if the kind is {@link Kind#UNKNOWN} or {@link Kind#OVERRIDDEN}
 * @param deployment null unless the kind is {@link Kind#OVERRIDDEN}
 */
public record ImportDrift(String name, Kind kind, @Nullable Author author, @Nullable Deployment deployment) {

    public ImportDrift(String name, Kind kind, @Nullable Author author) {
        this(name, kind, author, null);
    }

    public enum Kind {
        WRITTEN,
        REMOVED,
        /** It has a temporary value, or a change that begins later. The import would cancel the plan. */
        PLANNED,
        /** It is new in the file, or it was removed in a revision that the history no longer has. */
        UNKNOWN,
        /** The store lacks it, and an application is deployed with a value that overrides its packaged files. */
        OVERRIDDEN
    }

    /** Where a value is overridden. */
    public record Deployment(String application, String source) {
    }

    /** Empty unless the value that an import of {@code name} replaces in {@code application} is an override. */
    public static Stream<ImportDrift> ofOverride(String name, String application, @Nullable ReplacedValue replaced) {
        return replaced == null || !replaced.isOverride() ? Stream.empty()
                : Stream.of(new ImportDrift(name, Kind.OVERRIDDEN, null, new Deployment(application, replaced.source())));
    }

    /** Those of {@code overrides} whose names {@code changes} have. */
    public static List<ImportDrift> among(List<ImportDrift> overrides, List<Change> changes) {
        Set<String> changed = changes.stream().map(Change::name).collect(Collectors.toSet());
        return overrides.stream().filter(it -> changed.contains(it.name())).toList();
    }

    /** The overrides that the applications have reported for {@code changes}. */
    public static List<ImportDrift> overridesIn(CombinedCheckResults checkResults, List<Change> changes) {
        return changes.stream().map(Change::name).flatMap(name -> checkResults.propertyResults(name).entrySet().stream()
                .flatMap(it -> ofOverride(name, PropertyName.printable(it.getKey().application()), it.getValue().replaced())))
                .distinct().toList();
    }

    /**
     * Who has done it, and why.
     *
     * @param at for a plan, when it is due
     */
    public record Author(long revision, String by, Instant at, @Nullable String comment) {
    }

    public boolean isAbsent() {
        return kind == Kind.REMOVED || kind == Kind.UNKNOWN;
    }
}
