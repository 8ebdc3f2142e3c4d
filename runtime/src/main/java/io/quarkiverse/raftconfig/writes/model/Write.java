package io.quarkiverse.raftconfig.writes.model;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.EmbeddedPasswords;
import io.quarkiverse.raftconfig.properties.state.RecordKind;

/**
 * One write, as its caller means it: with the names of its properties, and with secrets in clear text.
 *
 * @param intent what the caller means, such as the undo of a revision. Rules read it, and it is stored as the cause
 * @param transaction the author, comment, idempotency key and conditions, and the changes unless the kind computes them
 * @param internal changes of plans and proposals that are stored already, by their internal names
 * @param trial of the new values; null for none. It can be used once
 * @param choices what the caller wants for the rules that offer a choice, such as {@code unchecked=accept}
 * @param timeout without the time of the trial
 */
public record Write(Origin origin, WriteKind kind, Cause intent, Transaction transaction, List<Change> internal,
        WriteSchedule schedule, @Nullable TrialBeforeWrite trial, WriteRights rights, ImportSafeguards importSafeguards,
        Set<Option> options, Map<WriteRule, WriteRule.Choice> choices,
        Duration timeout) {

    public enum Origin {
        /** The HTTP API of this node, which may be a member or a follower. */
        HTTP,
        /** The Java API of this node. */
        JAVA,
        /** A follower has checked and encoded it, and this member checks it again. */
        FOLLOWER,
        /** This node leads, and a plan is due. */
        LEADER
    }

    public enum Option {
        /** Checks everything, and writes nothing. */
        DRY_RUN,
        /** An administrator leaves out the trial that {@code names.trial} requires. */
        WITHOUT_TRIAL,
        /** An administrator leaves out the approval that {@code names.approval} requires. */
        WITHOUT_APPROVAL,
        /** {@code secret=true}: its values are secret, whatever their names are. */
        SECRET,
        /** {@code secret=false}: its names are no longer secret, unless the rules for names say so. */
        NOT_SECRET,
        /** {@code passwords=secret}: those of its values are secret that contain a password. */
        SECRET_PASSWORDS,
        /** {@code passwords=readable}: a password in a value does not make it secret. */
        READABLE_PASSWORDS,
        /** The request has neither {@code If-Match} nor {@code If-None-Match}. */
        UNCONDITIONAL,
        /** The caller has just made a linearizable read, so the state of this node is recent enough. */
        AFTER_READ,
        /** The follower that has sent it asks for {@link WriteRule#REHEARSED}. Only it knows the choice of its caller. */
        REHEARSED_FOR_FOLLOWER,
        /** The follower that has sent it has replaced the other forms of its lists and maps, as far as it knows them. */
        COMPLETED_BY_FOLLOWER,
        /** It has the changes that replace the other forms of its lists and maps. Those of its caller were counted before. */
        COMPLETED,
        /** Its names are as they are stored, also in an embedded store. */
        STORED_NAMES,
        /** It is stored as a proposal. Only {@code RequiredApprovals} sets this. */
        PROPOSED
    }

    /** Now and for good, without a trial, by a caller with all rights. */
    public static Write of(Origin origin, WriteKind kind, Transaction transaction, Duration timeout) {
        return new Write(origin, kind, transaction.cause(), transaction, List.of(), WriteSchedule.NOW, null, WriteRights.ALL,
                ImportSafeguards.NONE, Set.of(), Map.of(), timeout);
    }

    /** For a transaction that is encoded already: its internal names are set apart from those of properties. */
    public static Write decoded(Origin origin, WriteKind kind, Transaction encoded, Duration timeout) {
        return of(origin, kind, encoded, timeout).changing(encoded.changes());
    }

    public Write scheduled(WriteSchedule newSchedule) {
        return new Write(origin, kind, intent, transaction, internal, newSchedule, trial, rights, importSafeguards, options,
                choices, timeout);
    }

    public Write tried(@Nullable TrialBeforeWrite newTrial) {
        return new Write(origin, kind, intent, transaction, internal, schedule, newTrial, rights, importSafeguards, options,
                choices, timeout);
    }

    public Write limitedTo(WriteRights newRights) {
        return new Write(origin, kind, intent, transaction, internal, schedule, trial, newRights, importSafeguards, options,
                choices, timeout);
    }

    public Write withImportSafeguards(ImportSafeguards newSafeguards) {
        return new Write(origin, kind, intent, transaction, internal, schedule, trial, rights, newSafeguards, options, choices,
                timeout);
    }

    public Write choosing(Map<WriteRule, WriteRule.Choice> newChoices) {
        return new Write(origin, kind, intent, transaction, internal, schedule, trial, rights, importSafeguards, options,
                newChoices,
                timeout);
    }

    public Write with(Option option) {
        return with(option, true);
    }

    /** @param isSet false returns this write unchanged */
    public Write with(Option option, boolean isSet) {
        return isSet ? with(Set.of(option)) : this;
    }

    public Write with(Set<Option> added) {
        if (added.isEmpty()) {
            return this;
        }
        Set<Option> more = EnumSet.noneOf(Option.class);
        more.addAll(options);
        more.addAll(added);
        return new Write(origin, kind, intent, transaction, internal, schedule, trial, rights, importSafeguards, more, choices,
                timeout);
    }

    public Write with(Transaction newTransaction) {
        return new Write(origin, kind, intent, newTransaction, internal, schedule, trial, rights, importSafeguards, options,
                choices, timeout);
    }

    public Write as(WriteKind newKind) {
        return new Write(origin, newKind, intent, transaction, internal, schedule, trial, rights, importSafeguards, options,
                choices, timeout);
    }

    public Write intending(Cause newIntent) {
        return new Write(origin, kind, newIntent, transaction, internal, schedule, trial, rights, importSafeguards, options,
                choices, timeout);
    }

    /** @param all may have internal names */
    public Write changing(List<Change> all) {
        List<Change> ofProperties = all.stream().filter(it -> RecordKind.isProperty(it.name())).toList();
        return new Write(origin, kind, intent, transaction.with(ofProperties, transaction.otherwise()),
                all.stream().filter(it -> !RecordKind.isProperty(it.name())).toList(), schedule, trial, rights,
                importSafeguards, options, choices, timeout);
    }

    public OnHungDisk onHungDisk() {
        return origin == Origin.HTTP ? OnHungDisk.GIVE_UP : OnHungDisk.WAIT;
    }

    public boolean is(Option option) {
        return options.contains(option);
    }

    /** Whether its caller says that {@code value} is secret, whatever its name is. */
    public boolean declaresSecret(@Nullable String value) {
        return value != null && (is(Option.SECRET) || (is(Option.SECRET_PASSWORDS) && EmbeddedPasswords.areIn(value)));
    }

    /** Whether it {@link #declaresSecret declares} any of its values as secret. */
    public boolean declaresSecrets() {
        return is(Option.SECRET)
                || (is(Option.SECRET_PASSWORDS) && changes().stream().anyMatch(it -> declaresSecret(it.value())));
    }

    public boolean chooses(WriteRule rule, WriteRule.Choice choice) {
        return choices.get(rule) == choice;
    }

    /** Whether it may store names that only a later release knows. */
    public boolean acceptsUnknownNames() {
        return chooses(WriteRule.KNOWN_NAMES, WriteRule.Choice.ACCEPT);
    }

    /** Whether it only checks its changes now: as a dry run, or because they wait for an approval. */
    public boolean isOnlyChecked() {
        return is(Option.DRY_RUN) || is(Option.PROPOSED);
    }

    /** In the order in which they are checked within each stage. */
    public List<WriteRule> rules() {
        return kind.policy().rulesFor(origin);
    }

    public boolean requires(WriteRule rule) {
        return rules().contains(rule);
    }

    /** False until its kind has computed them. Internal changes count too. */
    public boolean hasChanges() {
        return !internal.isEmpty() || !changes().isEmpty();
    }

    /** The changes of both branches. */
    public List<Change> changes() {
        return transaction.allChanges();
    }

    /** What the rules check: the changes, and what it stores in plans and proposals, all by the names of their properties. */
    public List<Change> concerned() {
        List<Change> changes = changes();
        return internal.isEmpty() && RecordKind.areProperties(changes) ? changes
                : Stream.concat(changes.stream(), kind.checkedInternal(this)).map(RecordKind::meant).toList();
    }

    /** Whether it is an undo or a rollback, or approves one. */
    public boolean goesBack() {
        Cause.Kind operation = intent.operation().kind();
        return operation == Cause.Kind.UNDO || operation == Cause.Kind.ROLLBACK;
    }

    /**
     * Whether it is a rollback, or an undo after which its applications have all the values that they had before the undone
     * revision. Such a write is allowed even if it prevents the next start.
     */
    public boolean returnsToEarlierState(WriteContext context) {
        Cause operation = intent.operation();
        if (kind.policy().hasNewValues() || proposalWithoutCause(context) != 0) {
            return false;
        }
        return operation.kind() == Cause.Kind.ROLLBACK || (operation.kind() == Cause.Kind.UNDO
                && context.isAllThatDiffers(concerned(), operation.number(Cause.Detail.REVISION)));
    }

    /** The proposal that it approves, if that was made below the feature level that stores causes; otherwise 0. */
    public long proposalWithoutCause(WriteContext context) {
        long proposal = kind.approvedProposal();
        return proposal == 0 || context.stored().hasStoredCauseOf(proposal) ? 0 : proposal;
    }

    /** Without values. */
    @Override
    public String toString() {
        return kind.getClass().getSimpleName() + " from " + origin + ": " + transaction;
    }
}
