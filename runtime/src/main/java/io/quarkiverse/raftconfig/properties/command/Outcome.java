package io.quarkiverse.raftconfig.properties.command;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;

/** The result of applying a command: the same on every node. */
public sealed interface Outcome {
    /** The name in a {@link Mismatch} of the whole state's revision. */
    String WHOLE_STATE = "";

    /**
     * The changes were applied.
     *
     * @param revision the revision of the state afterwards
     * @param succeeded whether all compares held; true if there were none
     * @param results one for each change of that case, in order. Empty for a retry of very many changes: their results are not
     *        remembered
     * @param repeated true for a retry, recognized by its key or session: the first copy made the changes
     */
    record Applied(long revision, boolean succeeded, List<Result> results, boolean repeated) implements Outcome {
        public Applied {
            results = List.copyOf(results);
        }

        /** Whether {@code results} is complete. */
        public boolean tellsAll() {
            return !repeated || !results.isEmpty();
        }
    }

    /**
     * Properties were restored to an earlier revision.
     *
     * @param revision the revision of the state afterwards
     * @param changed whether there was anything to change; if so, {@code revision} is a new one
     * @param repeated as in {@link Applied}
     */
    record RolledBack(long revision, boolean changed, boolean repeated) implements Outcome {
    }

    /** The history no longer has the revision. */
    record Compacted(long oldestRevision) implements Outcome {
    }

    /** The result of one change. The property is null if it does not exist any more. */
    record Result(String name, @Nullable Property property, boolean existed) {
    }

    /**
     * An expectation did not hold.
     *
     * @param name the name of the property; {@link #WHOLE_STATE} for the whole state
     * @param currentRevision the revision of the property's last change when the command was applied, 0 if it did not exist; or
     *        the revision of the whole state
     */
    record Mismatch(String name, long currentRevision) implements Outcome {
    }

    /** The same caller has already used the idempotency key for another write. */
    record KeyReused() implements Outcome {
    }

    /** All idempotency keys are in use, and none has expired. */
    record KeysExhausted() implements Outcome {
    }

    /** A write in a session was rejected: a copy may have been applied. If the sender sent no other copy, none was. */
    record Forgotten() implements Outcome {
    }

    /** A part of a restore was stored; more parts follow. */
    record PartTaken() implements Outcome {
    }

    /** The last part was stored, and the backup is now the state. */
    record Restored(long revision) implements Outcome {
    }

    /** The restore failed, and its parts were deleted. */
    record NotRestored(Reason reason) implements Outcome {
        public enum Reason {
            /** Something was written before the last part was stored. */
            NOT_FRESH,
            /** Another restore has replaced the earlier parts. */
            INTERRUPTED,
            /** The parts don't form a valid state. */
            MALFORMED
        }
    }
}
