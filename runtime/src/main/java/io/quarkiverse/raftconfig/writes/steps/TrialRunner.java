package io.quarkiverse.raftconfig.writes.steps;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Reason;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Verdict;
import io.quarkiverse.raftconfig.fleet.trials.host.CoordinatedTrial;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.TrialConflicts;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.Deadline;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.model.TrialBeforeWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;
import io.quarkiverse.raftconfig.writes.rules.UsageRules;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/** Runs the trials of the writes on this node. Thread-safe. */
final class TrialRunner {
    /** The values are sent to all instances. */
    private static final int BYTES_MAX = 1 << 20;

    private final RetryingNodeClient nodeClient;
    private final WriteValidator validator;
    private final SecretWrites secrets;
    private final Set<TrialBeforeWrite> running = ConcurrentHashMap.newKeySet();
    private volatile boolean isStopping;

    TrialRunner(RetryingNodeClient nodeClient, WriteValidator validator, SecretWrites secrets) {
        this.nodeClient = nodeClient;
        this.validator = validator;
        this.secrets = secrets;
    }

    /**
     * A write whose values all instances have accepted, or that needs no trial.
     *
     * @param accepted the objections that its caller has accepted, as in {@link Cause.Detail#ACCEPTED}; null for none
     * @param trial whose values the instances use until the write has ended; null if there is none
     */
    record Passed(CheckedWrite checked, @Nullable String accepted, @Nullable CoordinatedTrial trial) {
    }

    /** Lets the instances try the values, if the write has a trial. After a success, the caller must call {@link #endAfter}. */
    CompletableFuture<Passed> tryValues(CheckedWrite checked) {
        Write write = checked.write();
        WriteContext context = checked.context();
        TrialBeforeWrite trial = write.trial();
        List<Change> tried = trial == null ? List.of()
                : new UsageRules(validator, write, context, checked.checkResults()).tried();
        if (trial == null || tried.isEmpty()) {
            return CompletableFuture.completedFuture(new Passed(checked, null, null));
        }
        WriteErrors.throwIfRejected(context.preview(write.transaction()), write.transaction());
        Deadline deadline = checked.call().deadline();
        Duration left = Duration.ofMillis(deadline.leftMillis());
        running.add(trial);
        if (isStopping) {
            trial.memberStops();
        }
        return CompletableFuture.completedFuture(write.transaction().with(tried, List.of()))
                .thenCompose(values -> secrets.encrypted(values, write, context, deadline))
                .thenCompose(values -> run(trial, values, checked, left)).whenComplete((_, failure) -> {
                    if (failure != null) {
                        running.remove(trial);
                    }
                });
    }

