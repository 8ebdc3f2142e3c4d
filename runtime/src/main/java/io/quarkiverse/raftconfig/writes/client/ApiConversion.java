package io.quarkiverse.raftconfig.writes.client;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.Comparison;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.UndoResult;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.WriteResult;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.PlanEvent;
import io.quarkiverse.raftconfig.writes.kinds.UndoWrite;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;

/** Converts requests of the Java API into transactions, and their outcomes into results of the API. */
final class ApiConversion {
    private ApiConversion() {
    }

    /** @param value null removes */
    static Transaction one(String name, @Nullable String value, WriteOptions options) {
        return new Transaction("", options.comment(), options.idempotencyKey(),
                List.of(new Transaction.Change(name, value, options.expectation())));
    }

    static Transaction all(Changes changes, WriteOptions options) {
        return new Transaction("", options.comment(), options.idempotencyKey(), changes(changes))
                .expecting(storeRevision(options));
    }

    static Transaction compared(Comparison comparison, WriteOptions options) {
        List<Transaction.Compare> compares = comparison.compares().stream()
                .map(it -> new Transaction.Compare(it.name(), it.expectation())).toList();
        return all(comparison.success(), options).comparing(compares, changes(comparison.failure()));
    }

    /** Without changes: they are computed from the state. */
    static Transaction rollback(long toRevision, WriteOptions options) {
        if (options.trial() != null) {
            throw new IllegalArgumentException("a rollback has no trial: the values were in use before");
        } else if (options.at() != null || options.until() != null) {
            throw new IllegalArgumentException(
                    "a rollback can't begin later or end by itself. Write the earlier values with apply instead");
        } else if (toRevision < 0) {
            throw new IllegalArgumentException("a revision must not be negative: " + toRevision);
        }
        return all(Changes.none(), options);
    }

    /** Without changes and conditions: the undo adds them. */
    static Transaction undo(long revision, WriteOptions options) {
        if (options.at() != null || options.until() != null) {
            throw new IllegalArgumentException(
                    "an undo can't begin later or end by itself. Write the earlier values with apply instead");
        } else if (options.secret() != null) {
            throw new IllegalArgumentException("an undo can't choose which values are secret. Leave out withSecret");
        } else if (revision < 0) {
            throw new IllegalArgumentException("a revision must not be negative: " + revision);
        }
        return new Transaction("", Objects.requireNonNullElse(options.comment(), UndoWrite.defaultComment(revision)),
                options.idempotencyKey(), List.of());
    }

    /** @throws IllegalArgumentException if the expectation can't apply to a whole store */
    static long storeRevision(WriteOptions options) {
        if (options.expectation() instanceof Expectation.None) {
            return Transaction.ANY_REVISION;
        } else if (options.expectation() instanceof Expectation.AtRevision at) {
            return at.revision();
        }
        throw new IllegalArgumentException(
                "for a write of several changes, WriteOptions can only expect a revision of the whole store. Add the "
                        + "expectation of a single property to its change");
    }

    private static List<Transaction.Change> changes(Changes changes) {
        return changes.list().stream().map(it -> new Transaction.Change(it.name(), it.value(), it.expectation())).toList();
    }

    static Property written(Outcome.Applied outcome) {
        return Objects.requireNonNull(outcome.results().getFirst().property(), "the outcome of a put has no property");
    }

    static boolean existed(Outcome.Applied outcome) {
        return outcome.results().getFirst().existed();
    }

    static UndoResult undone(CompletedWrite completed, boolean othersUnknown) {
        return new UndoResult(completed.applied().revision(), Objects.requireNonNullElse(completed.rolledBack(), List.of()),
                plans(completed, PlanEvent.Type.PLANNED), plans(completed, PlanEvent.Type.CANCELLED), othersUnknown);
    }

    private static List<PlannedChange> plans(CompletedWrite completed, PlanEvent.Type type) {
        return completed.plans().stream().filter(it -> it.type() == type).map(PlanEvent::plan).toList();
    }

    static WriteResult result(Outcome.Applied outcome) {
        return new WriteResult(outcome.revision(), outcome.succeeded(), outcome.results().stream()
                .map(it -> new WriteResult.Result(it.name(), it.property(), it.existed())).toList());
    }
}
