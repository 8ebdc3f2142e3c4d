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
    private final Retries retries;
    private final RuleChecks ruleChecks;
    private final Encoding encoding;
    private final SecretWrites secrets;
    /** Those in progress on this node. */
    private final Set<TrialBeforeWrite> trials = ConcurrentHashMap.newKeySet();

    public Writer(NodeCalls calls, WriteValidator validator) {
        this.calls = calls;
        this.node = calls.node();
        this.validator = validator;
        this.retries = new Retries(validator.limits().keysAgeMillis());
        this.ruleChecks = new RuleChecks(validator, new SecretReaders(node, validator), retries);
        this.encoding = new Encoding(node, validator.encryption());
        this.secrets = new SecretWrites(calls, validator.encryption());
    }

    /** As the other method, and completes on {@link CallingThread#answers} of the subscriber. */
    public Uni<Written> write(Write write) {
        return write(write, calls.thread()::answers);
    }

    /**
     * Makes all changes of {@code write} or none, for each subscriber.
     *
     * @param answers returns where the result is delivered
     * @return fails with a {@link RaftConfigException}, a {@link RejectedWrite}, or with that of {@link Write#rights}
     */
    public Uni<Written> write(Write write, Supplier<Executor> answers) {
        return Uni.createFrom().deferred(() -> {
            Attempt attempt = new Attempt(withOwnKey(write), calls);
            Uni<Written> result = Audit
                    .of(attempt, Uni.createFrom().completionStage(() -> steps(attempt)).emitOn(answers.get()))
                    .map(written -> written.with(attempt.verdicts, attempt.startProblems))
                    .onFailure().transform(failure -> RuleChecks.explained(failure, attempt.write));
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

    private CompletableFuture<Written> steps(Attempt attempt) {
        return checkAndRead(attempt, basis -> {
            Written first = sendsNothing(attempt.write) ? null : retries.firstResult(attempt.write, basis);
            return (first != null ? repeated(attempt, first)
                    : checkAfterRead(attempt, basis).thenCompose(asked -> carryOut(attempt, basis)))
                    .thenApply(written -> SecretWrites.masked(written, attempt.write, basis));
        });
    }

    /** A retry is not checked again, but its response says who uses the values. */
    private CompletableFuture<Written> repeated(Attempt attempt, Written first) {
        return calls.askingOthers(() -> Inquiry.ofUsage(node.state().revision(), first.names()), false, true, attempt.deadline)
                .thenAccept(attempt::judged).thenApply(asked -> first);
    }

    /**
     * Steps 1 to 5, for the write of a follower, which sends its own command.
     *
     * @param command as the follower has sent it
     * @param isCopy whether the follower has sent it before, maybe to another member, which may still make it
     */
    CompletableFuture<Verdicts> check(Write write, StampedCommand command, boolean isCopy) {
        Attempt attempt = new Attempt(write, calls);
        return checkAndRead(attempt, basis -> {
            if (basis.stored().remembers(command)) {
                // The state answers it with its first outcome.
                return CompletableFuture.completedFuture(null);
            }
            return isCopy ? checkCopy(attempt, basis) : checkAfterRead(attempt, basis);
        }).thenApply(asked -> attempt.verdicts);
    }

    /** Other applications are asked again only if the write must not be made without their checks. */
    private CompletableFuture<Void> checkCopy(Attempt attempt, Basis basis) {
        return CompletableFuture.completedFuture(basis).thenCompose(same -> {
            if (validator.limits().rejectsUnchecked()) {
                return checkAfterRead(attempt, basis);
            }
            applyToTarget(attempt, basis);
            apply(attempt, basis, Rule.Stage.AFTER_READ);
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
    private <T> CompletableFuture<T> checkAndRead(Attempt attempt, Function<Basis, CompletableFuture<T>> next) {
        Basis local = basis(node.state());
        Write asked = attempt.asked;
        attempt.write = asked.target() instanceof Target.WholeBackup ? TargetChanges.of(asked, local)
                : Undo.recognized(asked, local);
        if (!hasChangesFromState(asked)) {
            apply(attempt, local, Rule.Stage.BEFORE_READ);
        }
        Write write = attempt.write;
        // A follower itself makes the read for its dry run.
        boolean needsRead = write.target() != null || ruleChecks.needCurrentState(write)
                || (write.isOnlyChecked() && write.origin() != Write.Origin.FOLLOWER) || isBranchUnclear(write, local);
        attempt.dependsOnState = needsRead;
        boolean isKnownRetry = retries.mayBeOne(write, local);
        if (!needsRead && !isKnownRetry) {
            return next.apply(local);
        } else if (isKnownRetry || write.is(Write.Option.AFTER_READ)) {
            return CompletableFuture.completedFuture(local).thenComposeAsync(next, attempt.others);
        }
        return calls.reading(ReadOptions.LINEARIZABLE, attempt.deadline)
                .thenComposeAsync(state -> next.apply(basis(state)), attempt.others);
    }

    /**
     * Whether other applications might check their next start with the wrong branch, or skip that check for an undo, because
     * this node lags behind. If they get the only branch, the check is at worst needless.
     */
    private boolean isBranchUnclear(Write write, Basis local) {
        Transaction transaction = write.transaction();
        return !transaction.compares().isEmpty() && Policy.requires(Rule.OTHER_APPLICATIONS, write)
                && node instanceof MemberNode member && member.knowsOtherBuilds()
                && (Undo.goesBack(write, local) || !transaction.otherwise().isEmpty()
                        || Inquiries.comparesFail(transaction, local));
    }

    private static boolean hasChangesFromState(Write write) {
        return write.target() != null && !(write.target() instanceof Target.WholeBackup);
    }

    /** Steps 4 and 5. */
    private CompletableFuture<Void> checkAfterRead(Attempt attempt, Basis basis) {
        applyToTarget(attempt, basis);
        attempt.write = Undo.recognized(attempt.write, basis);
        apply(attempt, basis, Rule.Stage.AFTER_READ);
        Write write = attempt.write;
        return !Policy.requires(Rule.OTHER_APPLICATIONS, write) ? CompletableFuture.completedFuture(null)
                : ask(write, basis, attempt.deadline).thenAccept(verdicts -> {
                    attempt.judged(verdicts);
                    apply(attempt, basis, Rule.Stage.AFTER_VERDICTS);
                }).thenAcceptBoth(startProblems(write, basis, attempt.deadline), (accepted, start) -> {
                    attempt.startProblems = start.violations();
                    attempt.judged(attempt.verdicts.withGapsOf(start));
                });
    }

    /** A return to an earlier state is allowed even if it prevents a start. Then the HTTP response has a warning. */
    private CompletableFuture<Verdicts> startProblems(Write write, Basis basis, Deadline deadline) {
        boolean mayBeRollback = write.kind() == Write.Kind.ROLLBACK || write.kind() == Write.Kind.APPROVAL;
        if (write.origin() != Write.Origin.HTTP || (!mayBeRollback && !Undo.restoresState(write, basis))) {
            return CompletableFuture.completedFuture(Verdicts.NOT_ASKED);
        }
        CompletableFuture<Verdicts> ofOthers = calls.askingOthers(
                () -> Inquiries.ofStart(write, basis, basis.secretsIn(write)), false, true,
                deadline);
        List<Violation> own = new StartAfterWrite(validator.values()).problems(write, basis);
        return ofOthers.handle((verdicts, failure) -> failure != null && failure.getCause() instanceof Refused refused
                ? Verdicts.NOT_ASKED.alsoRejected(refused.violations())
                : failure == null ? verdicts : Verdicts.NOT_ASKED).thenApply(verdicts -> verdicts.alsoRejected(own));
    }

    private CompletableFuture<Verdicts> ask(Write write, Basis basis, Deadline deadline) {
        return Inquiries.hidingOtherApplications(write,
                calls.askingOthers(() -> Inquiries.of(write, basis, basis.secretsIn(write)),
                        write.origin() == Write.Origin.FOLLOWER, write.isOnlyChecked(), deadline));
    }

    /** Step 1 of a write whose changes are computed from the state. */
    private void applyToTarget(Attempt attempt, Basis basis) {
        if (hasChangesFromState(attempt.write)) {
            attempt.write = TargetChanges.of(attempt.write, basis);
            apply(attempt, basis, Rule.Stage.BEFORE_READ);
        }
    }

    private void apply(Attempt attempt, Basis basis, Rule.Stage stage) {
        for (Rule rule : Policy.of(attempt.write.kind(), attempt.write.origin())) {
            if (rule.stage() == stage && (rule != Rule.NEXT_START || attempt.dependsOnState)) {
                attempt.rule = rule;
                attempt.write = ruleChecks.apply(rule, attempt.write, basis, attempt.verdicts);
            }
        }
        attempt.rule = null;
    }

    /** Steps 6 to 8. */
    private CompletableFuture<Written> carryOut(Attempt attempt, Basis basis) {
        Write write = attempt.write;
        if (write.target() instanceof Target.WholeBackup whole) {
            return new Restores(calls, validator).restore(whole.backup(), attempt, basis.stored());
        } else if (sendsNothing(write)) {
            return CompletableFuture.completedFuture(Written.of(basis.preview(write.transaction())));
        } else if (write.is(Write.Option.DRY_RUN)) {
            return preview(attempt, basis).thenApply(outcome -> Results.of(write, outcome, basis, basis.visible()));
        } else if (write.is(Write.Option.PROPOSED)) {
            return preview(attempt, basis).thenCompose(outcome -> storeProposal(attempt, (Outcome.Applied) outcome, basis));
        } else if (node.isFollower() && new UsageRules(validator, write, basis, attempt.verdicts).rejectsUnchecked()) {
            // Only a dry run shows a follower in time who checks the write.
            return checkOnMember(attempt, encoding.ofChanges(write, basis), basis)
                    .thenCompose(checked -> tryAndSend(attempt, basis));
        }
        return tryAndSend(attempt, basis);
    }

    private CompletableFuture<Written> tryAndSend(Attempt attempt, Basis basis) {
        Write write = attempt.write;
        TrialBeforeWrite trial = write.trial();
        List<Change> tried = trial == null ? List.of() : new UsageRules(validator, write, basis, attempt.verdicts).tried();
        if (trial == null || tried.isEmpty()) {
            return send(attempt, encoding.ofChanges(write, basis), basis, attempt.deadline);
        }
        Rejections.throwIfRejected(basis.preview(write.transaction()), write.transaction());
        Duration left = Duration.ofMillis(attempt.deadline.leftMillis());
        trials.add(trial);
        return secrets.encrypted(write.transaction().with(tried, List.of()), write, basis, attempt.deadline)
                .thenCompose(values -> trial.before(node, values, attempt, basis.stored().revision(),
                        () -> send(attempt, encoding.ofChanges(write, basis), basis, calls.deadline(left))))
                .whenComplete((written, failure) -> trials.remove(trial));
    }

    /** An import of what the store has already. */
    private static boolean sendsNothing(Write write) {
        return write.kind() == Write.Kind.IMPORT && write.transaction().changes().isEmpty();
    }

    /** The outcome that the changes would have now. On a follower, a member checks them too. */
    private CompletableFuture<Outcome> preview(Attempt attempt, Basis basis) {
        StampedCommand command = encoding.ofChanges(attempt.write, basis);
        CompletableFuture<Basis> accepted = !node.isFollower() ? CompletableFuture.completedFuture(basis)
                : checkOnMember(attempt, command, basis);
        return accepted.thenApply(checked -> {
            String full = new StoreCapacity(validator.limits().store()).refusal(command, checked.stored());
            if (full != null) {
                throw new LimitExceeded(LimitExceeded.Kind.STORE_FULL, full);
            }
            Outcome outcome = checked.preview(command);
            Rejections.throwIfRejected(outcome, command);
            return outcome;
        });
    }

    /** On a follower: a member makes a dry run of {@code command}, and asks the applications. */
    private CompletableFuture<Basis> checkOnMember(Attempt attempt, StampedCommand command, Basis basis) {
        return calls
                .readingForDryRun(SecretWrites.withPlaceholders(command, basis.secretsIn(attempt.write)), attempt.deadline,
                        attempt::judged)
                .thenApplyAsync(later -> {
                    new UsageRules(validator, attempt.write, basis, attempt.verdicts).requireChecks();
                    return basis;
                }, attempt.others);
    }

    /** @param preview the outcome that the changes would have now */
    private CompletableFuture<Written> storeProposal(Attempt attempt, Outcome.Applied preview, Basis basis) {
        Write write = attempt.write;
        if (preview.results().stream().allMatch(it -> it.property() == null && !it.existed())) {
            throw new RejectedWrite(RejectedWrite.Reason.NOT_FOUND,
                    "There is no property " + PropertyName.shortened(write.transaction().changes(), Change::name));
        }
        return calls.raisingFeatureLevel(
                write.kind() == Write.Kind.RETIRE ? FeatureLevel.RETIREMENTS : FeatureLevel.PROPOSALS, attempt.deadline)
                .thenComposeAsync(obstacle -> {
                    if (!obstacle.isEmpty()) {
                        throw RejectedWrite.conflict("The change needs the approval of a second person, but " + obstacle
                                + ". An administrator can write it at once with approval=none and a comment");
                    }
                    return send(attempt, Encoding.ofProposal(write), basis, attempt.deadline);
                }, attempt.others);
    }

    private CompletableFuture<Written> send(Attempt attempt, StampedCommand command, Basis basis, Deadline deadline) {
        CompletableFuture<? extends StampedCommand> encrypted = command instanceof Transaction transaction
                ? secrets.encrypted(encoding.withBegunDurations(transaction, basis.secretsIn(attempt.write)), attempt.write,
                        basis, deadline)
                : CompletableFuture.completedFuture(command);
        CompletableFuture<Outcome> applied = encrypted
                .thenCompose(encoded -> calls.proposingOnce(encoded, deadline, attempt::judged));
        // The outcome arrives on the loop, which only has time for that of a plain write.
        boolean isPlain = attempt.write.kind() == Write.Kind.CHANGE && attempt.write.schedule().isNow();
        return applied.thenCompose(outcome -> isPlain && outcome instanceof Outcome.Applied
                ? ended(attempt, command, outcome, basis)
                : applied.thenComposeAsync(same -> ended(attempt, command, outcome, basis), attempt.others));
    }

    private CompletableFuture<Written> ended(Attempt attempt, StampedCommand command, Outcome outcome, Basis basis) {
        Write write = attempt.write;
        if (outcome instanceof Outcome.KeyReused) {
            // This node had not applied the first attempt when this one began. Now it has.
            Written first = retries.firstResult(write, basis(node.state()));
            return first == null ? CompletableFuture.failedFuture(Rejections.keyReused())
                    : CompletableFuture.completedFuture(first);
        } else if (isOutdated(write, outcome) && write.transaction().idempotencyKey() == null) {
            return steps(attempt);
        }
        Rejections.throwIfRejected(outcome, command);
        if (outcome instanceof Outcome.Applied applied && !applied.succeeded() && write.transaction().compares().isEmpty()) {
            // The compares are those of a plan or a proposal.
            throw Rejections.compareFailed((Transaction) command, applied);
        }
        attempt.outcome = outcome;
        if (write.kind() == Write.Kind.ROLLBACK && !write.is(Write.Option.PROPOSED)) {
            validator.encryption().broughtBack("a rollback", node.state());
        }
        return CompletableFuture.completedFuture(Results.of(write, outcome, basis, node.state().visible()));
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

    private Basis basis(PublishedState state) {
        return new Basis(state, validator.encryption(), node.clocks());
    }

    /** As {@link Retries#hasMadeNextRevision}, by the state of this node. */
    public boolean hasMadeNextRevision(Write write) {
        return retries.hasMadeNextRevision(withOwnKey(write), basis(node.state()));
    }

    /** What {@link Rule#NEXT_START} would find in {@code changes}, by the state of this node. May block. */
    public List<Violation> problemsOfNextStart(List<Change> changes) {
        return new StartAfterWrite(validator.values()).problems(changes, false, validator.encryption().clear(node.state()));
    }

    /** What {@link Rule#OTHER_APPLICATIONS} and {@link Rule#KNOWN_NAMES} would find, by the state of this node. */
    public Uni<List<Violation>> problemsOfOtherApplications(Write write) {
        Basis basis = basis(node.state());
        return Uni.createFrom()
                .completionStage(() -> ask(write.with(Write.Option.DRY_RUN), basis, calls.deadline(write.timeout())))
                .invoke(verdicts -> new UsageRules(validator, write, basis, verdicts).checkKnown())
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
