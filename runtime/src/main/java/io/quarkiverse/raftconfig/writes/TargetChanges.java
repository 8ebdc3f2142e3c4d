package io.quarkiverse.raftconfig.writes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Refused.Violation;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.properties.name.Name;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.Encryption;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.EncryptedValue;
import io.quarkiverse.raftconfig.properties.state.InternalNames;
import io.quarkiverse.raftconfig.properties.state.Outcome;
import io.quarkiverse.raftconfig.properties.state.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.Token;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.VisibleState;

/** Finds the changes of a write that has a {@link Target}. */
final class TargetChanges {
    private static final int VIOLATIONS_MAX = 20;

    private TargetChanges() {
    }

    /** The same write, with its changes in {@code context}. */
    static Write of(Write write, WriteContext context) {
        Target target = write.target();
        if (target instanceof Target.EarlierRevision earlier) {
            return write.changing(back(earlier, write.origin(), context));
        } else if (target instanceof Target.OpenProposal open) {
            return write.changing(ending(open, write.kind() == Write.Kind.APPROVAL, context));
        } else if (target instanceof Target.PlanOfProperty plan) {
            return write.changing(cancelling(plan.name(), context));
        } else if (target instanceof Target.WholeApplication application) {
            return write.changing(retiring(application.name(), context));
        } else if (target instanceof Target.WholeBackup whole) {
            return write.changing(restoring(whole.backup(), context.encryption()));
        }
        throw new AssertionError("unhandled target: " + target);
    }

    /** Without proposals: a rollback neither ends open ones nor brings others back. */
    private static List<Change> back(Target.EarlierRevision to, Write.Origin origin, WriteContext context) {
        PublishedState state = context.stored();
        if (to.revision() > state.revision()) {
            throw origin != Write.Origin.HTTP ? new RevisionMismatch(Outcome.WHOLE_STATE, state.revision())
                    : new RejectedWrite(RejectedWrite.Reason.NOT_FOUND,
                            "There is no revision " + to.revision() + " yet. The newest is " + state.revision());
        }
        // A value that follows an end comes from its plan, and only the name of the plan decrypts it.
        Map<String, Property> origins = new HashMap<>();
        state.back(to.revision(), to.prefix(), Clocks.NOTHING_IS_OVER).stream().map(PropertyChange::after)
                .filter(it -> it != null && EncryptedValue.isEncrypted(it.value()))
                .sorted(Comparator.comparing(it -> Plans.isPlan(it.name()))).forEach(it -> origins.put(it.value(), it));
        List<Change> changes = new ArrayList<>();
        List<Violation> unreadable = new ArrayList<>();
        for (PropertyChange change : state.back(to.revision(), to.prefix(), context.now())) {
            Property then = change.after();
            if (!Proposal.isStored(change.name())) {
                String value = then == null ? null
                        : clear(origins.getOrDefault(then.value(), then), context.encryption(), unreadable);
                // People must not undo a change that was approved just now.
                changes.add(new Change(change.name(), value,
                        origin == Write.Origin.HTTP ? context.unchanged(change.name()) : Expectation.none()));
            }
        }
        WriteErrors.refuse(unreadable);
        return changes;
    }

    /** @param approves whether its changes are made; otherwise it is only removed */
    private static List<Change> ending(Target.OpenProposal open, boolean approves, WriteContext context) {
        VisibleState state = context.visible();
        Proposal proposal = state.proposal(open.revision());
        if (proposal == null || (approves && !state.holds(proposal))) {
            throw new RevisionMismatch(proposal == null ? Outcome.WHOLE_STATE : proposal.names().get(0), state.revision());
        }
        String retired = proposal.retires();
        if (approves && retired != null) {
            return retiring(retired, context);
        }
        List<Change> changes = new ArrayList<>();
        List<Violation> unreadable = new ArrayList<>();
        for (int i = 0; approves && i < proposal.changes().size(); i++) {
            Change change = proposal.changes().get(i);
            Property part = Objects.requireNonNull(context.stored().find(proposal.stored().get(i)));
            changes.add(new Change(change.name(), change.value() == null ? null : clear(part, context.encryption(), unreadable),
                    Expectation.none()));
        }
        WriteErrors.refuse(unreadable);
        changes.addAll(proposal.removal());
        return changes;
    }

    /** A proposal that also has the names of others stays. */
    private static List<Change> retiring(String application, WriteContext context) {
        PublishedState state = context.stored();
        String prefix = Name.withProfile(application, "");
        List<Change> changes = new ArrayList<>();
        state.properties().keySet().stream().filter(name -> Plans.nameOf(name).startsWith(prefix))
                .forEach(name -> changes.add(new Change(name, null, Expectation.none())));
        Proposal.in(state).stream().filter(it -> it.isBelow(prefix)).forEach(it -> changes.addAll(it.removal()));
        Token.in(state).stream().filter(it -> it.scope().application().equals(application))
                .forEach(it -> changes.add(it.withdrawal()));
        if (changes.isEmpty()) {
            throw new RejectedWrite(RejectedWrite.Reason.NOT_FOUND, "The store has nothing of the application " + application);
        }
        return changes;
    }

    /** Needs no value, so a plan that this node can't decrypt can be cancelled too. */
    private static List<Change> cancelling(String name, WriteContext context) {
        Transaction cancelled = Plans.cancelled(context.stored(), name);
        if (cancelled == null) {
            throw new RejectedWrite(RejectedWrite.Reason.NOT_FOUND, "Nothing is planned for " + name);
        }
        return cancelled.changes();
    }

    /** A damaged plan is no reason to reject a backup: it can be cancelled afterwards. No rule concerns tokens. */
    private static List<Change> restoring(Backup backup, Encryption encryption) {
        List<Change> changes = new ArrayList<>();
        List<Violation> unreadable = new ArrayList<>();
        for (Property property : backup.state().properties().values()) {
            if (!Token.isStored(property.name()) && (!Plans.isPlan(property.name()) || !encryption.isDamaged(property))) {
                changes.add(new Change(property.name(), clear(property, encryption, unreadable), Expectation.none()));
            }
        }
        WriteErrors.refuse(unreadable);
        return changes;
    }

    /** @param unreadable gets a violation if this node can't decrypt it; then the result is null */
    private static @Nullable String clear(Property stored, Encryption encryption, List<Violation> unreadable) {
        Property clear = encryption.clear(stored);
        if (clear == null && unreadable.size() < VIOLATIONS_MAX) {
            unreadable.add(new Violation(PropertyName.printable(InternalNames.propertyOf(stored.name())),
                    encryption.whyUnreadable(stored.value())));
        }
        return clear == null ? null : clear.value();
    }
}
