package io.quarkiverse.raftconfig.writes.rules;

import java.time.Instant;
import java.util.List;
import java.util.Set;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.model.TrialBeforeWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;
import io.quarkiverse.raftconfig.writes.model.WritePolicy;
import io.quarkiverse.raftconfig.writes.model.WriteRule;
import io.quarkiverse.raftconfig.writes.model.WriteSchedule;

/**
 * Checks each {@link WriteRule}. The short rules are here, and the others have a class.
 *
 * @param checkResults of the other applications; only known in {@link WriteRule.Stage#AFTER_CHECK_RESULTS}
 */
public record RuleChecks(WriteValidator validator, Write write, WriteContext context,
        CombinedCheckResults checkResults) {

    /** A stored plan has four digits for the year. */
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

    /** Throws if the write violates {@code rule}. */
    public RuleFindings check(WriteRule rule) {
        return switch (rule) {
            case TIMES -> require(this::checkTimes);
            case KEY -> require(this::requireKey);
            case IF_MATCH -> require(this::requireIfMatch);
            case IF_MATCH_FOR_SECRETS -> require(() -> SecretOverwriteGuard.check(write, context));
            case REQUIRED_TRIAL -> require(() -> new RequiredTrials(validator).check(write, context.visible()));
            case TRIAL_TERMS -> require(() -> new RequiredTrials(validator).checkTerms(write, context.visible()));
            case APPROVAL -> require(this::checkApproval);
            case RESERVED_NAMES -> require(this::refuseReservedNames);
            case PROPOSABLE -> require(() -> RequiredApprovals.checkProposable(write));
            case SIZE -> require(this::checkSizes);
            case NAMES -> require(() -> validator.checkNames(write, context));
            case TYPES -> require(() -> validator.checkTypes(write, context));
            case NEW_VALUES -> require(() -> validator.checkNewValues(write, context));
            case PASSWORDS -> require(() -> PasswordRule.check(write, context));
            case RIGHTS -> require(this::checkRights);
            case DURABLE -> require(() -> validator.limits().durability().check(write, context));
            case NEW_SECRETS -> require(() -> new NewSecrets(validator).check(write, context));
            case CONDITIONS ->
                require(write.kind().policy() == WritePolicy.IMPORT ? this::checkImportCondition : this::checkConditions);
            case REVEALABLE -> require(this::checkRevealable);
            case DRIFT -> require(() -> DriftSearch.check(write, context));
            case REMOVALS -> require(this::checkRemovals);
            case PLANNABLE -> require(this::checkPlannable);
            case NEXT_START -> require(() -> new NextStartRule(validator.values()).check(write, context));
            case REHEARSED -> rehearse();
            case OVERRIDES -> require(() -> DriftSearch.checkOverrides(write, checkResults));
            case KNOWN_NAMES -> require(usage()::checkKnown);
            case USED_NAMES -> require(usage()::checkUsed);
            case READABLE_SECRETS -> require(() -> new SecretReaders(context.fleet().knownApplications(), validator)
                    .check(write, context, checkResults));
            case CHECKED -> requireChecks();
            case TRIABLE -> require(usage()::checkTriable);
        };
    }

    /** For a rule that only rejects. */
    private static RuleFindings require(Runnable check) {
        check.run();
        return RuleFindings.NONE;
    }

    /** Whether a state that lags behind is not good enough to check {@code rule}. */
    public static boolean needsCurrentState(WriteRule rule, Write write, WriteValidator validator) {
        return switch (rule) {
            case CONDITIONS -> SecretOverwriteGuard.guards(write);
            case REVEALABLE -> write.is(Write.Option.NOT_SECRET);
            case PLANNABLE -> !write.schedule().isNow();
            case NEXT_START -> new NextStartRule(validator.values()).mayReject(write);
            case REHEARSED -> new RehearsalRule(validator.values()).mayReject(write);
            default -> false;
        };
    }

    private void checkSizes() {
        switch (write.kind().policy()) {
            // Only the capacity of the store limits the total size.
            case RESTORE -> write.concerned().forEach(validator::checkSizes);
            case ROLLBACK -> validator.checkSizesOfMany("a rollback changes ", write.concerned().stream());
            case CHANGE, UNDO -> {
                if (write.is(Write.Option.COMPLETED)) {
                    validator.checkSizesOfMany("a write changes ", write.concerned().stream());
                } else if (write.kind().listsChanges()) {
                    validator.checkSizesOfTransaction(write);
                } else {
                    validator.checkSizesOfMany("an undo changes ", write.concerned().stream());
                }
            }
            // What a write plans comes on top of these limits.
            default -> validator.checkSizesOfImport(write.changes().stream());
        }
    }

    /** Only for a write that plans a change or has a guarded secret, because its failure in the log would use up its key. */
    private void checkConditions() {
        if (!write.schedule().isNow() || SecretOverwriteGuard.guards(write)) {
            WriteErrors.throwIfRejected(context.preview(write.transaction()), write.transaction());
        }
    }

    /** Saves sending a large command that would fail, unless the state must remember the failure for its key. */
    private void checkImportCondition() {
        Transaction transaction = write.transaction();
        boolean isSentInVain = transaction.idempotencyKey() == null || transaction.changes().isEmpty();
        long expected = transaction.expectedRevision();
        if (isSentInVain && expected != Transaction.ANY_REVISION
                && !context.stored().isUnchangedBelow(expected, transaction.expectedPrefix())) {
            throw new RevisionMismatch(Outcome.WHOLE_STATE, context.stored().revision());
        }
    }

    private RuleFindings rehearse() {
        Rehearser.Findings findings = new RehearsalRule(validator.values()).rehearse(write, context);
        WriteErrors.refuse(findings.brokenBeans());
        return new RuleFindings(findings.problems().isEmpty() ? List.of() : partlyChecked(), findings.inputs());
    }

    private RuleFindings requireChecks() {
        usage().requireChecks();
        // For the write of a follower, the application on this node is asked like any other.
        if (write.origin() != Write.Origin.FOLLOWER && validator.values().skipsChecksOf(write.changes())
                && write.requires(WriteRule.NEXT_START) && !write.goesBack()) {
            return new RuleFindings(partlyChecked(), CheckInputs.NONE);
        }
        return RuleFindings.NONE;
    }

    /** A missing check counts like that of another application. For a follower, the member asks the application again. */
    private List<String> partlyChecked() {
        if (context.node().isFollower()) {
            return List.of();
        }
        String application = PropertyName.printable(context.fleet().knownApplications().ownBuild().application());
        if (usage().rejectsUnchecked() && !usage().hasSecrets()) {
            throw RejectedWrite.unchecked(List.of(application), ReasonCode.UNCHECKED.of(application));
        }
        return List.of(application);
    }

    private UsageRules usage() {
        return new UsageRules(validator, write, context, checkResults);
    }

    private void requireKey() {
        if (!write.declaresSecrets()) {
            return;
        } else if (context.node().isFollower()) {
            throw RejectedWrite.of(RejectedWrite.Reason.CONFLICT, ReasonCode.NOT_POSSIBLE
                    .of("Nothing was written, because followers can't write secrets. Send it to a member"));
        } else if (validator.encryption().lacksEveryKey(context.stored())) {
            throw NewSecrets.withoutKeyOfOthers();
        } else if (!validator.encryption().isOn()) {
            throw RejectedWrite.of(RejectedWrite.Reason.CONFLICT, ReasonCode.SECRET_NEEDS_KEY.of("a write as a secret"));
        }
    }

    /** A plan would keep the secret value in clear text, and a proposal would show the new one before its approval. */
    private void checkRevealable() {
        Set<String> revealed = context.secrets(write).revealed();
        if (revealed.isEmpty()) {
            return;
        }
        String names = PropertyName.shortened(revealed, name -> name);
        if (context.node().isFollower()) {
            throw RejectedWrite.conflict("Nothing was written, because followers can't change secrets. Send it to a member");
        } else if (!write.schedule().isNow()) {
            throw WriteErrors.refused("secret",
                    ReasonCode.NOT_POSSIBLE.of("can't make " + names + " readable in a change that begins or ends later"));
        } else if (write.requires(WriteRule.APPROVAL) && !write.is(Write.Option.WITHOUT_APPROVAL)
                && write.changes().stream().map(Change::name).anyMatch(validator.names()::needsApproval)) {
            throw WriteErrors.refused("secret", ReasonCode.NOT_POSSIBLE.of("can't make " + names
                    + " readable in a change that waits for an approval. An administrator can make it without the approval"));
        }
    }

    private void checkTimes() {
        if (!write.schedule().isNow() && !write.transaction().compares().isEmpty()) {
            throw WriteErrors.refused(write.schedule().isLater() ? "at" : "until",
                    ReasonCode.NOT_POSSIBLE.of("is not possible for a transaction with a comparison"));
        } else if (!write.schedule().isNow() && write.transaction().idempotencyKey() == null) {
            requireFuture();
        }
    }

    private void requireFuture() {
        WriteSchedule schedule = write.schedule();
        boolean isHttp = write.origin() == Write.Origin.HTTP;
        TrialBeforeWrite trial = isHttp ? write.trial() : null;
        Instant now = trial == null ? context.now().wall() : context.now().wall().plus(trial.wholeDuration());
        Instant begin = schedule.begin(now);
        Instant end = schedule.until() == null ? null : schedule.until().from(begin);
        String future = isHttp ? "must be in the future" : "must be a time in the future";
        if (schedule.isLater() && !begin.isAfter(now)) {
            throw tooLate("at", future);
        } else if (end != null && !end.isAfter(begin)) {
            throw tooLate("until",
                    schedule.isLater() ? "must be later than at" : trial == null ? future : "must be after the trial");
        } else if ((end == null ? begin : end).isAfter(LATEST)) {
            throw WriteErrors.refused(begin.isAfter(LATEST) ? "at" : "until",
                    ReasonCode.INVALID_TIME.of("must be before the year 10000"));
        }
    }

    private RuntimeException tooLate(String field, String message) {
        long proposal = write.kind().approvedProposal();
        if (proposal != 0) {
            return RejectedWrite.conflict(
                    "It is too late for proposal " + proposal + ": " + field + " " + message + ". Propose the change again");
        }
        return write.origin() == Write.Origin.HTTP ? RejectedWrite.invalid(field, ReasonCode.INVALID_TIME.of(message))
                : WriteErrors.refused(field, ReasonCode.INVALID_TIME.of(message));
    }

    private void requireIfMatch() {
        if (write.is(Write.Option.UNCONDITIONAL)) {
            throw RejectedWrite.of(RejectedWrite.Reason.NO_CONDITION, ReasonCode.IMPORT_NEEDS_REVISION.of());
        }
    }

    /** A skipped trial adds words to the comment, and these count towards the limit of its length. */
    private void checkApproval() {
        new RequiredApprovals(validator.names()).check(new RequiredTrials(validator).withExemption(write));
    }

    private void checkRights() {
        write.rights().requireWrite(write.concerned().stream().map(Change::name).distinct().toList());
    }

    private void refuseReservedNames() {
        if (RecordKind.areProperties(write.changes())) {
            return;
        }
        // The name of a token is rejected as an invalid one.
        List<String> names = write.changes().stream().map(Change::name)
                .filter(it -> !RecordKind.isProperty(it) && RecordKind.of(it).isAboutProperty())
                .toList();
        if (write.origin() == Write.Origin.HTTP) {
            WriteErrors.refuse(names.stream().filter(Proposal.KIND::has)
                    .map(it -> ReasonCode.NAME_OF_PROPOSAL.of().at(PropertyName.printable(it)))
                    .toList());
        }
        if (!write.kind().mayListPlans()) {
            WriteErrors.refuse(names.stream().map(it -> ReasonCode.NAME_RESERVED
                    .of(PropertyName.printable(RecordKind.propertyOf(it))).at(PropertyName.printable(it)))
                    .toList());
        }
    }

    private void checkRemovals() {
        List<Change> removals = write.changes().stream().filter(it -> it.value() == null).toList();
        if (removals.size() > write.importSafeguards().removalsMax()) {
            throw WriteErrors.refused("maxRemovals",
                    ReasonCode.TOO_MANY_REMOVALS.of(write.importSafeguards().removalsMax(), removals.size(),
                            PropertyName.shortened(removals, Change::name)));
        }
    }

    private void checkPlannable() {
        if (write.schedule().isNow()) {
            return;
        } else if (write.transaction().idempotencyKey() != null) {
            // TIMES skips a write with a key, because the times of a retry may have passed. This write is not a retry.
            requireFuture();
        }
        for (Change change : write.transaction().changes()) {
            // A property has one plan, and a begin would replace the end.
            PlannedChange planned = context.visible().planOf(change.name());
            if (write.schedule().isLater() && planned != null && planned.kind() == PlannedChange.Kind.END) {
                throw WriteErrors.refused(change.name(), ReasonCode.END_PLANNED.of(planned.at()));
            }
            // A value that this node can't decrypt would count as absent, and the end would remove it.
            for (Property needed : Plans.withItsPlan(context.stored(), change.name())) {
                if (context.encryption().clear(needed) == null) {
                    throw WriteErrors.refused(change.name(),
                            ReasonCode.KEY_UNAVAILABLE.of("can't be planned, because its earlier value "
                                    + context.encryption().whyUnreadable(needed.value())));
                }
            }
        }
    }

}
