package io.quarkiverse.raftconfig.writes.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.CollectionForms;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.writes.model.ChangedByOthers;
import io.quarkiverse.raftconfig.writes.model.ImportDrift;
import io.quarkiverse.raftconfig.writes.model.ImportSafeguards;
import io.quarkiverse.raftconfig.writes.model.ImportSource;
import io.quarkiverse.raftconfig.writes.model.Namespace;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;

/**
 * {@link WriteRule#DRIFT}: finds what others have changed among the properties that an import would change. A property shows by
 * its mark who has written it. Only the history shows a removal. When the history has dropped it, the count of the last
 * import still shows that a property is missing.
 */
public final class DriftSearch {
    private final ImportSourceMarks marks;
    /**
     * The properties after the last import, or the oldest in the history if these are later. The current ones before the first.
     */
    private final ConfigTable base;
    /** How many properties of the last import {@link #base} lacks. */
    private final long lost;
    private final Map<String, PlannedChange> plans = new HashMap<>();
    private final Map<String, Revision> lastRemovals = new HashMap<>();
    /** The names that other sources have written since {@link #base}, with the value that they had there. */
    private final Set<String> takenOver = new HashSet<>();

    public DriftSearch(ImportSourceMarks marks) {
        this.marks = marks;
        ClientVisibleState state = marks.state;
        ImportSourceMarks.LastImport last = marks.last;
        this.base = state.permanentAt(last == null ? state.revision() : Math.max(last.revision(), state.oldestRevision() - 1));
        this.lost = last == null ? 0 : last.count() - marks.markedIn(base).count();
        state.plans().forEach(it -> plans.put(it.name(), it));
        findLastRemovals();
        marks.history().takeWhile(made -> made.revision() > base.revision())
                .filter(made -> marks.source.isMarkOfOther(state.operationOf(made)))
                .flatMap(made -> made.changes().stream()).forEach(change -> {
                    Property after = change.after();
                    if (after != null && hasValue(base.properties().get(change.name()), after.value())) {
                        takenOver.add(change.name());
                    }
                });
    }

    /**
     * The end of a temporary value only returns to what was before, so it removes nothing that an import has seen. The
     * exception
     * is a property of {@link #base} that a rollback has made temporary.
     */
    private void findLastRemovals() {
        Map<String, Revision> ends = new HashMap<>();
        marks.history().forEach(made -> {
            List<String> names = made.changes().stream().filter(it -> it.after() == null).map(PropertyChange::name).toList();
            boolean isEnd = !names.isEmpty() && marks.state.causeOf(made.revision()).kind() == Cause.Kind.PLAN_END;
            names.forEach(name -> (isEnd ? ends : lastRemovals).putIfAbsent(name, made));
        });
        ends.keySet().retainAll(base.properties().keySet());
        ends.forEach((name, end) -> lastRemovals.merge(name, end,
                (removal, same) -> removal.revision() > base.revision() ? removal : end));
    }

    static void check(Write write, WriteContext context) {
        ImportSafeguards safeguards = write.importSafeguards();
        ImportSource source = safeguards.source();
        if (source != null) {
            reject(new DriftSearch(new ImportSourceMarks(source, context.visible(), context.encryption().names()))
                    .overwrittenBy(write.transaction().changes(), safeguards.overrides()));
        } else if (safeguards.protectsOverrides()) {
            reject(ImportDrift.among(safeguards.overrides(), write.transaction().changes()));
        }
    }

    /** {@link WriteRule#OVERRIDES}. */
    static void checkOverrides(Write write, CombinedCheckResults checkResults) {
        if (write.importSafeguards().protectsOverrides()) {
            reject(ImportDrift.overridesIn(checkResults, write.transaction().changes()));
        }
    }

    private static void reject(List<ImportDrift> drift) {
        if (!drift.isEmpty()) {
            throw new ChangedByOthers(drift);
        }
    }

    /**
     * Sorted by name.
     *
     * @param overrides in the deployments of applications. Those of names that {@code changes} lacks are ignored
     */
    public List<ImportDrift> overwrittenBy(List<Change> changes, List<ImportDrift> overrides) {
        List<ImportDrift> found = new ArrayList<>();
        List<String> absent = new ArrayList<>();
        for (Change change : changes) {
            String name = change.name();
            Property present = marks.now.properties().get(name);
            PlannedChange plan = plans.get(name);
            if (!RecordKind.isProperty(name) || hasValue(present, change.value())) {
                continue;
            }
            if (plan != null && !marks.source.hasMarked(marks.state.operationOf(plan))) {
                found.add(new ImportDrift(name, ImportDrift.Kind.PLANNED,
                        new ImportDrift.Author(plan.revision(), plan.by(), plan.at(), plan.comment())));
            } else if (present == null) {
                absent.add(name);
                hiddenBy(change).ifPresent(shared -> found.add(writtenBy(name, shared)));
            } else if (!isOfSource(present) && !isInFile(present.revision())) {
                found.add(writtenBy(name, present));
            }
        }
        Set<String> written = found.stream().map(ImportDrift::name).collect(Collectors.toSet());
        removed(absent).stream().filter(it -> !written.contains(it.name())).forEach(found::add);
        found.addAll(ImportDrift.among(overrides, changes));
        found.sort(Comparator.comparing(ImportDrift::name));
        return found;
    }

