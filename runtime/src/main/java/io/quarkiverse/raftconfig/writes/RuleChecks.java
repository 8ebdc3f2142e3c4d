package io.quarkiverse.raftconfig.writes;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.cluster.ask.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.InternalNames;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.Transaction.Compare;
import io.quarkiverse.raftconfig.reason.ReasonCode;

/** The code of each {@link WriteRule}: the short ones are here, the others have a class. */
final class RuleChecks {
    /** A stored plan has four digits for the year. */
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

    private final WriteValidator validator;
    private final SecretReaders secretReaders;
    private final RetryDetector retries;
    private final RequiredTrials trials;
    private final RequiredApprovals approvals;
    private final NextStartRule nextStart;

    RuleChecks(WriteValidator validator, SecretReaders secretReaders, RetryDetector retries) {
        this.retries = retries;
        this.validator = validator;
        this.secretReaders = secretReaders;
        this.trials = new RequiredTrials(validator);
        this.approvals = new RequiredApprovals(validator.names());
        this.nextStart = new NextStartRule(validator.values());
    }

    /** Throws if {@code write} violates {@code rule}. Returns the write, to which the rule may have added something. */
    Write apply(WriteRule rule, Write write, WriteContext context, CombinedCheckResults checkResults) {
        UsageRules usage = new UsageRules(validator, write, context, checkResults);
        return switch (rule) {
            case TIMES -> passing(write, () -> checkTimes(write, context));
            case KEY -> passing(write, () -> requireKey(write));
            case IF_MATCH -> guarded(write, retries.beforeFirstAttempt(write, context));
            case REQUIRED_TRIAL -> trials.checked(write, context.visible());
            case APPROVAL -> approvals.checked(write);
            case RESERVED_NAMES -> passing(write, () -> refuseReservedNames(write));
            case PROPOSABLE -> passing(write, () -> RequiredApprovals.checkProposable(write));
            case SIZE -> passing(write, () -> write.kind().checkSizes(write, validator));
            case NAMES -> passing(write, () -> validator.checkNames(write, context));
            case TYPES -> passing(write, () -> validator.checkTypes(write, context));
            case NEW_VALUES -> passing(write, () -> validator.checkNewValues(write, context));
            case RIGHTS -> passing(write,
                    () -> write.rights().requireWrite(write.concerned().stream().map(Change::name).distinct().toList()));
            case CONDITIONS -> passing(write, () -> write.kind().checkConditions(write, context));
            case REVEALABLE -> passing(write, () -> checkRevealable(write, context));
            case DRIFT -> passing(write, () -> DriftSearch.check(write, context));
            case REMOVALS -> passing(write, () -> checkRemovals(write));
            case PLANNABLE -> passing(write, () -> checkPlannable(write, context));
            case NEXT_START -> passing(write, () -> nextStart.check(write, context));
            case OVERRIDES -> passing(write, () -> DriftSearch.checkOverrides(write, checkResults));
            case KNOWN_NAMES -> passing(write, usage::checkKnown);
            case USED_NAMES -> passing(write, usage::checkUsed);
            case READABLE_SECRETS -> passing(write, () -> secretReaders.check(write, context, checkResults));
            case CHECKED -> passing(write, usage::requireChecks);
            case TRIABLE -> passing(write, usage::checkTriable);
        };
    }

    private static Write passing(Write write, Runnable check) {
        check.run();
        return write;
    }

    /** Whether the rules of {@code write} need the current state: this node may lag behind. */
    boolean needCurrentState(Write write) {
        return write.rules().stream().anyMatch(rule -> switch (rule) {
            case CONDITIONS -> write.transaction().changes().stream().anyMatch(it -> isGuard(it, write));
            case REVEALABLE -> write.is(Write.Option.NOT_SECRET);
            case PLANNABLE -> !write.schedule().isNow();
            case NEXT_START -> nextStart.mayReject(write);
            case TIMES, KEY, IF_MATCH, REQUIRED_TRIAL, APPROVAL, RESERVED_NAMES, PROPOSABLE, SIZE, NAMES, TYPES, NEW_VALUES,
                    RIGHTS,
                    DRIFT, REMOVALS, OVERRIDES, KNOWN_NAMES, USED_NAMES, READABLE_SECRETS, CHECKED,
                    TRIABLE ->
                false;
        });
    }

