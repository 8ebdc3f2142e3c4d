package io.quarkiverse.raftconfig.writes.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.writes.model.ImportDrift;
import io.quarkiverse.raftconfig.writes.model.ImportSource;

/** Finds the marks of an {@link ImportSource} in one state, and decides which ones its next import leaves. */
public final class ImportSourceMarks {
    final ImportSource source;
    final ClientVisibleState state;
    final NameRules names;
    /** Without temporary values, as an import sees it. */
    final ConfigTable now;
    /** The newest import that the history or a property shows; null if there is none. */
    final @Nullable LastImport last;

    /** @param count as in {@link ImportSource#cause} */
    record LastImport(long revision, long count) {

        LastImport(long revision, Cause operation) {
            this(revision, operation.number(Cause.Detail.COUNT));
        }
    }

    /**
     * What an import adds to its changes.
     *
     * @param confirmed are written again with the same value, to get the mark
     */
    public record Marked(Cause cause, String comment, List<Change> confirmed) {
    }

    public ImportSourceMarks(ImportSource source, ClientVisibleState state, NameRules names) {
        this.source = source;
        this.state = state.narrowedTo(source.commonPrefix());
        this.names = names;
        this.now = state.permanentAt(state.revision());
        Stream<LastImport> inHistory = history().filter(it -> source.hasMarked(state.operationOf(it)))
                .filter(it -> it.changes().stream().anyMatch(change -> source.covers(change.name()))).limit(1)
                .map(it -> new LastImport(it.revision(), state.operationOf(it)));
        this.last = Stream
                .concat(inHistory, markedIn(now).map(it -> new LastImport(it.revision(), state.operationOf(it))))
                .max(Comparator.comparingLong(LastImport::revision)).orElse(null);
    }

    /** The newest first. Leaves out later revisions, which the history of an earlier state also has. */
    Stream<Revision> history() {
        return state.newestFirst().filter(it -> it.revision() <= state.revision());
    }

    Stream<Property> markedIn(ConfigTable table) {
        return table.below(source.commonPrefix()).properties().values().stream().filter(this::isMarked);
    }

    boolean isMarked(@Nullable Property property) {
        return property != null && source.covers(property.name()) && source.hasMarked(state.operationOf(property));
    }

    /**
     * Gives the mark to each property that has the value of the file, but was written by somebody else. Otherwise the next new
     * value in the file would look like a conflict with that person.
     *
     * @param changes that the import makes
     * @param same the values of the file that the store has already, and that the caller may write. None is secret
     * @param kept what the import does not overwrite
     */
    public Marked mark(List<Change> changes, List<Change> same, List<ImportDrift> kept, @Nullable String why) {
        // A write would cancel the plan.
        Set<String> planned = state.plans().stream().map(PlannedChange::name).collect(Collectors.toSet());
        List<Change> possible = same.stream().filter(it -> !planned.contains(it.name())).toList();
        List<Change> confirmed = new ArrayList<>(possible.stream().filter(it -> !isMarked(stored(it))).toList());
        List<Change> all = Stream.concat(changes.stream(), confirmed.stream()).toList();
        long count = markedIn(now).count() - all.stream().filter(it -> isMarked(stored(it))).count()
                + all.stream().filter(it -> it.value() != null && RecordKind.isProperty(it.name())).count()
                + kept.stream().filter(ImportDrift::isAbsent).count();

        // The count must outlast the history, and the removal of the properties that this import adds.
        if (last != null && count != last.count() && all.stream().noneMatch(it -> it.value() != null && stored(it) != null)) {
            boolean isProposed = all.stream().anyMatch(it -> names.needsApproval(it.name()));
            possible.stream().filter(it -> isProposed || !names.needsApproval(it.name()))
                    .min(Comparator.comparingLong(it -> Objects.requireNonNull(stored(it)).revision()))
                    .ifPresent(confirmed::add);
        }
        return new Marked(source.cause((int) count), source.comment((int) count, why), confirmed);
    }

    private @Nullable Property stored(Change change) {
        return now.properties().get(change.name());
    }
}
