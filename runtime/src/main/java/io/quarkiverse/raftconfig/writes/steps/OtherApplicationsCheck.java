package io.quarkiverse.raftconfig.writes.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.raft.Leadership;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.Deadline;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.model.ImportDrift;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WritePolicy;
import io.quarkiverse.raftconfig.writes.model.WriteRule;
import io.quarkiverse.raftconfig.writes.rules.NextStartRule;
import io.quarkiverse.raftconfig.writes.rules.UsageRules;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/**
 * Asks the other applications of the cluster whether they can use the new values, and could still start
 * (docs/design/checks.md).
 */
record OtherApplicationsCheck(RetryingNodeClient nodeClient, WriteValidator validator, RuleStages rules) {

    /** Asks them, and checks the rules that need their check results. */
    CompletableFuture<CheckedWrite> ask(CheckedWrite checked) {
        WriteContext context = checked.context();
        Write write = checked.write().kind().checkedAs(checked.write(), context);
        if (write == null || write.kind().policy().topic() == null) {
            return CompletableFuture.completedFuture(checked);
        }
        Deadline deadline = checked.call().deadline();
        return checkResults(write, context, deadline).thenApply(answers -> rules.checkAnswers(checked.with(answers), context))
                .thenCombine(startProblems(write, context, deadline), CheckedWrite::withStartProblems);
    }

    /** Asks again after another write has come first, if their checks have relied on stored values. */
    CompletableFuture<CombinedCheckResults> askAgain(CheckedWrite checked, WriteContext later) {
        Write write = checked.write().kind().checkedAs(checked.write(), later);
        return write == null || checked.checkResults().inputs().isEmpty()
                ? CompletableFuture.completedFuture(CombinedCheckResults.NOT_ASKED)
                : checkResults(write, later, checked.call().deadline());
    }

    /**
     * Whether the request about a transaction with compares needs the current state.
     * <p>
     * The applications check their next start with the branch that this node expects to run, and skip that check for an undo. A
     * node that lags behind may be wrong about both. That does no harm if the transaction is not an undo, has only one branch,
     * and this node expects that branch to run: then the check is at worst needless.
     */
    boolean needCurrentState(Write write, WriteContext local) {
        Transaction transaction = write.transaction();
        return !transaction.compares().isEmpty() && write.kind().policy().topic() != null
                && nodeClient.fleet().knownApplications().hasOtherBuilds()
                && (write.intent().kind() == Cause.Kind.UNDO || !transaction.otherwise().isEmpty()
                        || CheckRequests.comparesFail(transaction, local));
    }

    /** What the other applications and {@link WriteRule#KNOWN_NAMES} would reject. */
    CompletableFuture<List<CodedViolation>> problems(Write write, WriteContext context) {
        Deadline deadline = nodeClient.deadline(write.timeout()).with(write.onHungDisk());
        return CompletableFuture.completedFuture(write.with(Write.Option.DRY_RUN))
                .thenCompose(dryRun -> checkResults(dryRun, context, deadline))
                .thenAccept(checkResults -> new UsageRules(validator, write, context, checkResults).checkKnown())
                .thenApply(_ -> List.<CodedViolation> of())
                .exceptionallyCompose(failure -> RejectedWrite.is(failure.getCause(), RejectedWrite.Reason.REFUSED)
                        ? CompletableFuture.completedFuture(RejectedWrite.refusalsIn(failure.getCause()))
                        : CompletableFuture.failedFuture(failure));
    }

    /** What {@link WriteRule#OVERRIDES} would find. It leaves at least half of the time to the write itself. */
    CompletableFuture<List<ImportDrift>> overrides(Write write, WriteContext context) {
        return nodeClient
                .askingOthers(() -> CheckRequests.ofUsage(write, context, context.secrets(write)::isSecret), false, true,
                        nodeClient.deadline(write.timeout().dividedBy(2)))
                .thenApply(checkResults -> ImportDrift.overridesIn(checkResults, write.transaction().changes()));
    }

    private CompletableFuture<CombinedCheckResults> checkResults(Write write, WriteContext context, Deadline deadline) {
        Supplier<CheckRequest> request = () -> CheckRequests.of(write, context, context.secrets(write)::isSecret);
        Supplier<CompletableFuture<CombinedCheckResults>> ask = () -> nodeClient.askingOthers(request,
                write.origin() == Write.Origin.FOLLOWER, write.isOnlyChecked(), deadline);
        Leadership before = nodeClient.node().status().leadership();
        return CheckRequests.hidingOtherApplications(write, ask.get().thenCompose(checkResults -> {
            boolean hasGaps = !checkResults.unchecked().isEmpty() || !checkResults.partlyChecked().isEmpty();
            // Applications need a leader to check their next start, and leave a member that has none. So they are not to blame.
            return hasGaps && lackedLeaderSince(before)
                    ? nodeClient.reading(ReadOptions.LINEARIZABLE, deadline).thenCompose(led -> ask.get())
                    : CompletableFuture.completedFuture(checkResults);
        }).thenApply(checkResults -> upholdingRejections(write, checkResults)));
    }

    /**
     * Many rejections may as well come from a script that repeats a wrong value, so only the caller can overrule them. Going
     * back, and cancelling a plan, store no new value and must not be blocked.
     */
    private static CombinedCheckResults upholdingRejections(Write write, CombinedCheckResults checkResults) {
        if (checkResults.overruled().isEmpty() || write.goesBack() || write.kind().policy() == WritePolicy.CANCEL
                || write.chooses(WriteRule.CHECKED, WriteRule.Choice.ACCEPT)) {
            return checkResults;
        }
        List<CodedViolation> violations = new ArrayList<>(checkResults.overruled());
        if (write.requires(WriteRule.CHECKED)) {
            violations.add(ReasonCode.CHECK_MAY_BE_FAULTY.of().at("write"));
        }
        throw RejectedWrite.refused(violations);
    }

    private boolean lackedLeaderSince(Leadership before) {
        Leadership now = nodeClient.node().status().leadership();
        return before.leader() == null || now.leader() == null || now.term() != before.term();
    }

    /** A return to an earlier state is allowed even if it prevents a start. Then the HTTP response has a warning. */
    private CompletableFuture<CombinedCheckResults> startProblems(Write write, WriteContext context, Deadline deadline) {
        if (write.origin() != Write.Origin.HTTP
                || (!write.returnsToEarlierState(context) && write.proposalWithoutCause(context) == 0)) {
            return CompletableFuture.completedFuture(CombinedCheckResults.NOT_ASKED);
        }
        CompletableFuture<CombinedCheckResults> ofOthers = nodeClient.askingOthers(
                () -> CheckRequests.ofStart(write, context, context.secrets(write)::isSecret), false, true,
                deadline);
        List<CodedViolation> own = new NextStartRule(validator.values()).problems(write, context);
        return ofOthers.handle((checkResults, failure) -> failure == null ? checkResults
                : CombinedCheckResults.NOT_ASKED.alsoRejected(RejectedWrite.refusalsIn(failure.getCause())))
                .thenApply(checkResults -> checkResults.alsoRejected(own));
    }
}
