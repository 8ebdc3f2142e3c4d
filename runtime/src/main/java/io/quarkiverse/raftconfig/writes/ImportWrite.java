package io.quarkiverse.raftconfig.writes;

import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.properties.state.Outcome;
import io.quarkiverse.raftconfig.properties.state.Transaction;

/** Makes the changes by which a file differs from the store. */
public final class ImportWrite extends ListedChangesWrite {
    public static final WriteKind KIND = new ImportWrite();

    private ImportWrite() {
        super(WritePolicy.IMPORT);
    }

    /** The store already has what the file has. */
    @Override
    boolean sendsNothing(Write write) {
        return write.transaction().changes().isEmpty();
    }

    /** An import from an {@link ImportSource} writes some values again, only to mark them. */
    @Override
    boolean mayRepeatValues() {
        return true;
    }

    /** The exports of earlier versions contain plans. */
    @Override
    boolean mayListPlans() {
        return true;
    }

    /** Saves sending a large command that would fail, unless the state must remember the failure for its key. */
    @Override
    void checkConditions(Write write, WriteContext context) {
        Transaction transaction = write.transaction();
        boolean isSentInVain = transaction.idempotencyKey() == null || transaction.changes().isEmpty();
        long expected = transaction.expectedRevision();
        if (isSentInVain && expected != Transaction.ANY_REVISION
                && !context.stored().isUnchangedBelow(expected, transaction.expectedPrefix())) {
            throw new RevisionMismatch(Outcome.WHOLE_STATE, context.stored().revision());
        }
    }
}
