package io.quarkiverse.raftconfig.writes.steps;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.kinds.FormReplacement;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.rules.NextStartRule;
import io.quarkiverse.raftconfig.writes.rules.RehearsalRule;

/**
 * Sends a command with the inputs of its checks. If another write has changed these first, it checks the next start and the
 * beans again, and sends the same command once more. So two writes can't break together what each leaves intact.
 */
record RecheckingSender(RetryingNodeClient nodeClient, WriteContextReader reader, OtherApplicationsCheck applications,
        RuleStages rules) {

    /** What became of a command. */
    sealed interface Sent {
    }

    /** @param checked with what the last checks have found */
    record Answered(CheckedWrite checked, Outcome outcome) implements Sent {
    }

    /** The command was not appended, because it would now leave a list or map in both forms. */
    record MetOtherForm(Property other) implements Sent {
    }

    CompletableFuture<Sent> send(CheckedWrite checked, StampedCommand command) {
        // A proposal changes no property, and its approval is checked again.
        CheckInputs inputs = checked.write().is(Write.Option.PROPOSED) ? CheckInputs.NONE
                : inputs(checked, command, checked.context(), checked.checkResults());
        return send(checked, command, inputs);
    }

    private CompletableFuture<Sent> send(CheckedWrite checked, StampedCommand command, CheckInputs inputs) {
        RetryingNodeClient.Checks checks = new RetryingNodeClient.Checks(inputs, RehearsalRule.appliesTo(checked.write()),
                checked.context().whole().revision());
        return nodeClient.proposingOnce(command, checks, checked.call().deadline())
                .<Sent> thenApply(answer -> new Answered(
                        answer.checkResults() == null ? checked : checked.with(answer.checkResults()), answer.outcome()))
                .exceptionallyCompose(failure -> {
                    if (RequestFailedException.is(failure, RequestFailure.CHECKS_OUTDATED)) {
                        return sendAfterOtherWrite(checked, command, inputs)
                                .exceptionallyCompose(later -> CompletableFuture.failedFuture(withCause(later, failure)));
                    } else if (!inputs.otherForms().isEmpty() && mayHaveMetOtherForm(failure)) {
                        return unlessOtherForm(checked, command, inputs, _ -> CompletableFuture.failedFuture(failure));
                    }
                    return CompletableFuture.failedFuture(failure);
                });
    }

    private CompletableFuture<Sent> sendAfterOtherWrite(CheckedWrite checked, StampedCommand command, CheckInputs outdated) {
        // The other write may not be committed yet.
        return nodeClient.node().afterNextWrite(outdated.revision()).toCompletableFuture()
                .thenCompose(_ -> unlessOtherForm(checked, command, outdated, later -> checkAndSend(checked, command, later)));
    }

    /** Reads the current state, and passes it to {@code otherwise} if no other form is in the way of the command. */
    private CompletableFuture<Sent> unlessOtherForm(CheckedWrite checked, StampedCommand command, CheckInputs inputs,
            Function<WriteContext, CompletableFuture<Sent>> otherwise) {
        return reader.current(checked.call()).thenComposeAsync(later -> {
            Property other = FormReplacement.inTheWay(checked.write(), command, inputs, later);
            return other == null ? otherwise.apply(later) : CompletableFuture.completedFuture(new MetOtherForm(other));
        }, checked.call().others());
    }

    private CompletableFuture<Sent> checkAndSend(CheckedWrite earlier, StampedCommand command, WriteContext later) {
        CheckedWrite here = rules.checkAgain(earlier, later);
        return applications.askAgain(here, later).thenCompose(answers -> {
            CheckedWrite checked = answers.byBuild() == null ? here
                    : rules.checkAnswers(here.with(here.checkResults().withGapsOf(answers)), later);
            return send(checked, command, inputs(checked, command, later, answers));
        });
    }

    /** Whether a member has rejected the command of this follower with the code for that. */
    private static boolean mayHaveMetOtherForm(Throwable failure) {
        return RejectedWrite.refusalsIn(RequestFailedException.unwrapped(failure)).stream()
                .anyMatch(it -> it.reason().is(ReasonCode.NOT_POSSIBLE));
    }

    /** If the time has run out, the other writes are to blame, and not the leader. */
    private Throwable withCause(Throwable failure, Throwable outdated) {
        return RequestFailedException.unwrapped(failure) instanceof NoLeader
                && nodeClient.node().status().leadership().leader() != null
                        ? new LimitExceeded(LimitExceeded.Kind.TOO_MANY_REQUESTS, RequestFailedException.describe(outdated))
                        : failure;
    }

    private CheckInputs inputs(CheckedWrite checked, StampedCommand command, WriteContext context,
            CombinedCheckResults others) {
        Write write = checked.write();
        CheckInputs ofStart = checked.resolved().dependsOnState()
                ? new NextStartRule(rules.validator().values()).inputs(write, context)
                : CheckInputs.NONE;
        return FormReplacement.inputs(write, command, context.forms()).and(ofStart).and(checked.findings().inputsOfRehearsal())
                .and(others.inputs()).at(context.whole().revision());
    }
}
