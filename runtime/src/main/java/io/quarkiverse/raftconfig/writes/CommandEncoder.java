package io.quarkiverse.raftconfig.writes;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.properties.secrets.Encryption;
import io.quarkiverse.raftconfig.properties.state.EncryptedValue;
import io.quarkiverse.raftconfig.properties.state.PlannedTime;
import io.quarkiverse.raftconfig.properties.state.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StampedCommand;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.raft.FeatureLevel;

/** Makes the command of a write that has passed its rules: with the internal names of plans and proposals, in clear text. */
record CommandEncoder(Node node, Encryption encryption) {
    /** The command that makes the changes of {@code write}, or plans them. */
    StampedCommand ofChanges(Write write, WriteContext context) {
        Transaction asked = write.transaction();
        if (write.target() instanceof Target.EarlierRevision to && isLeftToState(to, write.origin(), context)) {
            return to.asCommand(asked);
        }
        Transaction planned = write.schedule().isNow() ? asked : planned(asked, write.schedule(), context);
        Transaction whole = withInternal(planned, write);
        boolean isTried = write.trial() != null && !write.isOnlyChecked();
        if (!isTried && write.kind() != Write.Kind.APPROVAL) {
            return whole;
        }
        // Only the compares show that a property is unchanged whose change begins later.
        return ifUnchanged(whole, context).comparing(write.schedule().isLater() ? planned.compares() : List.of(), List.of())
                .expecting(isTried ? Transaction.ANY_REVISION : asked.expectedRevision());
    }

    /** The command that stores {@code write} as a proposal. It does not depend on the state. */
    static Transaction ofProposal(Write write) {
        if (write.kind() == Write.Kind.RETIRE) {
            return Proposal.retiring(write.transaction()
                    .with(Stream.concat(write.changes(), write.checkedInternal()).toList(), List.of()));
        }
        TrialBeforeWrite trial = write.trial();
        long millis = trial == null ? 0 : trial.duration().toMillis();
        String lasts = trial == null ? null : millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
        return Proposal.proposing(withInternal(write.transaction(), write),
                new Proposal.Options(lasts, write.schedule().begins(), write.schedule().ends()));
    }

    private static Transaction withInternal(Transaction transaction, Write write) {
        return write.internal().isEmpty() ? transaction
                : transaction.with(Stream.concat(transaction.changes().stream(), write.internal().stream()).toList(),
                        transaction.otherwise());
    }

    /**
     * Whether the state can find the changes of a rollback itself, when it applies it. Otherwise they are sent as a
     * transaction: the state would remove a proposal that is made just now, or let one person undo what two have just approved.
     */
    private boolean isLeftToState(Target.EarlierRevision to, Write.Origin origin, WriteContext context) {
        boolean meetsApprovals = encryption.names().haveApprovals()
                && (origin == Write.Origin.HTTP || Proposal.areBelow(to.prefix()));
        return !meetsApprovals && !needsTransaction(to, context.stored());
    }

    /** The state would restore or end proposals, and give a property an encrypted value that is bound to a plan. */
    static boolean needsTransaction(Target.EarlierRevision to, PublishedState state) {
        return state.back(to.revision(), to.prefix(), Clocks.NOTHING_IS_OVER).stream()
                .anyMatch(it -> Proposal.isStored(it.name())
                        || (Plans.isPlan(it.name()) && it.after() != null && EncryptedValue.isEncrypted(it.after().value())));
    }

    /** Below {@link FeatureLevel#PLANS_OF_STATE}, a duration becomes a time by the clock of this node. */
    private Transaction planned(Transaction write, WriteSchedule schedule, WriteContext context) {
        if (node.status().reads(FeatureLevel.PLANS_OF_STATE)) {
            return context.clear().planned(write, schedule.at(), schedule.until(), false);
        }
        Instant begin = schedule.begin(Instant.ofEpochMilli(node.wallClockMillis()));
        return context.clear().planned(write, schedule.isLater() ? PlannedTime.at(begin) : null,
                schedule.until() == null ? null : PlannedTime.at(schedule.until().from(begin)), true);
    }

    /**
     * The same, but its durations begin now if it has secrets to encrypt. The state would rename their plans, and members of
     * earlier versions could not decrypt them then (ADR 0094).
     */
    Transaction withBegunDurations(Transaction command, Predicate<String> isSecret) {
        if (!encryption.isOn() || !Plans.areMadeBy(command) || !Encryption.hasSecret(command, isSecret)
                || !(node instanceof MemberNode member && member.knowsLogTime())) {
            return command;
        }
        return Plans.begun(command, node.clocks());
    }

    /** The same write, if each property is still as it is in {@code context}. */
    static Transaction ifUnchanged(Transaction transaction, WriteContext context) {
        return transaction.with(transaction.changes().stream()
                .map(it -> new Change(it.name(), it.value(), context.unchanged(it.name()))).toList(), List.of())
                .expecting(Transaction.ANY_REVISION);
    }
}
