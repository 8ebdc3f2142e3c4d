package io.quarkiverse.raftconfig.writes.steps;

import java.util.concurrent.CompletableFuture;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.StoreCapacity;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.kinds.OutcomeDecoder;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;
import io.quarkiverse.raftconfig.writes.model.WriteRule;
import io.quarkiverse.raftconfig.writes.rules.RehearsalRule;
import io.quarkiverse.raftconfig.writes.rules.UsageRules;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/** Finds the outcome that a write would have, without making it. On a follower, a member checks the write too. */
record DryRunner(RetryingNodeClient nodeClient, WriteValidator validator) {

    /** Ends a write that has nothing to send. */
    Attempt answerUnchanged(CheckedWrite checked) {
        Outcome outcome = checked.context().preview(checked.write().transaction());
        return EndedWrite.Succeeded.of(checked, CompletedWrite.of(outcome), null);
    }

    /** Ends a dry run. */
    CompletableFuture<Attempt> answer(CheckedWrite checked) {
        WriteContext context = checked.context();
        StampedCommand command = checked.write().kind().encode(checked.write(), context);
        return checkOnMember(checked, command).thenApply(accepted -> EndedWrite.Succeeded.of(accepted,
                OutcomeDecoder.decode(checked.write(), preview(command, context), context, context.visible()), null));
    }

    /** Rejects a write that needs an approval, unless it could be made now, and this node can store its proposal. */
    CompletableFuture<CheckedWrite> requireProposable(CheckedWrite checked) {
        Write write = checked.write();
        StampedCommand command = write.kind().encode(write, checked.context());
        return checkOnMember(checked, command).thenApply(accepted -> {
            Outcome.Applied preview = (Outcome.Applied) preview(command, checked.context());
            if (preview.results().stream().allMatch(it -> it.property() == null && !it.existed())) {
                throw new RejectedWrite(RejectedWrite.Reason.NOT_FOUND,
                        "There is no property " + PropertyName.shortened(write.transaction().changes(), Change::name));
            } else if (nodeClient.node().isFollower()) {
                throw RejectedWrite.of(RejectedWrite.Reason.CONFLICT,
                        ReasonCode.APPROVAL_UNAVAILABLE.of("this node is a follower. Send the write to a member"));
            }
            return accepted;
        });
    }

    /**
     * {@link WriteRule#CHECKED} on a follower. The response to the write itself would say too late which applications have
     * checked it, so a member makes a dry run first.
     */
    CompletableFuture<CheckedWrite> requireChecksOfMember(CheckedWrite checked) {
        return nodeClient.node().isFollower() && usage(checked).rejectsUnchecked()
                ? checkOnMember(checked, checked.write().kind().encode(checked.write(), checked.context()))
                : CompletableFuture.completedFuture(checked);
    }

    /** The outcome that {@code command} would have now. */
    private Outcome preview(StampedCommand command, WriteContext context) {
        String full = new StoreCapacity(validator.limits().store()).refusal(command, context.stored());
        if (full != null) {
            throw new LimitExceeded(LimitExceeded.Kind.STORE_FULL, full);
        }
        Outcome outcome = context.preview(command);
        WriteErrors.throwIfRejected(outcome, command);
        return outcome;
    }

    /** On a follower, a member makes a dry run of {@code command}, and asks the applications. */
    private CompletableFuture<CheckedWrite> checkOnMember(CheckedWrite checked, StampedCommand command) {
        if (!(nodeClient.node() instanceof FollowerNode follower)) {
            return CompletableFuture.completedFuture(checked);
        }
        Write write = checked.write();
        // It names even a plain change, because a member guesses the cause of a dry run that has none.
        StampedCommand caused = command.stamped(command.stamp().causedBy(write.intent()));
        StampedCommand sent = SecretWrites.withPlaceholders(caused, checked.context().secrets(write)::isSecret);
        return RetryingNodeClient.checkingOnMember(follower, sent, RehearsalRule.appliesTo(write), checked.call().deadline())
                .thenApplyAsync(checkResults -> {
                    CheckedWrite accepted = checked.with(checkResults);
                    usage(accepted).requireChecks();
                    return accepted;
                }, checked.call().others());
    }

    private UsageRules usage(CheckedWrite checked) {
        return new UsageRules(validator, checked.write(), checked.context(), checked.checkResults());
    }
}
