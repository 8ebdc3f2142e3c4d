package io.quarkiverse.raftconfig.writes.steps;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.kinds.CommandEncoder;
import io.quarkiverse.raftconfig.writes.kinds.RestoreWrite;
import io.quarkiverse.raftconfig.writes.model.ImportDrift;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteKind;
import io.quarkiverse.raftconfig.writes.model.WriteRule;
import io.quarkiverse.raftconfig.writes.rules.NextStartRule;
import io.quarkiverse.raftconfig.writes.rules.RehearsalRule;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/**
 * Takes every write through the same steps. Read from {@link #write} downwards: the steps act in the order of their numbers.
 * Each gets an immutable value and returns the next one, or rejects the write with an exception. What differs between the kinds
 * of writes is in the subclasses of {@link WriteKind}. Thread-safe.
 */
public final class Writer {

    private final RetryingNodeClient nodeClient;
    private final WriteValidator validator;
    private final RuleStages rules;
    private final WriteResolver resolver;
    private final OtherApplicationsCheck applications;
    private final WriteContextReader reader;
    private final RetryDetector retries;
    private final BackupRestorer backups;
    private final DryRunner dryRuns;
    private final LoginTrial logins;
    private final TrialRunner trials;
    private final CommandSender sender;

    public Writer(RetryingNodeClient nodeClient, WriteValidator validator) {
        SecretWrites secrets = new SecretWrites(nodeClient, validator);
        this.nodeClient = nodeClient;
        this.validator = validator;
        this.rules = new RuleStages(validator);
        this.resolver = new WriteResolver(validator, rules);
        this.applications = new OtherApplicationsCheck(nodeClient, validator, rules);
        this.reader = new WriteContextReader(nodeClient, validator, rules, applications);
        this.retries = new RetryDetector(nodeClient, validator);
        this.backups = new BackupRestorer(nodeClient, validator);
        this.dryRuns = new DryRunner(nodeClient, validator);
        this.logins = new LoginTrial(nodeClient, validator);
        this.trials = new TrialRunner(nodeClient, validator, secrets);
        this.sender = new CommandSender(nodeClient, secrets, reader, retries,
                new RecheckingSender(nodeClient, reader, applications, rules));
    }

    /**
     * Makes all changes of {@code write} or none. Call this on the thread of the API's caller.
     *
     * @return completes on any thread, also if the write has failed. {@link EndedWrite#report} then gives the result
     */
    public CompletableFuture<EndedWrite> write(Write write) {
        Write asked = retries.withScopedKey(CommandEncoder.withSupportedCondition(write, nodeClient.node()));
        return repeatUntilEnded(WriteCall.of(asked, nodeClient));
    }

    /** The only place where a write begins again. Its deadline ends this loop. */
    private CompletableFuture<EndedWrite> repeatUntilEnded(WriteCall call) {
        return CompletableFuture.completedFuture(call).thenCompose(this::attempt)
                .exceptionally(failure -> EndedWrite.Failed.of(call.asked(), failure))
                .thenCompose(attempt -> switch (attempt) {
                    case EndedWrite ended -> CompletableFuture.completedFuture(ended);
                    case Attempt.Outdated(WriteCall again) -> repeatUntilEnded(again);
                });
    }

    private CompletableFuture<Attempt> attempt(WriteCall call) {
        // 1. Check the changes that the caller has listed, under their stored names.
        WriteContext local = reader.local();
        Write asked = StoredNames.of(call.asked(), local);
        Write draft = resolver.draft(asked, local);

        // 2. Read the current state, if stored values matter.
        WriteContextReader.StateNeed need = reader.needOf(call.asked(), draft, local);
        Executor afterRead = need.executorAfterRead(call);
        return reader.read(call, need, local).thenComposeAsync(context -> {
            if (!StoredNames.of(call.asked(), context).transaction().equals(asked.transaction())) {
                return CompletableFuture.<Attempt> completedFuture(new Attempt.Outdated(call));
            }

            // 3. End a retry with its first result.
            if (retries.isRetry(draft, context)) {
                return retries.answer(call, draft, context);
            }
            // 4. Resolve the write: add the changes that follow from the state.
            return checkAndCarryOut(call, resolver.resolve(asked, draft, context, need.dependsOnState()));
        }, afterRead);
    }

