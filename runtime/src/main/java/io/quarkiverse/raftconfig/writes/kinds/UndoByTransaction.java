package io.quarkiverse.raftconfig.writes.kinds;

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
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteKind;
import io.quarkiverse.raftconfig.writes.model.WritePolicy;

/**
 * The adapter for clients that don't state their intent, and the only place that guesses one. Released versions of the command
 * and the console send an undo as a transaction. So does the Java API, and a member gets the undo of a follower in that form.
 * It counts as an undo if the history shows that it restores exactly what the last revision of its properties has changed.
 */
public final class UndoByTransaction extends ListedChangesWrite {
    static final WriteKind KIND = new UndoByTransaction();

    private UndoByTransaction() {
        super(WritePolicy.UNDO);
    }

    /**
     * The same write, with the intent that it has in {@code context}. With a compare for each property, it also gets the rules
     * of an undo. An undo that is tried or proposed can't have compares, so it expects a revision, and is checked as a change.
     */
    public static Write withGuessedIntent(Write write, WriteContext context) {
        Transaction sent = write.transaction();
        if (!write.is(Write.Option.UNSTATED_INTENT)
                || (sent.compares().isEmpty() && sent.expectedRevision() == Transaction.ANY_REVISION)) {
            return write;
        }
        Revision undone = isBoundToState(write, context) ? undoneBy(sent.changes(), context.visible()) : null;
        // The intent "undo" would confirm that its caller has guessed the earlier value of a secret.
        if (undone == null
                || sent.changes().stream().anyMatch(it -> it.value() != null && context.secrets(write).isSecret(it.name()))) {
            return write.as(ChangeWrite.KIND).intending(Cause.CHANGE);
        }
        Cause undo = Cause.of(Cause.Kind.UNDO).with(Cause.Detail.REVISION, undone.revision());
        // Members reject further details from a follower.
        return write.as(sent.compares().isEmpty() ? ChangeWrite.KIND : KIND)
                .intending(context.node().isFollower() ? undo : guessedUnlessNamed(undo, sent));
    }

    /**
     * The cause that a member stores for the {@code undo} of a follower, which does not say whether it has guessed. But only
     * an {@link UndoWrite} sends the same conditions twice: as compares, and with its changes.
     */
    public static Cause ofFollower(Cause undo, Transaction sent) {
        Set<Compare> ofChanges = sent.changes().stream()
                .filter(it -> RecordKind.isProperty(it.name()) && !it.expectation().equals(Expectation.none()))
                .map(it -> new Compare(it.name(), it.expectation())).collect(Collectors.toSet());
        boolean onlyExpectsRevision = ofChanges.isEmpty() && sent.expectedRevision() != Transaction.ANY_REVISION;
        return onlyExpectsRevision || !ofChanges.equals(Set.copyOf(sent.compares())) ? guessedUnlessNamed(undo, sent) : undo;
    }

    /** The command {@code undo} of earlier versions states its intent only in the comment. */
    private static Cause guessedUnlessNamed(Cause undo, Transaction sent) {
        return UndoWrite.defaultComment(undo.number(Cause.Detail.REVISION)).equals(sent.comment()) ? undo : undo.guessed();
    }

    /** Whether it changes properties now, and only if they are still as in {@code context}. */
    private static boolean isBoundToState(Write write, WriteContext context) {
        Transaction sent = write.transaction();
        Set<String> compared = sent.compares().stream().map(Compare::name).collect(Collectors.toSet());
        return write.schedule().isNow() && write.internal().isEmpty() && sent.otherwise().isEmpty()
                && (compared.isEmpty() ? sent.expectedRevision() <= context.whole().revision()
                        : sent.changes().stream().map(Change::name).allMatch(compared::contains));
    }

    /**
     * The revision whose properties all get their earlier values from {@code changes}; null if there is none. The changes may
     * leave out properties that have changed since.
     */
    private static @Nullable Revision undoneBy(List<Change> changes, ClientVisibleState state) {
        Revision undone = changes.isEmpty() ? null : lastRevisionOf(changes.get(0).name(), state);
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