    private static ImportDrift writtenBy(String name, Property property) {
        return new ImportDrift(name, ImportDrift.Kind.WRITTEN,
                new ImportDrift.Author(property.revision(), property.modifiedBy(), property.modifiedAt(), property.comment()));
    }

    /**
     * The shared value of somebody else that an embedding application uses until it gets a new own property. For that
     * application, the own property would overwrite it.
     */
    private Optional<Property> hiddenBy(Change change) {
        ParsedName name = ParsedName.of(change.name());
        if (change.value() == null || !change.name().equals(marks.names.embedding().own(name.withoutProfile()))) {
            return Optional.empty();
        }
        Namespace namespace = new Namespace(marks.names, CollectionForms.LISTS, marks.state);
        String plain = name.withoutProfile();
        return Stream.of(plain, ParsedName.of(plain).root(), plain + "[0]").flatMap(it -> marks.state.get(it).stream())
                .findFirst().filter(shared -> !namespace.isHidden(shared.name()) && !hasValue(shared, change.value())
                        && !marks.source.hasMarked(marks.state.operationOf(shared))
                        && !(marks.source.covers(shared.name()) && isInFile(shared.revision())));
    }

    /**
     * Whether the source has written this value. That is also true if somebody has changed the property and then restored the
     * value, but not if another source has imported it since.
     */
    private boolean isOfSource(Property present) {
        Property imported = base.properties().get(present.name());
        return marks.isMarked(present)
                || (marks.isMarked(imported) && hasValue(imported, present.value()) && !takenOver.contains(present.name()));
    }

    /** The values of secrets are never compared. */
    private boolean hasValue(@Nullable Property property, @Nullable String value) {
        return property != null && !SecretClassifier.isStoredSecret(property, marks.names)
                && Objects.equals(property.value(), value);
    }

    /** @param absent names that the file has, and the store does not */
    private List<ImportDrift> removed(List<String> absent) {
        List<ImportDrift> found = new ArrayList<>();
        long unexplained = lost;
        // Earlier removals count at the first import, and if the last one has kept some. In all other cases it has accepted them.
        boolean hasEarlierRemovals = marks.last == null || lost > 0;
        for (String name : absent) {
            String removedName = removedAs(name);
            Revision removal = lastRemovals.get(removedName);
            boolean isSinceBase = base.get(removedName).isPresent();
            if (removal != null && !marks.source.hasMarked(marks.state.operationOf(removal))
                    && (isSinceBase || hasEarlierRemovals)) {
                if (!isMeant(removal)) {
                    found.add(new ImportDrift(name, ImportDrift.Kind.REMOVED,
                            new ImportDrift.Author(removal.revision(), removal.by(), removal.at(), removal.comment())));
                }
                unexplained -= isSinceBase ? 0 : 1;
            }
        }
        if (unexplained > 0 && !marks.state.reaches(0)) {
            absent.stream().filter(it -> !lastRemovals.containsKey(it))
                    .forEach(it -> found.add(new ImportDrift(it, ImportDrift.Kind.UNKNOWN, null)));
        }
        return found;
    }

    /** In an embedded store, a name may have meant an own property until that was removed. */
    private String removedAs(String name) {
        String own = marks.source.ownPrefix() == null ? null : marks.names.embedding().own(name);
        return own != null && !lastRemovals.containsKey(name) && lastRemovals.containsKey(own) ? own : name;
    }

    /** An export of a revision that the store lacks is from before a restore, so its numbers mean other changes. */
    private boolean isInFile(long revision) {
        return revision <= marks.source.exportedAt() && marks.source.exportedAt() <= marks.state.revision();
    }

    /**
     * Whether the file may add a removed property again. It may if it was exported after the removal. An import that only adds
     * also may after an undo or a rollback. Others may not, because a pipeline would repeat what people have taken back.
     */
    private boolean isMeant(Revision removal) {
        Cause.Kind kind = marks.state.operationOf(removal).kind();
        return isInFile(removal.revision())
                || (marks.source.onlyAdds() && (kind == Cause.Kind.UNDO || kind == Cause.Kind.ROLLBACK));
    }
}
