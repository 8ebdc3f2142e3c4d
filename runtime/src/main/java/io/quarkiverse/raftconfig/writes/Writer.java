package io.quarkiverse.raftconfig.writes;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.Refused.Violation;
import io.quarkiverse.raftconfig.cluster.ask.model.Inquiry;
import io.quarkiverse.raftconfig.cluster.ask.model.Verdicts;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.node.call.CallingThread;
import io.quarkiverse.raftconfig.cluster.node.call.Deadline;
import io.quarkiverse.raftconfig.cluster.node.call.NodeCalls;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.Outcome;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.Scope;
import io.quarkiverse.raftconfig.properties.state.StampedCommand;
import io.quarkiverse.raftconfig.properties.state.StoreCapacity;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.smallrye.mutiny.Uni;

/**
 * Takes every write through the same steps. Thread-safe.
 *
 * <pre>
 * step                     in                                  left out
 * 1  check                 RuleChecks, as listed by the Policy
 * 2  read                  a linearizable read                 if no rule needs the current state
 * 3  a retry?              Retries                             without an idempotency key
 * 4  check with the state  RuleChecks
 * 5  ask                   the other applications; UsageRules  the question, if there is only one
 * 6  try                   TrialBeforeWrite                    without a trial
 * 7  encode                Encoding, SecretWrites
 * 8  propose               the leader
 * </pre>
 *
 * The changes of a {@link Target} are only known after the read, so such a write takes step 1 after step 3. A dry run ends
 * after step 5, and so does a write that needs an approval: its proposal is written instead.
 */
public final class Writer {
    private final NodeCalls calls;
    private final Node node;
    private final WriteValidator validator;
    private final RetryDetector retries;
    private final RuleChecks ruleChecks;
    private final CommandEncoder encoder;
    private final SecretWrites secrets;
    /** Those in progress on this node. */
    private final Set<TrialBeforeWrite> trials = ConcurrentHashMap.newKeySet();

    public Writer(NodeCalls calls, WriteValidator validator) {
        this.calls = calls;
        this.node = calls.node();
        this.validator = validator;
        this.retries = new RetryDetector(validator.limits().keysAgeMillis());
        this.ruleChecks = new RuleChecks(validator, new SecretReaders(node, validator), retries);
        this.encoder = new CommandEncoder(node, validator.encryption());
        this.secrets = new SecretWrites(calls, validator.encryption());
    }

    /** As the other method, and completes on {@link CallingThread#answers} of the subscriber. */
    public Uni<CompletedWrite> write(Write write) {
        return write(write, calls.thread()::answers);
    }

    /**
     * Makes all changes of {@code write} or none, for each subscriber.
     *
     * @param answers returns where the result is delivered
     * @return fails with a {@link RaftConfigException}, a {@link RejectedWrite}, or with that of {@link Write#rights}
     */
    public Uni<CompletedWrite> write(Write write, Supplier<Executor> answers) {
        return Uni.createFrom().deferred(() -> {
            PendingWrite pending = new PendingWrite(withOwnKey(write), calls);
            Uni<CompletedWrite> result = AuditLog
                    .of(pending, Uni.createFrom().completionStage(() -> steps(pending)).emitOn(answers.get()))
                    .map(completed -> completed.with(pending.verdicts, pending.startProblems))
                    .onFailure().transform(failure -> RuleChecks.explained(failure, pending.write));
            TrialBeforeWrite trial = write.trial();
            return trial == null ? result : result.onCancellation().invoke(trial::takeBack);
        });
    }

    /** The holder of a token for one application has idempotency keys of its own, and gets no others. */
    private Write withOwnKey(Write write) {
        Scope scope = calls.scope();
        String key = write.transaction().idempotencyKey();
        return scope == null || key == null ? write : write.with(write.transaction().withKey(scope.keyOf(key)));
    }

    private CompletableFuture<CompletedWrite> steps(PendingWrite pending) {
        return checkAndRead(pending, context -> {
            CompletedWrite first = sendsNothing(pending.write) ? null : retries.firstResult(pending.write, context);
            return (first != null ? repeated(pending, first)
                    : checkAfterRead(pending, context).thenCompose(asked -> carryOut(pending, context)))
                    .thenApply(completed -> SecretWrites.masked(completed, pending.write, context));
        });
    }