    private CompletableFuture<Attempt> checkAndCarryOut(WriteCall call, ResolvedWrite resolved) {
        return CompletableFuture.completedFuture(resolved)
                // 5. Check the added changes as in step 1, and then the rules that need the state.
                .thenApply(_ -> rules.checkWithState(call, resolved))
                // 6. Ask the other applications, and check the rules that need their answers.
                .thenCompose(applications::ask)
                .thenCompose(this::carryOut)
                .exceptionally(failure -> EndedWrite.Failed.of(resolved.write(), failure));
    }

    private CompletableFuture<Attempt> carryOut(CheckedWrite checked) {
        // 7. End a write that has no command for its changes: a restore, an empty import, a dry run, or a proposal.
        Write write = checked.write();
        if (write.kind() instanceof RestoreWrite restore) {
            return backups.restore(restore.backup(), checked);
        } else if (write.kind().sendsNothing(write)) {
            return CompletableFuture.completedFuture(dryRuns.answerUnchanged(checked));
        } else if (write.is(Write.Option.DRY_RUN)) {
            return dryRuns.answer(checked);
        } else if (write.is(Write.Option.PROPOSED)) {
            return dryRuns.requireProposable(checked).thenComposeAsync(sender::sendProposal, checked.call().others());
        }
        // 8. On a follower, let a member check the write first if the caller requires all checks.
        return dryRuns.requireChecksOfMember(checked)
                // 9. Open one connection with a new login for a database.
                .thenCompose(logins::tryLogins)
                // 10. Let the instances try the values, if the write has a trial.
                .thenCompose(trials::tryValues)
                .thenCompose(passed -> {
                    // 11. Encode and encrypt the command, send it to the leader, and make the result of its outcome.
                    CompletableFuture<Attempt> sent = sender.sendChanges(passed.checked(), passed.accepted());
                    // 12. End the trial.
                    return trials.endAfter(passed, sent);
                });
    }

    /** Where the calling thread gets its results. */
    public Executor answers() {
        return nodeClient.thread().answers();
    }

    /** What would be secret in a write now, by the state of this node. */
    public SecretClassifier secrets() {
        return reader.local().classifier();
    }

    /** As {@link RetryDetector#revisionOfFirstAttempt}, by the state of this node. */
    public @Nullable Long revisionOfFirstAttempt(Write write) {
        return retries.revisionOfFirstAttempt(retries.withScopedKey(write), reader.local());
    }

    /** What {@link WriteRule#NEXT_START} would find in {@code changes}, by the state of this node. May block. */
    public List<CodedViolation> problemsOfNextStart(List<Change> changes) {
        return new NextStartRule(validator.values()).problems(changes, false, reader.local().decrypted());
    }

    /** What {@link WriteRule#REHEARSED} would reject, by the state of this node. May block. */
    public List<CodedViolation> problemsOfBeans(Write write) {
        return new RehearsalRule(validator.values()).rehearse(write, reader.local()).brokenBeans();
    }

    /** As {@link OtherApplicationsCheck#problems}, by the state of this node. */
    public CompletableFuture<List<CodedViolation>> problemsOfOtherApplications(Write write) {
        return applications.problems(write, reader.local());
    }

    /** As {@link OtherApplicationsCheck#overrides}, by the state of this node. */
    public CompletableFuture<List<ImportDrift>> overridesOfOtherApplications(Write write) {
        return applications.overrides(write, reader.local());
    }

    /** @throws RejectedWrite if this node has data already, so that no backup can be restored */
    public void requireEmptyStore() {
        BackupRestorer.requireEmpty(nodeClient.node().state());
    }

    /** Ends the trials in progress, because the node is stopping. */
    public void endTrials() {
        trials.endAll();
    }

    /** By the state of this node. */
    public WriteContext localContext() {
        return reader.local();
    }

    public FollowerWriteRecheck recheck() {
        return new FollowerWriteRecheck(nodeClient, resolver, rules, reader, applications, logins);
    }

    public WriteValidator validator() {
        return validator;
    }
}
