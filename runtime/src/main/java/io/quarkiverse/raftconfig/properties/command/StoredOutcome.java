package io.quarkiverse.raftconfig.properties.command;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;

/**
 * The compact form in which the state remembers an {@link Outcome} for retries. It has no names and values, because a retry of
 * the command contains these.
 */
public sealed interface StoredOutcome {
    /**
     * The most changes of a command whose single results are remembered: many outcomes are kept, and an import may have ten
     * thousand changes. Part of the format.
     */
    int TRACES_MAX = 128;

    /**
     * Of a transaction that was applied.
     *
     * @param succeeded whether its compares held
     * @param revision of the state after it
     * @param traces one for each change; none if there were more than {@link #TRACES_MAX}
     */
    record Done(boolean succeeded, long revision, List<Trace> traces) implements StoredOutcome {
        public Done {
            traces = List.copyOf(traces);
        }
    }

    /**
     * Of a command with an expectation that did not hold.
     *
     * @param succeeded whether its compares held
     * @param mismatched the position of the change with that expectation; the number of changes if it was about the whole state
     * @param currentRevision of the property of that change, or of the whole state
     */
    record Mismatched(boolean succeeded, int mismatched, long currentRevision) implements StoredOutcome {
    }

    /** Of a rollback that was applied. */
    record RolledBack(long revision, boolean changed) implements StoredOutcome {
    }

    /** Of a rollback whose revision was no longer in the history. */
    record Compacted(long oldestRevision) implements StoredOutcome {
    }

    /** The result of one change, without the value. The version is 0 if the property does not exist any more. */
    record Trace(boolean existed, long createdRevision, long version) {
        static Trace of(Outcome.Result result) {
            Property property = result.property();
            return property == null ? new Trace(result.existed(), 0, 0)
                    : new Trace(result.existed(), property.createdRevision(), property.version());
        }
    }

    /** Part of the format. */
    static StoredOutcome of(StampedCommand command, boolean succeeded, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Applied applied -> {
                boolean tooMany = applied.results().size() > TRACES_MAX;
                yield new Done(succeeded, applied.revision(),
                        tooMany ? List.of() : applied.results().stream().map(Trace::of).toList());
            }
            case Outcome.Mismatch mismatch -> {
                List<Change> changes = changes(command, succeeded);
                int mismatched = 0;
                while (mismatched < changes.size() && !changes.get(mismatched).name().equals(mismatch.name())) {
                    mismatched++;
                }
                yield new Mismatched(succeeded, mismatched, mismatch.currentRevision());
            }
            case Outcome.RolledBack done -> new RolledBack(done.revision(), done.changed());
            case Outcome.Compacted compacted -> new Compacted(compacted.oldestRevision());
            case Outcome.KeyReused _,Outcome.KeysExhausted _,Outcome.Forgotten _ ->
                throw new AssertionError("not an outcome to remember: " + outcome);
            case Outcome.PartTaken _,Outcome.Restored _,Outcome.NotRestored _ ->
                throw new AssertionError("not the outcome of a write: " + outcome);
        };
    }

    /**
     * Whether {@code command} has the names and values that are missing here. A retry always has them. Without a fingerprint,
     * this is the only check that it is one.
     */
    default boolean fits(StampedCommand command) {
        return switch (this) {
            case Done done -> command instanceof Transaction transaction
                    && (done.traces.isEmpty() || transaction.changes(done.succeeded).size() == done.traces.size());
            case Mismatched not -> not.mismatched <= changes(command, not.succeeded).size();
            case RolledBack _,Compacted _ -> command instanceof Rollback;
        };
    }

    /** The outcome again, for a retry of the command. */
    default Outcome outcome(StampedCommand repetition, long atMillis) {
        return switch (this) {
            case Done done -> done(done, (Transaction) repetition, atMillis);
            case RolledBack done -> new Outcome.RolledBack(done.revision, done.changed, true);
            case Compacted compacted -> new Outcome.Compacted(compacted.oldestRevision);
            case Mismatched not -> {
                List<Change> changes = changes(repetition, not.succeeded);
                String name = not.mismatched == changes.size() ? Outcome.WHOLE_STATE : changes.get(not.mismatched).name();
                yield new Outcome.Mismatch(name, not.currentRevision);
            }
        };
    }

    /** Empty for a rollback: it has only an expectation of the whole state. */
    private static List<Change> changes(StampedCommand command, boolean succeeded) {
        return command instanceof Transaction transaction ? transaction.changes(succeeded) : List.of();
    }

    private static Outcome done(Done done, Transaction repetition, long atMillis) {
        List<Outcome.Result> results = new ArrayList<>();
        for (int i = 0; i < done.traces.size(); i++) {
            Change change = repetition.changes(done.succeeded).get(i);
            Trace trace = done.traces.get(i);
            Property property = change.value() == null ? null
                    : new Property(change.name(), change.value(), done.revision, trace.createdRevision, trace.version,
                            repetition.by(), Instant.ofEpochMilli(atMillis), repetition.comment());
            results.add(new Outcome.Result(change.name(), property, trace.existed));
        }
        return new Outcome.Applied(done.revision, done.succeeded, results, true);
    }
}