    /** A retry is not checked again, but its response says who uses the values. */
    private CompletableFuture<CompletedWrite> repeated(PendingWrite pending, CompletedWrite first) {
        return calls.askingOthers(() -> Inquiry.ofUsage(node.state().revision(), first.names()), false, true, pending.deadline)
                .thenAccept(pending::judged).thenApply(asked -> first);
    }

    /**
     * Steps 1 to 5, for the write of a follower, which sends its own command.
     *
     * @param command as the follower has sent it
     * @param isCopy whether the follower has sent it before, maybe to another member, which may still make it
     */
    CompletableFuture<Verdicts> check(Write write, StampedCommand command, boolean isCopy) {
        PendingWrite pending = new PendingWrite(write, calls);
        return checkAndRead(pending, context -> {
            if (context.stored().remembers(command)) {
                // The state answers it with its first outcome.
                return CompletableFuture.completedFuture(null);
            }
            return isCopy ? checkCopy(pending, context) : checkAfterRead(pending, context);
        }).thenApply(asked -> pending.verdicts);
    }

    /** Other applications are asked again only if the write must not be made without their checks. */
    private CompletableFuture<Void> checkCopy(PendingWrite pending, WriteContext context) {
        return CompletableFuture.completedFuture(context).thenCompose(same -> {
            if (validator.limits().rejectsUnchecked()) {
                return checkAfterRead(pending, context);
            }
            applyToTarget(pending, context);
            apply(pending, context, WriteRule.Stage.AFTER_READ);
            return CompletableFuture.<Void> completedFuture(null);
        }).exceptionallyCompose(failure -> {
            Throwable cause = failure.getCause();
            return CompletableFuture.failedFuture(cause instanceof Refused || cause instanceof NoLeader
                    ? new OutcomeUnknown(
                            "this member rejects the write, but another one may have made it: " + cause.getMessage())
                    : failure);
        });
    }

    /**
     * Steps 1 and 2.
     *
     * @param next the following steps. If they have more to do than to send the write, they run on a thread that may block,
     *        because validators may
     */
    private <T> CompletableFuture<T> checkAndRead(PendingWrite pending, Function<WriteContext, CompletableFuture<T>> next) {
        WriteContext local = context(node.state());
        Write asked = pending.asked;
        pending.write = asked.target() instanceof Target.WholeBackup ? TargetChanges.of(asked, local)
                : Undo.recognized(asked, local);
        if (!hasChangesFromState(asked)) {
            apply(pending, local, WriteRule.Stage.BEFORE_READ);
        }
        Write write = pending.write;
        // A follower itself makes the read for its dry run.
        boolean needsRead = write.target() != null || ruleChecks.needCurrentState(write)
                || (write.isOnlyChecked() && write.origin() != Write.Origin.FOLLOWER) || isBranchUnclear(write, local);
        pending.dependsOnState = needsRead;
        boolean isKnownRetry = retries.mayBeOne(write, local);
        if (!needsRead && !isKnownRetry) {
            return next.apply(local);
        } else if (isKnownRetry || write.is(Write.Option.AFTER_READ)) {
            return CompletableFuture.completedFuture(local).thenComposeAsync(next, pending.others);
        }
        return calls.reading(ReadOptions.LINEARIZABLE, pending.deadline)
                .thenComposeAsync(state -> next.apply(context(state)), pending.others);
    }

    /**
     * Whether other applications might check their next start with the wrong branch, or skip that check for an undo, because
     * this node lags behind. If they get the only branch, the check is at worst needless.
     */
    private boolean isBranchUnclear(Write write, WriteContext local) {
        Transaction transaction = write.transaction();
        return !transaction.compares().isEmpty() && WritePolicy.requires(WriteRule.OTHER_APPLICATIONS, write)
                && node instanceof MemberNode member && member.knowsOtherBuilds()
                && (Undo.goesBack(write, local) || !transaction.otherwise().isEmpty()
                        || CheckRequests.comparesFail(transaction, local));
    }

