package io.quarkiverse.raftconfig.writes.steps;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.kinds.CommandEncoder;
import io.quarkiverse.raftconfig.writes.kinds.OutcomeDecoder;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;

/** Encodes a write, encrypts its secrets, sends the command to the leader, and turns the outcome into the result. */
record CommandSender(RetryingNodeClient nodeClient, SecretWrites secrets, WriteContextReader reader,
        RetryDetector retries, RecheckingSender leader) {

    /**
     * Never throws: the result fails instead.
     *
     * @param accepted as in {@link TrialRunner.Passed}
     */
    CompletableFuture<Attempt> sendChanges(CheckedWrite checked, @Nullable String accepted) {
        return CompletableFuture.completedFuture(checked.write()).thenCompose(write -> send(checked,
                write.kind().encode(write, checked.context()), operation(checked).with(Cause.Detail.ACCEPTED, accepted)));
    }

    /** Stores the changes for the approval of a second person. */
    CompletableFuture<Attempt> sendProposal(CheckedWrite checked) {
        return send(checked, checked.write().kind().encodeProposal(checked.write()), operation(checked).proposed());
    }

    private static Cause operation(CheckedWrite checked) {
        return checked.write().intent().revealing(checked.context().secrets(checked.write()).revealed());
    }

    /** @param command with secrets in clear text */
    private CompletableFuture<Attempt> send(CheckedWrite checked, StampedCommand command, Cause cause) {
        return encrypted(checked, command).thenCompose(encrypted -> leader.send(checked, encrypted.causedBy(cause)))
                .thenCompose(sent -> switch (sent) {
                    case RecheckingSender.Answered(CheckedWrite rechecked, Outcome outcome) -> CompletableFuture
                            .supplyAsync(() -> conclude(rechecked, command, outcome), executorFor(checked, outcome));
                    case RecheckingSender.MetOtherForm(Property other) ->
                        CompletableFuture.completedFuture(beginAgain(checked, other));
                });
    }

    private CompletableFuture<? extends StampedCommand> encrypted(CheckedWrite checked, StampedCommand command) {
        if (!(command instanceof Transaction transaction)) {
            return CompletableFuture.completedFuture(command);
        }
        Write write = checked.write();
        WriteContext context = checked.context();
        return secrets.encrypted(CommandEncoder.withBegunDurations(transaction, write, context), write, context,
                checked.call().deadline()).thenApply(it -> SecretWrites.revealing(it, write, context));
    }

    /** The outcome arrives on the event loop, and only a cheap result is computed there. */
    private static Executor executorFor(CheckedWrite checked, Outcome outcome) {
        boolean isCheap = checked.write().kind().hasCheapResult(checked.write()) && outcome instanceof Outcome.Applied;
        return isCheap ? Runnable::run : checked.call().others();
    }

    private Attempt conclude(CheckedWrite checked, StampedCommand command, Outcome outcome) {
        Write write = checked.write();
        WriteContext context = checked.context();
        if (outcome instanceof Outcome.KeyReused) {
            // This node had not applied the first attempt when this one began. Now it has.
            return EndedWrite.Succeeded.of(checked, retries.firstResult(write, reader.local()), null);
        } else if (mayBeginAgain(write) && write.kind().isOutdated(write, outcome)) {
            return new Attempt.Outdated(checked.call());
        }
        WriteErrors.throwIfRejected(outcome, command);
        if (outcome instanceof Outcome.Applied applied && !applied.succeeded() && write.transaction().compares().isEmpty()) {
            // The caller has sent no compares, so the failed ones were added for a plan or a proposal.
            throw WriteErrors.compareFailed((Transaction) command, applied);
        }
        PublishedState after = nodeClient.node().state();
        WriteAudit.revealed(write, outcome, context.secrets(write).revealed());
        write.kind().committed(write, context.encryption(), after);
        return EndedWrite.Succeeded.of(checked, OutcomeDecoder.decode(write, outcome, context, after.visible()), outcome);
    }

    /** A trial and an idempotency key can be used only once, and the command of a proposal does not depend on the state. */
    private static boolean mayBeginAgain(Write write) {
        return write.trial() == null && write.transaction().idempotencyKey() == null && !write.is(Write.Option.PROPOSED);
    }

    /** The command was not appended, so it has not used up its idempotency key. */
    private static Attempt beginAgain(CheckedWrite checked, Property otherForm) {
        if (checked.write().trial() != null) {
            throw new RevisionMismatch(RecordKind.propertyOf(otherForm.name()), otherForm.revision());
        }
        return new Attempt.Outdated(checked.call());
    }
}