    /** Ends the trial when its write has been {@code sent}, so that no instance returns to the old values in between. */
    CompletableFuture<Attempt> endAfter(Passed passed, CompletableFuture<Attempt> sent) {
        CoordinatedTrial trial = passed.trial();
        if (trial == null) {
            return sent;
        }
        return sent.whenComplete((attempt, _) -> {
            trial.end(attempt instanceof EndedWrite.Succeeded made ? made.result().applied().revision() : 0);
            running.remove(passed.checked().write().trial());
        }).exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                RequestFailedException.unwrapped(failure) instanceof RevisionMismatch mismatch ? overtaken(mismatch)
                        : failure));
    }

    /** Ends the trials in progress, and each trial that begins later. */
    void endAll() {
        isStopping = true;
        running.forEach(TrialBeforeWrite::memberStops);
    }

    /**
     * Fails unless all instances agree. A later write of the properties ends the trial.
     *
     * @param transaction has the values to try; secrets are as they are stored
     * @param left of the timeout. The time of the trial does not count towards it
     */
    private CompletableFuture<Passed> run(TrialBeforeWrite asked, Transaction transaction, CheckedWrite checked,
            Duration left) {
        if (!(nodeClient.fleet() instanceof MemberFleet fleet)) {
            throw WriteErrors.refused("trial", ReasonCode.NOT_POSSIBLE
                    .of("is only possible on a member, and this node follows the members. Nothing was written. "
                            + "Send the write to one of them"));
        }
        Node node = fleet.node();
        long revision = checked.context().stored().revision();
        List<String> names = transaction.changes().stream().map(Change::name).toList();
        long proposal = checked.write().kind().approvedProposal();
        FeedFrame.About about = new FeedFrame.About(names, transaction.by(), node.status().identity().nodeId().value(),
                asked.duration().toMillis(), proposal, "");
        TrialConflicts conflicts = new TrialConflicts(names, revision);
        CoordinatedTrial trial = asked.begin(fleet, about, revision, encoded(transaction),
                () -> conflicts.existIn(node.state().visible()));
        return trial.verdict().thenApplyAsync(verdict -> {
            if (!verdict.isAgreed()) {
                asked.fail();
                throw failure(verdict, names, node.state());
            }
            WriteCall call = checked.call().until(nodeClient.deadline(left).with(checked.write().onHungDisk()));
            // A trial is skipped if no instance declares the properties.
            String accepted = verdict.reason() != Reason.AGREED || asked.accepted().isEmpty() ? null
                    : asked.accepted().stream().map(ObjectionKind::word).collect(Collectors.joining(","));
            return new Passed(checked.with(call).with(checked.checkResults().alsoUnchecked(trial.untried())), accepted, trial);
        }, checked.call().others()).toCompletableFuture().whenComplete((_, failure) -> {
            if (failure != null) {
                trial.end(0);
            }
        });
    }

    private static Bytes encoded(Transaction transaction) {
        Bytes encoded = Bytes.wrap(CommandCodec.encode(new Transaction("", null, null, transaction.changes())));
        if (encoded.length() > BYTES_MAX) {
            throw new RejectedWrite(RejectedWrite.Reason.TOO_LARGE, "a trial of " + encoded.length()
                    + " bytes; at most " + BYTES_MAX + " can be tried. Nothing was written. Split it into several writes");
        }
        return encoded;
    }

    private static RuntimeException failure(Verdict verdict, List<String> names, PublishedState now) {
        if (verdict.reason() == Reason.OBJECTED) {
            boolean isOne = names.size() == 1;
            String objections = verdict.objections().stream().map(ObjectionKind::word).collect(Collectors.joining(","));
            return RejectedWrite.refused(verdict.results().stream()
                    .map(it -> ReasonCode.TRIAL_OBJECTED.of((isOne ? "was tried: " : "has failed: ") + it.shown())
                            .with("instance", PropertyName.printable(it.instance())))
                    .map(it -> (objections.isEmpty() ? it : it.with("objections", objections))
                            .at(isOne ? PropertyName.printable(names.getFirst()) : "trial"))
                    .toList());
        } else if (verdict.reason() == Reason.STOPPING) {
            return new NoLeader(verdict.why());
        } else if (verdict.reason() == Reason.BUSY) {
            return RejectedWrite.of(RejectedWrite.Reason.TRIAL_FAILED, ReasonCode.TRIAL_BUSY.of(verdict.why()));
        } else if (verdict.reason() == Reason.OVERTAKEN) {
            Property first = names.isEmpty() ? null : now.find(names.getFirst());
            return overtaken(new RevisionMismatch(names.isEmpty() ? Outcome.WHOLE_STATE : names.getFirst(),
                    first == null ? 0 : first.revision()));
        }
        return verdict.reason() == Reason.UNJUDGED
                ? RejectedWrite.of(RejectedWrite.Reason.TRIAL_FAILED, ReasonCode.TRIAL_UNJUDGED.of(verdict.why()))
                : new RejectedWrite(RejectedWrite.Reason.TRIAL_FAILED, verdict.why());
    }

    private static RevisionMismatch overtaken(RevisionMismatch mismatch) {
        return new RevisionMismatch(mismatch.name(), mismatch.currentRevision(),
                "somebody has made a change during the trial. Nothing was written by this request: " + mismatch.getMessage());
    }
}