    private static boolean hasChangesFromState(Write write) {
        return write.target() != null && !(write.target() instanceof Target.WholeBackup);
    }

    /** Steps 4 and 5. */
    private CompletableFuture<Void> checkAfterRead(PendingWrite pending, WriteContext context) {
        applyToTarget(pending, context);
        pending.write = Undo.recognized(pending.write, context);
        apply(pending, context, WriteRule.Stage.AFTER_READ);
        Write write = pending.write;
        return !WritePolicy.requires(WriteRule.OTHER_APPLICATIONS, write) ? CompletableFuture.completedFuture(null)
                : ask(write, context, pending.deadline).thenAccept(verdicts -> {
                    pending.judged(verdicts);
                    apply(pending, context, WriteRule.Stage.AFTER_VERDICTS);
                }).thenAcceptBoth(startProblems(write, context, pending.deadline), (accepted, start) -> {
                    pending.startProblems = start.violations();
                    pending.judged(pending.verdicts.withGapsOf(start));
                });
    }

    /** A return to an earlier state is allowed even if it prevents a start. Then the HTTP response has a warning. */
    private CompletableFuture<Verdicts> startProblems(Write write, WriteContext context, Deadline deadline) {
        boolean mayBeRollback = write.kind() == Write.Kind.ROLLBACK || write.kind() == Write.Kind.APPROVAL;
        if (write.origin() != Write.Origin.HTTP || (!mayBeRollback && !Undo.restoresState(write, context))) {
            return CompletableFuture.completedFuture(Verdicts.NOT_ASKED);
        }
        CompletableFuture<Verdicts> ofOthers = calls.askingOthers(
                () -> CheckRequests.ofStart(write, context, context.secretsIn(write)), false, true,
                deadline);
        List<Violation> own = new NextStartRule(validator.values()).problems(write, context);
        return ofOthers.handle((verdicts, failure) -> failure != null && failure.getCause() instanceof Refused refused
                ? Verdicts.NOT_ASKED.alsoRejected(refused.violations())
                : failure == null ? verdicts : Verdicts.NOT_ASKED).thenApply(verdicts -> verdicts.alsoRejected(own));
    }

    private CompletableFuture<Verdicts> ask(Write write, WriteContext context, Deadline deadline) {
        return CheckRequests.hidingOtherApplications(write,
                calls.askingOthers(() -> CheckRequests.of(write, context, context.secretsIn(write)),
                        write.origin() == Write.Origin.FOLLOWER, write.isOnlyChecked(), deadline));
    }

    /** Step 1 of a write whose changes are computed from the state. */
    private void applyToTarget(PendingWrite pending, WriteContext context) {
        if (hasChangesFromState(pending.write)) {
            pending.write = TargetChanges.of(pending.write, context);
            apply(pending, context, WriteRule.Stage.BEFORE_READ);
        }
    }

    private void apply(PendingWrite pending, WriteContext context, WriteRule.Stage stage) {
        for (WriteRule rule : WritePolicy.of(pending.write.kind(), pending.write.origin())) {
            if (rule.stage() == stage && (rule != WriteRule.NEXT_START || pending.dependsOnState)) {
                pending.rule = rule;
                pending.write = ruleChecks.apply(rule, pending.write, context, pending.verdicts);
            }
        }
        pending.rule = null;
    }

    /** Steps 6 to 8. */
    private CompletableFuture<CompletedWrite> carryOut(PendingWrite pending, WriteContext context) {
        Write write = pending.write;
        if (write.target() instanceof Target.WholeBackup whole) {
            return new BackupRestorer(calls, validator).restore(whole.backup(), pending, context.stored());
        } else if (sendsNothing(write)) {
            return CompletableFuture.completedFuture(CompletedWrite.of(context.preview(write.transaction())));
        } else if (write.is(Write.Option.DRY_RUN)) {
            return preview(pending, context)
                    .thenApply(outcome -> OutcomeDecoder.of(write, outcome, context, context.visible()));
        } else if (write.is(Write.Option.PROPOSED)) {
            return preview(pending, context).thenCompose(outcome -> storeProposal(pending, (Outcome.Applied) outcome, context));
        } else if (node.isFollower() && new UsageRules(validator, write, context, pending.verdicts).rejectsUnchecked()) {
            // Only a dry run shows a follower in time who checks the write.
            return checkOnMember(pending, encoder.ofChanges(write, context), context)
                    .thenCompose(checked -> tryAndSend(pending, context));
        }
        return tryAndSend(pending, context);
    }

