package io.quarkiverse.raftconfig.writes.kinds;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PlanEvent;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;

/** The reverse of {@link CommandEncoder}: turns the outcome of a command into the result of the write that the caller meant. */
public final class OutcomeDecoder {
    private OutcomeDecoder() {
    }

    /**
     * @param outcome the state has accepted the command, or would accept it
     * @param before the state against which the write was checked
     * @param after a state that has the outcome
     */
    public static CompletedWrite decode(Write write, Outcome outcome, WriteContext before, ClientVisibleState after) {
        return write.is(Write.Option.PROPOSED) ? ofProposal((Outcome.Applied) outcome, after)
                : write.kind().result(write, outcome, before, after);
    }

    private static CompletedWrite ofProposal(Outcome.Applied applied, ClientVisibleState after) {
        List<Property> parts = applied.results().stream().map(Outcome.Result::property).filter(Objects::nonNull).toList();
        Proposal made = parts.isEmpty() ? after.proposalMadeAt(applied.revision()) : Proposal.in(parts).getFirst();
        return CompletedWrite.of(Objects.requireNonNull(made, "a proposal in the history"), applied.repeated());
    }

    static CompletedWrite ofTransaction(Write write, Outcome.Applied applied, WriteContext before) {
        return CompletedWrite.of(new Outcome.Applied(applied.revision(), applied.succeeded(), results(write, applied, before),
                applied.repeated()));
    }

    /** By name, what {@code revision} has written, or planned to begin. */
    static Map<String, Outcome.Result> resultsInHistory(long revision, ClientVisibleState state) {
        Revision made = Objects.requireNonNull(state.findRevision(revision));
        Map<String, Outcome.Result> results = new LinkedHashMap<>();
        made.changes().forEach(it -> results.put(it.name(), new Outcome.Result(it.name(), it.after(), it.before() != null)));
        for (PlanEvent event : state.planEvents(revision)) {
            PlannedChange plan = event.plan();
            if (event.type() == PlanEvent.Type.PLANNED && plan.kind() == PlannedChange.Kind.BEGIN) {
                results.putIfAbsent(plan.name(),
                        planned(new Change(plan.name(), plan.value(), Expectation.none()),
                                made, state.at(revision).get(plan.name()).orElse(null)));
            }
        }
        return results;
    }

    /** Those of properties only. */
    private static List<Outcome.Result> results(Write write, Outcome.Applied outcome, WriteContext before) {
        if (!write.schedule().isLater() || !outcome.tellsAll()) {
            return outcome.results().stream().filter(it -> RecordKind.isProperty(it.name())).toList();
        }
        Map<String, Property> plans = new HashMap<>();
        outcome.results().stream().map(Outcome.Result::property).filter(Objects::nonNull)
                .forEach(it -> plans.put(Plans.nameOf(it.name()), it));
        return write.transaction().changes().stream().map(change -> {
            Property plan = plans.get(change.name());
            return plan == null ? new Outcome.Result(change.name(), null, false)
                    : planned(change, new Revision(plan.revision(), plan.modifiedBy(), plan.modifiedAt(), plan.comment(),
                            List.of()), before.stored().find(change.name()));
        }).toList();
    }

    /**
     * The property as planned, with the version that it has until then: 0 if it does not exist.
     *
     * @param plan the revision that has planned {@code change}
     * @param now the property before the plan is made
     */
    static Outcome.Result planned(Change change, Revision plan, @Nullable Property now) {
        Property planned = change.value() == null ? null
                : new Property(change.name(), change.value(), plan.revision(), now == null ? 0 : now.createdRevision(),
                        now == null ? 0 : now.version(), plan.by(), plan.at(), plan.comment());
        return new Outcome.Result(change.name(), planned, true);
    }

    /** A later write of a property cancels what is planned for it; a new end only replaces the earlier one. */
    static List<PlannedChange> cancelledPlans(Write write, Outcome.Applied outcome, WriteContext before,
            ClientVisibleState after) {
        Set<String> changed = new HashSet<>();
        for (Outcome.Result result : outcome.results()) {
            if (result.property() != null || result.existed()) {
                changed.add(Plans.nameOf(result.name()));
            }
        }
        if (outcome.repeated() || changed.isEmpty()) {
            return List.of();
        }
        // The earlier state may lag behind, and the history lacks plans of the former form, which the leader removes later.
        List<PlanEvent> events = write.is(Write.Option.DRY_RUN) || outcome.revision() < after.oldestRevision() ? List.of()
                : after.planEvents(outcome.revision());
        List<PlannedChange> earlier = before.visible().plansOf(changed);
        if (earlier.isEmpty() && events.isEmpty()) {
            return List.of();
        }
        Stream<PlannedChange> cancelled = events.stream().filter(it -> it.type() == PlanEvent.Type.CANCELLED)
                .map(PlanEvent::plan);
        return Stream.concat(earlier.stream(), cancelled).distinct()
                .filter(it -> write.schedule().isNow() || it.kind() != PlannedChange.Kind.END).toList();
    }

    /** The same property with a value that responses show as masked. */
    public static Property withheld(Property property) {
        return new Property(property.name(), EncryptedValue.WITHHELD, property.revision(), property.createdRevision(),
                property.version(), property.modifiedBy(), property.modifiedAt(), property.comment());
    }
}
