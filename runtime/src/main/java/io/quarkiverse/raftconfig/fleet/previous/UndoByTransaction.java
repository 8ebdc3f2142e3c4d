package io.quarkiverse.raftconfig.fleet.previous;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;

/**
 * Only for followers of the previous release. They treat any transaction that restores earlier values as an undo, and their dry
 * runs name no cause.
 */
public final class UndoByTransaction {
    private UndoByTransaction() {
    }

    /**
     * The cause to store for {@code undo}. The follower does not say whether it has guessed, but only a real undo has the same
     * conditions twice: as compares, and with its changes.
     */
    public static Cause markedIfGuessed(Cause undo, Transaction sent) {
        Set<Compare> ofChanges = sent.changes().stream()
                .filter(it -> RecordKind.isProperty(it.name()) && !it.expectation().equals(Expectation.none()))
                .map(it -> new Compare(it.name(), it.expectation())).collect(Collectors.toSet());
        boolean onlyExpectsRevision = ofChanges.isEmpty() && RecordKind.areProperties(sent.changes())
                && sent.expectedRevision() != Transaction.ANY_REVISION;
        return onlyExpectsRevision || !ofChanges.equals(Set.copyOf(sent.compares())) ? undo.guessed() : undo;
    }

    /** It is an undo if it compares its properties, and restores exactly what their last revision has changed. */
    public static Cause ofDryRun(Transaction sent, ClientVisibleState state) {
        Set<String> compared = sent.compares().stream().map(Compare::name).collect(Collectors.toSet());
        boolean isBoundToState = sent.otherwise().isEmpty() && RecordKind.areProperties(sent.changes())
                && sent.changes().stream().map(Change::name).allMatch(compared::contains);
        Revision undone = isBoundToState ? undoneBy(sent.changes(), state) : null;
        return undone == null ? Cause.CHANGE : Cause.of(Cause.Kind.UNDO).with(Cause.Detail.REVISION, undone.revision());
    }

    /**
     * The revision whose properties all get their earlier values from {@code changes}; null if there is none. The changes may
     * leave out properties that have changed since.
     */
    private static @Nullable Revision undoneBy(List<Change> changes, ClientVisibleState state) {
        Revision undone = changes.isEmpty() ? null : lastRevisionOf(changes.getFirst().name(), state);
        if (undone == null) {
            return null;
        }
        Map<String, @Nullable String> back = new TreeMap<>();
        changes.forEach(it -> back.put(it.name(), it.value()));
        Map<String, @Nullable String> before = new TreeMap<>();
        undone.changes().forEach(it -> before.put(it.name(), it.before() == null ? null : it.before().value()));
        // Most transactions end here, without a search in the history.
        if (!before.entrySet().containsAll(back.entrySet())) {
            return null;
        }
        before.keySet().removeAll(state.changedAfter(undone.revision()));
        return before.equals(back) ? undone : null;
    }

    private static @Nullable Revision lastRevisionOf(String name, ClientVisibleState whole) {
        ClientVisibleState state = whole.narrowedTo(name);
        Property present = state.find(name);
        long revision = present != null ? present.revision()
                : state.historyOf(name).stream().findFirst().map(Revision::revision).orElse(0L);
        return revision < state.oldestRevision() ? null : state.findRevision(revision);
    }
}
