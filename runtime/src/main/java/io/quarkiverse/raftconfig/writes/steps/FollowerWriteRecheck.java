package io.quarkiverse.raftconfig.writes.steps;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.kinds.FormReplacement;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;

/**
 * Takes the write of a follower through the checking steps of the {@link Writer} again, on a member. It sends nothing: the
 * command that goes to the leader is the follower's own.
 */
public record FollowerWriteRecheck(RetryingNodeClient nodeClient, WriteResolver resolver, RuleStages rules,
        WriteContextReader reader, OtherApplicationsCheck applications, LoginTrial logins) {

    /**
     * @param command as the follower has sent it
     * @param otherForms of its lists and maps, at the revision that the follower has seen
     * @param isCopy whether the follower has sent it before, maybe to another member, which may still make it
     * @return the check results of the other applications
     */
    public CompletableFuture<CombinedCheckResults> check(Write write, StampedCommand command, CheckInputs otherForms,
            boolean isCopy) {
        WriteCall call = WriteCall.of(write, nodeClient);
        WriteContext local = reader.local();
        Write draft = resolver.draft(write, local);
        WriteContextReader.StateNeed need = reader.needOf(draft, draft, local);
        return reader.read(call, need, local).thenComposeAsync(context -> {
            if (context.stored().remembers(command)) {
                // It is a retry, which the state answers with the first outcome.
                return CompletableFuture.completedFuture(CombinedCheckResults.NOT_ASKED);
            }
            CompletableFuture<CheckedWrite> asked = CompletableFuture.completedFuture(draft)
                    .thenApply(_ -> resolver.resolve(write, draft, context, need.dependsOnState()))
                    .thenApply(resolved -> rules.checkWithState(call, inOneForm(resolved, command, otherForms)))
                    .thenCompose(applications::ask);
            // For a copy, the first member may have stopped before the other applications had answered.
            CompletableFuture<CheckedWrite> tried = isCopy
                    ? asked.thenApply(logins::skipForCopy).exceptionallyCompose(FollowerWriteRecheck::unknownIfRejected)
                    : asked.thenCompose(checked -> logins.tryLogins(checked, keyOf(command)));
            return tried.thenApply(CheckedWrite::checkResults);
        }, need.executorAfterRead(call));
    }

    /** A member can't complete the command of a follower. The follower begins again if it finds that form too. */
    private static ResolvedWrite inOneForm(ResolvedWrite resolved, StampedCommand command, CheckInputs otherForms) {
        StampedCommand sent = command instanceof SessionCommand inSession ? inSession.write() : command;
        Property other = FormReplacement.inTheWay(resolved.write(), sent, otherForms, resolved.context());
        if (other != null) {
            throw WriteErrors.refused("write", ReasonCode.NOT_POSSIBLE.of("would store a list or map beside its other form, "
                    + PropertyName.printable(RecordKind.propertyOf(other.name())) + ". Send it to a member"));
        }
        return resolved;
    }

    /** The same each time that this member checks the write, as it does again if another one has come first. */
    private static @Nullable String keyOf(StampedCommand command) {
        return command instanceof SessionCommand inSession ? inSession.session() + "/" + inSession.serial()
                : command.idempotencyKey();
    }

    private static CompletableFuture<CheckedWrite> unknownIfRejected(Throwable failure) {
        Throwable cause = failure.getCause() instanceof RejectedWrite rejected ? rejected.forJavaApi() : failure.getCause();
        return CompletableFuture.failedFuture(cause instanceof Refused || cause instanceof NoLeader
                ? new OutcomeUnknown("this member rejects the write, but another one may have made it: " + cause.getMessage())
                : failure);
    }
}
