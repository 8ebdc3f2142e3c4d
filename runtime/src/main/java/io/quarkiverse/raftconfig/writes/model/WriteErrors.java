package io.quarkiverse.raftconfig.writes.model;

import java.util.List;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.RevisionCompacted;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;

/** The exceptions with which a write is rejected. */
public final class WriteErrors {
    private WriteErrors() {
    }

    /** @throws RejectedWrite unless there are none */
    public static void refuse(List<CodedViolation> violations) {
        if (!violations.isEmpty()) {
            throw RejectedWrite.refused(violations);
        }
    }

    public static RejectedWrite refused(String name, CodedReason reason) {
        return RejectedWrite.refused(List.of(reason.at(PropertyName.printable(name))));
    }

    /** For the compares that a plan or a proposal has added to a write. */
    public static RevisionMismatch compareFailed(Transaction command, Outcome.Applied outcome) {
        return new RevisionMismatch(RecordKind.propertyOf(command.compares().getFirst().name()), outcome.revision());
    }

    public static RejectedWrite keyReused() {
        return refused("Idempotency-Key", ReasonCode.IDEMPOTENCY_KEY_REUSED.of());
    }

    /** Whether the state has rejected a command because one of its properties was not as expected. */
    public static boolean isMismatchOfProperty(Outcome outcome) {
        return outcome instanceof Outcome.Mismatch mismatch && !mismatch.name().equals(Outcome.WHOLE_STATE);
    }

    /** @throws RaftConfigException if the state has rejected {@code command} */
    public static void throwIfRejected(Outcome outcome, StampedCommand command) {
        switch (outcome) {
            case Outcome.Applied _,Outcome.RolledBack _ -> {
            }
            case Outcome.Mismatch(String name, long currentRevision) ->
                throw new RevisionMismatch(RecordKind.propertyOf(name), currentRevision);
            case Outcome.Compacted(long oldestRevision) when command instanceof Rollback rollback ->
                throw new RevisionCompacted(rollback.toRevision(), oldestRevision);
            case Outcome.KeysExhausted _ ->
                throw new LimitExceeded(LimitExceeded.Kind.TOO_MANY_REQUESTS, "all idempotency keys are in use "
                        + "(quarkus.raft-config.idempotency.keys). Retry when some have expired "
                        + "(quarkus.raft-config.idempotency.age)");
            case Outcome.Compacted _,Outcome.KeyReused _,Outcome.Forgotten _ ->
                throw new AssertionError("not an outcome for the caller: " + outcome);
            case Outcome.PartTaken _,Outcome.Restored _,Outcome.NotRestored _ ->
                throw new AssertionError("not the outcome of a write: " + outcome);
        }
    }
}
