package io.quarkiverse.raftconfig.writes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.properties.state.ClearState;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.properties.state.InternalNames;
import io.quarkiverse.raftconfig.properties.state.Outcome;
import io.quarkiverse.raftconfig.properties.state.PlanEvent;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StampedCommand;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.VisibleState;

/**
 * Recognizes a write whose idempotency key was used before, and finds its first result. Nothing is sent for it.
 * <p>
 * The state remembers a fingerprint of the first command. That is enough if the same write always gives the same command.
 * Plans, approvals and some rollbacks depend on the state and the time, so the history shows whether they are the same.
 *
 * @param keysAgeMillis how long a key is remembered
 */
record RetryDetector(long keysAgeMillis) {
    /** Whether {@code context} knows the key of {@code write}. A dry run ignores its key. */
    boolean mayBeOne(Write write, WriteContext context) {
        return earlier(write, context) != null;
    }

    private PublishedState.@Nullable Earlier earlier(Write write, WriteContext context) {
        return write.transaction().idempotencyKey() == null || write.is(Write.Option.DRY_RUN) ? null
                : context.stored().earlierWith(stamped(write.transaction(), context));
    }

    /** The state that the first attempt of {@code write} has changed, as far as it is known; otherwise {@code context}. */
    WriteContext beforeFirstAttempt(Write write, WriteContext context) {
        PublishedState.Earlier earlier = earlier(write, context);
        long before = earlier == null || earlier.hasFailed() ? -1 : earlier.revision() - 1;
        return before >= 0 && context.visible().reaches(before) ? context.asOf(before) : context;
    }

    private StampedCommand stamped(StampedCommand command, WriteContext context) {
        return command.stamped(new Transaction.Stamp(context.now().logMillis(), 0, keysAgeMillis));
    }

    /**
     * Null if the key is new, or has expired.
     *
     * @throws RaftConfigException if the first write was rejected, or was another write
     */
    @Nullable
    CompletedWrite firstResult(Write write, WriteContext context) {
        PublishedState.Earlier earlier = earlier(write, context);
        if (earlier == null) {
            return null;
        }
        CompletedWrite first = byFingerprint(write, earlier.revision(), context);
        boolean dependsOnState = write.target() != null || !write.schedule().isNow();
        if (first == null && dependsOnState && earlier.hasFailed()) {
            throw new RevisionMismatch(Outcome.WHOLE_STATE, context.stored().revision());
        } else if (first == null && dependsOnState && earlier.revision() > 0) {
            first = byHistory(write, earlier.revision(), context);
        }
        if (first == null) {
            throw WriteErrors.keyReused();
        }
        return first;
    }

    /**
     * For an import whose changes can't be computed again, because the history no longer has the revision that it expects. It
     * is a retry if its key has made the next one.
     */
    boolean hasMadeNextRevision(Write write, WriteContext context) {
        PublishedState.Earlier earlier = earlier(write, context);
        return earlier != null && earlier.revision() == write.transaction().expectedRevision() + 1;
    }

    private @Nullable CompletedWrite byFingerprint(Write write, long revision, WriteContext context) {
        VisibleState state = context.visible();
        // A follower adds its name to the author, which the fingerprint does not cover.
        Revision made = revision < state.oldestRevision() ? null : state.findRevision(revision);
        for (StampedCommand command : commands(write, revision, context)) {
            Outcome outcome = context.stored().answerTo(stamped(made == null ? command : command.named(made.by()), context));
            if (outcome != null) {
                WriteErrors.throwIfRejected(outcome, command);
                if (outcome instanceof Outcome.Applied applied && !applied.succeeded() && write.is(Write.Option.PROPOSED)) {
                    throw WriteErrors.compareFailed((Transaction) command, applied);
                }
                return OutcomeDecoder.of(write, outcome, context, state);
            }
        }
        return null;
    }

    /** What the first attempt may have sent. It may have encrypted its secrets with another key, or not at all. */
    private List<? extends StampedCommand> commands(Write write, long revision, WriteContext context) {
        Transaction asked = write.transaction();
        if (write.target() instanceof Target.EarlierRevision to) {
            // As a transaction without changes if there was nothing to do.
            return List.of(to.asCommand(asked), asked.with(List.of(), List.of()));
        } else if (write.target() != null) {
            return List.of();
        }
        Predicate<String> marked = beforeFirstAttempt(write, context).secretsIn(write);
        if (write.is(Write.Option.PROPOSED)) {
            return context.encryption().copies(CommandEncoder.ofProposal(write), marked);
        }
        List<Transaction> forms = new ArrayList<>();
        if (write.trial() == null && write.schedule().isNow()) {
            forms.add(asked);
        } else if (write.trial() != null) {
            // A write that has changed nothing has made no revision.
            LongStream.of(revision - 1, revision).filter(it -> it >= 0 && context.visible().reaches(it))
                    .forEach(it -> forms.add(CommandEncoder.ifUnchanged(asked, context.asOf(it))));
            forms.removeIf(it -> !write.schedule().isNow() && it.changes().stream().anyMatch(change -> change.value() != null));
        } else if (asked.changes().stream().allMatch(it -> it.value() == null)) {
            // To remove absent properties needs no plan.
            forms.add(ClearState.EMPTY.planned(asked, write.schedule().at(), write.schedule().until(), false));
        }
        return forms.stream().flatMap(it -> context.encryption().copies(it, marked).stream())
                // A write that has stored these values in clear text was another one.
                .filter(it -> !write.is(Write.Option.SECRET) || it.clearTextNames().findAny().isEmpty()).toList();
    }