    private void requireKey(Write write) {
        if (!write.is(Write.Option.SECRET)) {
            return;
        } else if (secretReaders.node().isFollower()) {
            throw RejectedWrite.conflict("Nothing was written, because followers can't write secrets. Send it to a member");
        } else if (!validator.encryption().isOn()) {
            throw RejectedWrite.of(RejectedWrite.Reason.CONFLICT, ReasonCode.SECRET_NEEDS_KEY.of());
        }
    }

    /** A plan would keep the secret value in clear text, and a proposal would show the new one before its approval. */
    private void checkRevealable(Write write, WriteContext context) {
        Set<String> revealed = context.secrets(write).revealed();
        if (revealed.isEmpty()) {
            return;
        }
        String names = PropertyName.shortened(revealed, name -> name);
        if (secretReaders.node().isFollower()) {
            throw RejectedWrite.conflict("Nothing was written, because followers can't change secrets. Send it to a member");
        } else if (!write.schedule().isNow()) {
            throw WriteErrors.refused("secret",
                    ReasonCode.NOT_POSSIBLE.of("can't make " + names + " readable in a change that begins or ends later"));
        } else if (!write.is(Write.Option.WITHOUT_APPROVAL)
                && write.changes().stream().map(Change::name).anyMatch(validator.names()::needsApproval)) {
            throw WriteErrors.refused("secret", ReasonCode.NOT_POSSIBLE.of("can't make " + names
                    + " readable in a change that waits for an approval. An administrator can make it without the approval"));
        }
    }

    private static void checkTimes(Write write, WriteContext context) {
        if (!write.schedule().isNow() && !write.transaction().compares().isEmpty()) {
            throw WriteErrors.refused(write.schedule().isLater() ? "at" : "until",
                    ReasonCode.NOT_POSSIBLE.of("is not possible for a transaction with a comparison"));
        } else if (!write.schedule().isNow() && write.transaction().idempotencyKey() == null) {
            requireFuture(write, context);
        }
    }

    private static void requireFuture(Write write, WriteContext context) {
        WriteSchedule schedule = write.schedule();
        boolean isHttp = write.origin() == Write.Origin.HTTP;
        TrialBeforeWrite trial = isHttp ? write.trial() : null;
        Instant now = trial == null ? context.now().wall() : context.now().wall().plus(trial.duration());
        Instant begin = schedule.begin(now);
        Instant end = schedule.until() == null ? null : schedule.until().from(begin);
        String future = isHttp ? "must be in the future" : "must be a time in the future";
        if (schedule.isLater() && !begin.isAfter(now)) {
            throw tooLate(write, "at", future);
        } else if (end != null && !end.isAfter(begin)) {
            throw tooLate(write, "until",
                    schedule.isLater() ? "must be later than at" : trial == null ? future : "must be after the trial");
        } else if ((end == null ? begin : end).isAfter(LATEST)) {
            throw WriteErrors.refused(begin.isAfter(LATEST) ? "at" : "until",
                    ReasonCode.INVALID_TIME.of("must be before the year 10000"));
        }
    }

    private static RuntimeException tooLate(Write write, String field, String message) {
        long proposal = write.kind().approvedProposal();
        if (proposal != 0) {
            return RejectedWrite.conflict(
                    "It is too late for proposal " + proposal + ": " + field + " " + message + ". Propose the change again");
        }
        return write.origin() == Write.Origin.HTTP ? RejectedWrite.invalid(field, ReasonCode.INVALID_TIME.of(message))
                : WriteErrors.refused(field, ReasonCode.INVALID_TIME.of(message));
    }