    private CompletableFuture<CompletedWrite> tryAndSend(PendingWrite pending, WriteContext context) {
        Write write = pending.write;
        TrialBeforeWrite trial = write.trial();
        List<Change> tried = trial == null ? List.of() : new UsageRules(validator, write, context, pending.verdicts).tried();
        if (trial == null || tried.isEmpty()) {
            return send(pending, encoder.ofChanges(write, context), context, pending.deadline);
        }
        WriteErrors.throwIfRejected(context.preview(write.transaction()), write.transaction());
        Duration left = Duration.ofMillis(pending.deadline.leftMillis());
        trials.add(trial);
        return secrets.encrypted(write.transaction().with(tried, List.of()), write, context, pending.deadline)
                .thenCompose(values -> trial.before(node, values, pending, context.stored().revision(),
                        () -> send(pending, encoder.ofChanges(write, context), context, calls.deadline(left))))
                .whenComplete((completed, failure) -> trials.remove(trial));
    }

    /** An import of what the store has already. */
    private static boolean sendsNothing(Write write) {
        return write.kind() == Write.Kind.IMPORT && write.transaction().changes().isEmpty();
    }

    /** The outcome that the changes would have now. On a follower, a member checks them too. */
    private CompletableFuture<Outcome> preview(PendingWrite pending, WriteContext context) {
        StampedCommand command = encoder.ofChanges(pending.write, context);
        CompletableFuture<WriteContext> accepted = !node.isFollower() ? CompletableFuture.completedFuture(context)
                : checkOnMember(pending, command, context);
        return accepted.thenApply(checked -> {
            String full = new StoreCapacity(validator.limits().store()).refusal(command, checked.stored());
            if (full != null) {
                throw new LimitExceeded(LimitExceeded.Kind.STORE_FULL, full);
            }
            Outcome outcome = checked.preview(command);
            WriteErrors.throwIfRejected(outcome, command);
            return outcome;
        });
    }

    /** On a follower: a member makes a dry run of {@code command}, and asks the applications. */
    private CompletableFuture<WriteContext> checkOnMember(PendingWrite pending, StampedCommand command, WriteContext context) {
        return calls
                .readingForDryRun(SecretWrites.withPlaceholders(command, context.secretsIn(pending.write)), pending.deadline,
                        pending::judged)
                .thenApplyAsync(later -> {
                    new UsageRules(validator, pending.write, context, pending.verdicts).requireChecks();
                    return context;
                }, pending.others);
    }

    /** @param preview the outcome that the changes would have now */
    private CompletableFuture<CompletedWrite> storeProposal(PendingWrite pending, Outcome.Applied preview,
            WriteContext context) {
        Write write = pending.write;
        if (preview.results().stream().allMatch(it -> it.property() == null && !it.existed())) {
            throw new RejectedWrite(RejectedWrite.Reason.NOT_FOUND,
                    "There is no property " + PropertyName.shortened(write.transaction().changes(), Change::name));
        }
        return calls.raisingFeatureLevel(
                write.kind() == Write.Kind.RETIRE ? FeatureLevel.RETIREMENTS : FeatureLevel.PROPOSALS, pending.deadline)
                .thenComposeAsync(obstacle -> {
                    if (!obstacle.isEmpty()) {
                        throw RejectedWrite.conflict("The change needs the approval of a second person, but " + obstacle
                                + ". An administrator can write it at once with approval=none and a comment");
                    }
                    return send(pending, CommandEncoder.ofProposal(write), context, pending.deadline);
                }, pending.others);
    }

