package io.quarkiverse.raftconfig.writes.steps;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.kinds.ForgottenAttempt;
import io.quarkiverse.raftconfig.writes.kinds.FormReplacement;
import io.quarkiverse.raftconfig.writes.kinds.OutcomeDecoder;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;
import io.quarkiverse.raftconfig.writes.model.WriteKind;
import io.quarkiverse.raftconfig.writes.rules.RequiredApprovals;
import io.quarkiverse.raftconfig.writes.rules.RequiredTrials;
import io.quarkiverse.raftconfig.writes.rules.RuleFindings;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/**
 * Recognizes a write whose idempotency key was used before, and finds its first result. Nothing is sent for it.
 * <p>
 * The state remembers a fingerprint of the first command. That is enough if the same write always gives the same command.
 * Plans, approvals and some rollbacks depend on the state and the time, so their {@link WriteKind} looks in the history.
 */
record RetryDetector(RetryingNodeClient nodeClient, WriteValidator validator) {

    /** Whether the state remembers the idempotency key of {@code write}. */
    boolean isRetry(Write write, WriteContext context) {
        return !write.kind().sendsNothing(write) && context.firstAttempt(write) != null;
    }

    /** Ends a retry with its first result. It is not checked again, but the applications say who uses its values. */
    CompletableFuture<Attempt> answer(WriteCall call, Write write, WriteContext context) {
        CheckedWrite retry = CheckedWrite.of(call, new ResolvedWrite(write, context, false, null), RuleFindings.NONE);
        return CompletableFuture.completedFuture(write).thenCompose(_ -> {
            CompletedWrite first = firstResult(write, context);
            return nodeClient
                    .askingOthers(() -> CheckRequest.ofUsage(nodeClient.node().state().revision(), first.names()), false, true,
                            call.deadline())
                    .thenApply(usage -> EndedWrite.Succeeded.of(retry.with(usage), first, null));
        }).exceptionally(failure -> EndedWrite.Failed.of(write, failure));
    }

    /** A node with the token of one application has idempotency keys of its own, and does not see those of others. */
    Write withScopedKey(Write write) {
        TokenScope scope = nodeClient.fleet().scope();
        String key = write.transaction().idempotencyKey();
        return scope == null || key == null ? write : write.with(write.transaction().withKey(scope.keyOf(key)));
    }

    /**
     * The result of the write that has used the idempotency key first.
     *
     * @throws RaftConfigException if that write was rejected or was another one, or if the key has just expired
     */
    CompletedWrite firstResult(Write write, WriteContext whole) {
        PublishedState.Earlier earlier = whole.firstAttempt(write);
        if (earlier == null) {
            throw WriteErrors.keyReused();
        }
        WriteContext context = whole.narrowedTo(write);
        CompletedWrite first = byFingerprint(write, earlier.revision(), context);
        if (first == null) {
            first = withReplacedForms(write, earlier.revision(), context);
        }
        boolean dependsOnState = !write.kind().listsChanges() || !write.schedule().isNow();
        if (first == null && dependsOnState && earlier.hasFailed()) {
            throw new RevisionMismatch(Outcome.WHOLE_STATE, context.stored().revision());
        } else if (first == null && write.kind().listsChanges() && earlier.revision() < context.visible().oldestRevision()) {
            first = ForgottenAttempt.resultOf(write, context);
        } else if (first == null && dependsOnState && earlier.revision() > 0) {
            first = write.kind().findInHistory(write, earlier.revision(), context);
        }
        if (first == null) {
            throw WriteErrors.keyReused();
        }
        return first;
    }

    /**
     * For an import whose changes can't be computed again, because the history no longer has the revision that it expects. It
     * is a retry if its key has made the next one, or a later import whose condition may have held:
     * the progress of webhooks and the writes of other applications fail no condition.
     *
     * @return the revision that its first attempt has made; null if it is not a retry
     */
    @Nullable
    Long revisionOfFirstAttempt(Write write, WriteContext context) {
        PublishedState.Earlier earlier = context.firstAttempt(write);
        Transaction asked = write.transaction();
        if (earlier == null || earlier.hasFailed() || earlier.revision() <= asked.expectedRevision()) {
            return null;
        }
        long made = earlier.revision();
        return made == asked.expectedRevision() + 1 || (isImport(made, context.visible())
                && !context.stored().showsChangeBetween(asked.expectedRevision(), made, asked.expectedPrefix())) ? made : null;
    }

    /** False if neither the history nor a property shows what has made {@code revision}. */
    private static boolean isImport(long revision, ClientVisibleState state) {
        return Stream
                .concat(state.newestFirst().filter(it -> it.revision() == revision).map(state::operationOf),
                        state.table().properties().values().stream().filter(it -> it.revision() == revision)
                                .map(state::operationOf))
                .anyMatch(it -> it.kind() == Cause.Kind.IMPORT);
    }

    /** The removal of another form may have made the first attempt a proposal, or have added an exemption to its comment. */
    private @Nullable CompletedWrite withReplacedForms(Write write, long revision, WriteContext context) {
        WriteContext before = context.beforeFirstAttempt(write);
        if (!write.kind().listsChanges() || !FormReplacement.concerns(write, before)) {
            return null;
        }
        RequiredApprovals approvals = new RequiredApprovals(validator.names());
        Write completed;
        try {
            completed = approvals.proposedIfRequired(FormReplacement.completed(write, before));
        } catch (RejectedWrite e) {
            return null;
        }
        return byFingerprint(approvals.withExemption(new RequiredTrials(validator).withExemption(completed)), revision,
                context);
    }

    private @Nullable CompletedWrite byFingerprint(Write write, long revision, WriteContext context) {
        ClientVisibleState state = context.visible();
        // A follower adds its name to the author, which the fingerprint does not cover.
        Revision made = revision < state.oldestRevision() ? null : state.findRevision(revision);
        for (StampedCommand command : write.kind().firstCommands(write, revision, context)) {
            Outcome outcome = context.stored().answerTo(context.stamped(made == null ? command : command.named(made.by())));
            if (outcome != null) {
                WriteErrors.throwIfRejected(outcome, command);
                if (outcome instanceof Outcome.Applied applied && !applied.succeeded()
                        && write.transaction().compares().isEmpty()) {
                    throw WriteErrors.compareFailed((Transaction) command, applied);
                }
                return OutcomeDecoder.decode(write, outcome, context, state);
            }
        }
        return null;
    }
}