    private static @Nullable CompletedWrite byHistory(Write write, long revision, WriteContext context) {
        VisibleState state = context.visible();
        if (write.target() instanceof Target.EarlierRevision to) {
            return ofRollback(to, revision, context);
        } else if (write.target() instanceof Target.PlanOfProperty plan) {
            return ofCancel(plan.name(), revision, state);
        } else if (write.target() instanceof Target.OpenProposal open) {
            return ofApproval(open.revision(), revision, state);
        }
        return write.is(Write.Option.PROPOSED) ? null : ofScheduled(write, revision, context);
    }

    /** It is the same write if it has planned the same values. A duration gives another time now, so times don't count. */
    private static @Nullable CompletedWrite ofScheduled(Write write, long revision, WriteContext context) {
        VisibleState state = context.visible();
        Revision made = state.findRevision(revision);
        if (made == null || state.planEvents(revision).isEmpty() || made.changes().isEmpty() != write.schedule().isLater()) {
            return null;
        }
        Map<String, Outcome.Result> clear = results(revision, context.clear());
        Map<String, Outcome.Result> shown = write.schedule().isLater() ? clear : results(revision, state);
        List<Outcome.Result> results = new ArrayList<>();
        for (Change change : write.transaction().changes()) {
            Outcome.Result first = clear.get(change.name());
            Property property = first == null ? state.at(revision).get(change.name()).orElse(null) : first.property();
            if (first == null ? change.value() != null || property != null
                    : !Objects.equals(change.value(), property == null ? null : property.value())) {
                return null;
            }
            // The removal of an absent property is not in the history.
            results.add(shown.getOrDefault(change.name(), new Outcome.Result(change.name(), null, false)));
        }
        return results.containsAll(shown.values()) ? repeated(revision, results) : null;
    }

    /** By name, what {@code revision} has written, or planned to begin. */
    private static Map<String, Outcome.Result> results(long revision, VisibleState state) {
        Revision made = Objects.requireNonNull(state.findRevision(revision));
        Map<String, Outcome.Result> results = new LinkedHashMap<>();
        made.changes().forEach(it -> results.put(it.name(), new Outcome.Result(it.name(), it.after(), it.before() != null)));
        for (PlanEvent event : state.planEvents(revision)) {
            PlannedChange plan = event.plan();
            if (event.type() == PlanEvent.Type.PLANNED && plan.kind() == PlannedChange.Kind.BEGIN) {
                results.putIfAbsent(plan.name(),
                        OutcomeDecoder.planned(new Change(plan.name(), plan.value(), Expectation.none()),
                                made, state.at(revision).get(plan.name()).orElse(null)));
            }
        }
        return results;
    }

    /** A rollback that was sent as a transaction is the same if it has left the properties as they were at that revision. */
    private static @Nullable CompletedWrite ofRollback(Target.EarlierRevision to, long revision, WriteContext context) {
        ClearState state = context.clear();
        CompletedWrite made = OutcomeDecoder.ofRollback(new Outcome.RolledBack(revision, true, true), context.visible());
        if (to.revision() >= revision) {
            return null;
        } else if (revision < state.oldestRevision()) {
            // Nothing is left to compare. With approvals, most rollbacks are transactions.
            return context.encryption().names().haveApprovals() ? made : null;
        }
        Proposal proposal = context.visible().proposalMadeAt(revision);
        // The holder of a token lacks the revisions of other applications.
        List<PropertyChange> changes = Optional.ofNullable(state.findRevision(revision)).map(Revision::changes)
                .orElse(List.of());
        List<String> names = proposal != null ? proposal.names()
                : Stream.concat(changes.stream().map(PropertyChange::name),
                        state.planEvents(revision).stream().map(it -> it.plan().name())).toList();
        if (names.isEmpty() || !names.stream().allMatch(it -> it.startsWith(to.prefix()))) {
            return null;
        } else if (proposal != null) {
            return CompletedWrite.of(proposal, true);
        } else if (!state.reaches(to.revision())) {
            return context.encryption().names().haveApprovals() ? made : null;
        }
        ConfigTable afterEnds = state.lastingAt(to.revision());
        return state.diff(to.revision(), revision, to.prefix()).stream().allMatch(it -> afterEnds.get(it.name())
                .map(Property::value).equals(Optional.ofNullable(it.after()).map(Property::value))) ? made : null;
    }

    private static @Nullable CompletedWrite ofApproval(long proposed, long revision, VisibleState state) {
        Proposal proposal = state.endedProposals().filter(it -> it.end().revision() == revision).map(Proposal.Ended::proposal)
                .filter(it -> it.revision() == proposed).findFirst().orElse(null);
        if (proposal == null) {
            return null;
        }
        Map<String, Outcome.Result> made = results(revision, state);
        // The removal of an absent property is not in the history.
        return repeated(revision, proposal.changes().stream().map(Change::name).filter(it -> !InternalNames.contain(it))
                .map(it -> made.getOrDefault(it, new Outcome.Result(it, null, false))).toList());
    }

    private static @Nullable CompletedWrite ofCancel(String name, long revision, VisibleState state) {
        Proposal proposal = state.proposalMadeAt(revision);
        if (proposal != null) {
            return proposal.names().equals(List.of(name)) ? CompletedWrite.of(proposal, true) : null;
        }
        List<PlannedChange> cancelled = state.planEvents(revision).stream()
                .filter(it -> it.type() == PlanEvent.Type.CANCELLED && it.plan().name().equals(name)).map(PlanEvent::plan)
                .toList();
        return cancelled.isEmpty() ? null : repeated(revision, List.of()).cancelling(cancelled);
    }

    private static CompletedWrite repeated(long revision, List<Outcome.Result> results) {
        return CompletedWrite.of(new Outcome.Applied(revision, true, results, true));
    }
}