    private CompletableFuture<CompletedWrite> send(PendingWrite pending, StampedCommand command, WriteContext context,
            Deadline deadline) {
        CompletableFuture<? extends StampedCommand> encrypted = command instanceof Transaction transaction
                ? secrets.encrypted(encoder.withBegunDurations(transaction, context.secretsIn(pending.write)), pending.write,
                        context, deadline)
                : CompletableFuture.completedFuture(command);
        CompletableFuture<Outcome> applied = encrypted
                .thenCompose(encoded -> calls.proposingOnce(encoded, deadline, pending::judged));
        // The outcome arrives on the loop, which only has time for that of a plain write.
        boolean isPlain = pending.write.kind() == Write.Kind.CHANGE && pending.write.schedule().isNow();
        return applied.thenCompose(outcome -> isPlain && outcome instanceof Outcome.Applied
                ? ended(pending, command, outcome, context)
                : applied.thenComposeAsync(same -> ended(pending, command, outcome, context), pending.others));
    }

    private CompletableFuture<CompletedWrite> ended(PendingWrite pending, StampedCommand command, Outcome outcome,
            WriteContext context) {
        Write write = pending.write;
        if (outcome instanceof Outcome.KeyReused) {
            // This node had not applied the first attempt when this one began. Now it has.
            CompletedWrite first = retries.firstResult(write, context(node.state()));
            return first == null ? CompletableFuture.failedFuture(WriteErrors.keyReused())
                    : CompletableFuture.completedFuture(first);
        } else if (isOutdated(write, outcome) && write.transaction().idempotencyKey() == null) {
            return steps(pending);
        }
        WriteErrors.throwIfRejected(outcome, command);
        if (outcome instanceof Outcome.Applied applied && !applied.succeeded() && write.transaction().compares().isEmpty()) {
            // The compares are those of a plan or a proposal.
            throw WriteErrors.compareFailed((Transaction) command, applied);
        }
        pending.outcome = outcome;
        if (write.kind() == Write.Kind.ROLLBACK && !write.is(Write.Option.PROPOSED)) {
            validator.encryption().broughtBack("a rollback", node.state());
        }
        return CompletableFuture.completedFuture(OutcomeDecoder.of(write, outcome, context, node.state().visible()));
    }

    /** Whether the command has failed only because the state has changed since it was encoded. */
    private static boolean isOutdated(Write write, Outcome outcome) {
        if (write.is(Write.Option.PROPOSED) || write.trial() != null) {
            return false;
        } else if (write.kind() == Write.Kind.ROLLBACK || write.kind() == Write.Kind.CANCEL) {
            return outcome instanceof Outcome.Mismatch mismatch && !mismatch.name().equals(Outcome.WHOLE_STATE);
        }
        return write.kind() == Write.Kind.CHANGE && !write.schedule().isNow() && outcome instanceof Outcome.Applied applied
                && !applied.succeeded();
    }

    private WriteContext context(PublishedState state) {
        return new WriteContext(state, validator.encryption(), node.clocks());
    }

    /** As {@link RetryDetector#hasMadeNextRevision}, by the state of this node. */
    public boolean hasMadeNextRevision(Write write) {
        return retries.hasMadeNextRevision(withOwnKey(write), context(node.state()));
    }

    /** What {@link WriteRule#NEXT_START} would find in {@code changes}, by the state of this node. May block. */
    public List<Violation> problemsOfNextStart(List<Change> changes) {
        return new NextStartRule(validator.values()).problems(changes, false, validator.encryption().clear(node.state()));
    }

    /** What {@link WriteRule#OTHER_APPLICATIONS} and {@link WriteRule#KNOWN_NAMES} would find, by the state of this node. */
    public Uni<List<Violation>> problemsOfOtherApplications(Write write) {
        WriteContext context = context(node.state());
        return Uni.createFrom()
                .completionStage(() -> ask(write.with(Write.Option.DRY_RUN), context, calls.deadline(write.timeout())))
                .invoke(verdicts -> new UsageRules(validator, write, context, verdicts).checkKnown())
                .replaceWith(List.<Violation> of())
                .onFailure(Refused.class).recoverWithItem(Refused::violations);
    }

    /** Ends the trials in progress, because the node is stopping. */
    public void endTrials() {
        trials.forEach(TrialBeforeWrite::takeBack);
    }

    WriteValidator validator() {
        return validator;
    }
}
