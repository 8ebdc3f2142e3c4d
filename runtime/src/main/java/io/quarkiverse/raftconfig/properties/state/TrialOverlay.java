package io.quarkiverse.raftconfig.properties.state;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.command.Transaction.Change;

/**
 * Values that the application of a node tries, though nobody has stored them: they hide the stored ones, as if they had been
 * written last. As soon as somebody writes one of these properties, or another part of the same list or map, the application
 * sees only stored values again. Thread-safe.
 */
public final class TrialOverlay {

    /** Null until values are tried, so that reads cost nothing before. */
    private volatile @Nullable StateWithTrial seen;
    private List<Change> tried = List.of();
    /** The revision of the state to which the values apply. */
    private long revision;
    private TrialConflicts conflicts = new TrialConflicts(List.of(), 0);
    /** How often the tried values have changed. */
    private int changes;

    /**
     * From now on, the application uses these values.
     *
     * @param values in clear text
     * @param revision of the state to which they apply
     */
    public synchronized void begin(List<Change> values, long revision, DecryptedState stored) {
        this.revision = revision;
        change(List.copyOf(values), stored);
    }

    /** From now on, the application sees stored values. */
    public synchronized void end(DecryptedState stored) {
        if (!tried.isEmpty()) {
            change(List.of(), stored);
        }
    }

    private void change(List<Change> values, DecryptedState stored) {
        use(values);
        seen = see(stored);
    }

    private void use(List<Change> values) {
        tried = values;
        conflicts = new TrialConflicts(values.stream().map(Change::name).toList(), revision);
        changes++;
    }

    /** What the application sees. The same object for the same state. */
    public StateWithTrial of(DecryptedState stored) {
        StateWithTrial last = seen;
        if (last == null) {
            return stored.seen();
        }
        return last.committed() == stored ? last : next(stored);
    }

    private synchronized StateWithTrial next(DecryptedState stored) {
        StateWithTrial next = see(stored);
        seen = next;
        return next;
    }

    private StateWithTrial see(DecryptedState stored) {
        if (!tried.isEmpty() && conflicts.existIn(stored)) {
            use(List.of());
        }
        // Each state of a trial has the same properties for its values, so that live values are not read again.
        HypotheticalState untried = new HypotheticalState(stored.shown(), revision);
        return new StateWithTrial(stored, tried.isEmpty() ? null : untried.after(tried), changes);
    }
}