    /**
     * Without {@code If-Match}, a secret can only be created and not overwritten, because the client can't have read its value.
     * An expectation also covers a secret that is created while this write is in progress.
     */
    private Write guarded(Write write, WriteContext context) {
        if (!write.is(Write.Option.UNCONDITIONAL)) {
            return write;
        } else if (write.kind() instanceof ImportWrite) {
            throw RejectedWrite.of(RejectedWrite.Reason.NO_CONDITION, ReasonCode.IMPORT_NEEDS_REVISION.of());
        }
        SecretClassifier secrets = context.secrets(write);
        Predicate<Change> putsSecret = it -> it.value() != null && needsIfMatch(it.name(), secrets, context);
        UnaryOperator<Change> onlyIfAbsent = it -> putsSecret.test(it) ? new Change(it.name(), it.value(), Expectation.absent())
                : it;
        Change secret = write.concerned().stream().filter(putsSecret).findFirst().orElse(null);
        if (secret == null) {
            return write;
        } else if (write.kind() instanceof RollbackWrite) {
            throw RejectedWrite.of(RejectedWrite.Reason.NO_CONDITION, ReasonCode.SECRET_ROLLED_BACK.of(secret.name()));
        }
        // A compare shows that the client knows the secret, but only if the compare holds.
        Transaction transaction = write.transaction();
        Set<String> compared = transaction.compares().stream().map(Compare::name).collect(Collectors.toSet());
        return write.with(transaction.with(
                transaction.changes().stream().map(it -> compared.contains(it.name()) ? it : onlyIfAbsent.apply(it)).toList(),
                transaction.otherwise().stream().map(onlyIfAbsent).toList()));
    }

    /** The caller could read a value that was in clear text until now, so that one needs no {@code If-Match}. */
    private static boolean needsIfMatch(String name, SecretClassifier secrets, WriteContext context) {
        return secrets.isEncrypted(name) || secrets.isSecretName(name)
                || (secrets.isSecret(name) && context.stored().find(name) == null);
    }

    /** Whether {@link WriteRule#IF_MATCH} has added the expectation of {@code change}. */
    static boolean isGuard(Change change, Write write) {
        return write.is(Write.Option.UNCONDITIONAL) && write.kind().listsChanges()
                && change.expectation() instanceof Expectation.Absent;
    }

    /**
     * The same failure, unless {@link WriteRule#IF_MATCH} has caused it: then the caller learns how to overwrite the secret.
     */
    static Throwable explained(Throwable failure, Write write) {
        return failure instanceof RevisionMismatch mismatch
                && write.changes().stream().anyMatch(it -> it.name().equals(mismatch.name()) && isGuard(it, write))
                        ? RejectedWrite.of(RejectedWrite.Reason.NO_CONDITION,
                                ReasonCode.SECRET_EXISTS.of(String.valueOf(mismatch.getMessage())).with("name",
                                        mismatch.name()))
                        : failure;
    }

    private static void refuseReservedNames(Write write) {
        if (!InternalNames.areIn(write.changes())) {
            return;
        }
        // The name of a token is rejected as an invalid one.
        List<String> names = write.changes().stream().map(Change::name)
                .filter(it -> InternalNames.contain(it) && !InternalNames.isTokenOrWebhook(it))
                .toList();
        if (write.origin() == Write.Origin.HTTP) {
            WriteErrors.refuse(names.stream().filter(Proposal::isStored)
                    .map(it -> ReasonCode.NAME_OF_PROPOSAL.of().at(PropertyName.printable(it)))
                    .toList());
        }
        if (!write.kind().mayListPlans()) {
            WriteErrors.refuse(names.stream().map(it -> ReasonCode.NAME_RESERVED
                    .of(PropertyName.printable(InternalNames.propertyOf(it))).at(PropertyName.printable(it)))
                    .toList());
        }
    }

    private static void checkRemovals(Write write) {
        List<Change> removals = write.changes().stream().filter(it -> it.value() == null).toList();
        if (removals.size() > write.importSafeguards().removalsMax()) {
            throw WriteErrors.refused("maxRemovals",
                    ReasonCode.TOO_MANY_REMOVALS.of(write.importSafeguards().removalsMax(), removals.size(),
                            PropertyName.shortened(removals, Change::name)));
        }
    }

    private static void checkPlannable(Write write, WriteContext context) {
        if (write.schedule().isNow()) {
            return;
        } else if (write.transaction().idempotencyKey() != null) {
            // Only now is it known not to be a retry, whose times may be over.
            requireFuture(write, context);
        }
        for (Change change : write.transaction().changes()) {
            // A property has one plan, and a begin would replace the end.
            PlannedChange planned = context.visible().planOf(change.name());
            if (write.schedule().isLater() && planned != null && planned.kind() == PlannedChange.Kind.END) {
                throw WriteErrors.refused(change.name(), ReasonCode.END_PLANNED.of(planned.at()));
            }
            // Otherwise it would count as absent, and the end would remove it.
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
