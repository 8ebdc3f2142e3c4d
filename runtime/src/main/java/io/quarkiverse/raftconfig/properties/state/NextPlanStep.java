package io.quarkiverse.raftconfig.properties.state;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;

/**
 * What the leader has to write next for the {@link Plans} of a state.
 *
 * @param kind of the planned changes that it makes; null if it only removes plans or shortens them
 * @param droppedBecause why it removes plans in place of making them; null if it does not
 */
public record NextPlanStep(PlannedChange.@Nullable Kind kind, Transaction transaction, @Nullable String droppedBecause) {

    /** The most plans that one transaction removes because their properties have changed. */
    private static final int CHANGES_MAX = 60;
    /** Begins the comment of a revision that drops plans. */
    static final String DROPPED = "planned change dropped: ";

    private static final String TOO_LATE = "its end was over before a leader could begin it";

    /**
     * How long until {@link #in} has something to do for this state, if nobody changes it; null for never.
     *
     * @param without the names of stored plans to leave out
     */
    public static @Nullable Duration next(PublishedState state, Clocks now, Set<String> without) {
        return Plans.stored(state).filter(it -> !without.contains(it.stored()))
                .map(it -> it.holds(state) ? it.due().left(now) : Duration.ZERO).min(Comparator.naturalOrder()).orElse(null);
    }

    /**
     * Makes the earliest changes that were planned together, or returns {@link #obsolete}; null if nothing is due.
     *
     * @param without as for {@link #next}
     */
    static @Nullable NextPlanStep in(PublishedState state, Clocks now, Set<String> without) {
        List<Plan> plans = Plans.stored(state).filter(it -> !without.contains(it.stored())).toList();
        NextPlanStep obsolete = obsolete(state, without);
        if (obsolete != null) {
            return obsolete;
        }
        Plan first = plans.stream().filter(it -> it.due().isOver(now)).min(Comparator.comparing((Plan it) -> it.change().at())
                .thenComparingLong(it -> it.change().revision())).orElse(null);
        if (first == null) {
            return null;
        }
        List<Plan> together = plans.stream().filter(it -> it.change().revision() == first.change().revision()
                && it.change().kind() == first.change().kind() && it.due().isOver(now)).toList();
        List<Plan> missed = together.stream().filter(it -> it.until() != null && it.until().isOver(now)).toList();
        if (!missed.isEmpty()) {
            return dropping(missed);
        }
        List<Change> changes = together.stream().flatMap(it -> made(it, state.find(it.change().name())).stream()).toList();
        Cause.Kind step = first.change().kind() == PlannedChange.Kind.BEGIN ? Cause.Kind.PLAN_BEGIN : Cause.Kind.PLAN_END;
        var made = new Transaction(first.change().by(), Plans.comment(first.change()), null, changes)
                .causedBy(cause(step, first.change(), state));
        // The property may have been there in between. For former plans, only the revision of the whole store excludes that.
        boolean expectsAbsence = together.stream().anyMatch(it -> it.former() != null && it.former().expectsAbsence());
        return new NextPlanStep(first.change().kind(), expectsAbsence ? made.expecting(state.revision()) : made, null);
    }

    /**
     * The step of an imported plan names that import, so that the next import does not take it for a change by hand.
     * <p>
     * An end does not name it, because it restores a value that somebody else may have written.
     */
    private static Cause cause(Cause.Kind step, PlannedChange plan, PublishedState state) {
        Cause operation = state.visible().operationOf(plan);
        boolean isImported = step != Cause.Kind.PLAN_END && operation.kind() == Cause.Kind.IMPORT;
        return new Cause(step, Map.of(), isImported ? operation : null);
    }

    /** Removes plans that were cancelled by a change of their property; null if there are none. Needs no values. */
    public static @Nullable NextPlanStep obsolete(PublishedState state, Set<String> without) {
        List<Change> removals = Plans.stored(state).filter(it -> !without.contains(it.stored()) && !it.holds(state))
                .limit(CHANGES_MAX).map(Plans::done).toList();
        return removals.isEmpty() ? null : new NextPlanStep(null, new Transaction("", null, null, removals), null);
    }

    private static List<Change> made(Plan plan, @Nullable Property property) {
        PlannedChange change = plan.change();
        var write = new Change(change.name(), change.value(), plan.former() == null ? Expectation.none() : Plans.as(property));
        return plan.until() == null ? List.of(write, Plans.done(plan))
                : List.of(write, Plans.done(plan), Plans.end(write, property, null, plan.until()));
    }

    /**
     * After a stop of all nodes or a restore, the log's time is behind. Only the leader's wall clock shows how much is left of
     * the durations. This drops changes whose announced end is over, or shortens durations that were planned together; null if
     * there are neither.
     *
     * @param revision the one after the stop
     */
    static @Nullable NextPlanStep afterStop(PublishedState state, Clocks now, long revision) {
        List<Plan> plans = Plans.stored(state).filter(it -> it.change().revision() <= revision && it.holds(state)).toList();
        List<Plan> missed = firstTogether(plans, it -> it.change().until() != null && it.change().until().isBefore(now.wall()));
        if (!missed.isEmpty()) {
            return dropping(missed);
        }
        List<Plan> durations = firstTogether(plans, it -> it.isShorterByWallClock(now));
        if (durations.isEmpty()) {
            return null;
        }
        PlannedChange first = durations.getFirst().change();
        return new NextPlanStep(null, new Transaction(first.by(), first.comment(), null, durations.stream()
                .flatMap(it -> Stream.of(Plans.done(it), new Change(it.shortened(now), it.value(), Expectation.none())))
                .toList()).causedBy(cause(Cause.Kind.PLAN_SHORTENING, first, state)), null);
    }

    /** Of those that {@code included} accepts, the first and all from the same revision. */
    private static List<Plan> firstTogether(List<Plan> plans, Predicate<Plan> included) {
        List<Plan> all = plans.stream().filter(included).toList();
        return all.stream().filter(it -> it.change().revision() == all.getFirst().change().revision()).toList();
    }

    private static NextPlanStep dropping(List<Plan> missed) {
        return new NextPlanStep(null,
                new Transaction("", null, null, missed.stream().map(Plans::done).toList()),
                null).dropped(TOO_LATE);
    }

    /** Only removes the plans that this one makes. The history keeps the {@code reason}, and no author. */
    public NextPlanStep dropped(String reason) {
        List<Change> removals = transaction.changes().stream().filter(it -> it.value() == null && Plans.KIND.has(it.name()))
                .toList();
        String kept = reason.substring(0, Math.min(reason.length(), WriteOptions.COMMENT_LENGTH_MAX - DROPPED.length()));
        return new NextPlanStep(null, new Transaction("", DROPPED + kept, null, removals)
                .causedBy(Cause.of(Cause.Kind.PLAN_DROP).with(Cause.Detail.REASON, kept)), reason);
    }

    /** Of the properties. */
    public List<String> names() {
        return transaction.changes().stream().map(it -> Plans.nameOf(it.name())).distinct().toList();
    }

    /** What a leader must decrypt to make the plans of {@code state}: their values, and those that a later end restores. */
    public static Stream<Property> needs(PublishedState state) {
        return Plans.stored(state).filter(it -> it.holds(state)).flatMap(it -> Stream.of(state.find(it.stored()),
                it.until() == null && it.former() == null ? null : state.find(it.change().name()))).filter(Objects::nonNull);
    }

    /**
     * The names of the stored plans that must wait: changes that were planned together are made together.
     *
     * @param unreadable some of {@link #needs}
     */
    public static Set<String> plannedWith(List<Property> unreadable, PublishedState state) {
        if (unreadable.isEmpty()) {
            return Set.of();
        }
        Set<String> names = unreadable.stream().map(it -> Plans.nameOf(it.name())).collect(Collectors.toSet());
        return together(Plans.of(state, names).stream(), state);
    }

    /** The names of the stored plans of these {@link PropertyOwners}, and of those that were planned with them. */
    public static Set<String> plannedBy(Set<String> owners, PublishedState state) {
        return owners.isEmpty() ? Set.of()
                : together(Plans.stored(state).map(Plan::change).filter(it -> owners.contains(PropertyOwners.of(it.name()))),
                        state);
    }

    /** The names of the stored plans that are not the end of a temporary value. */
    public static Set<String> begins(PublishedState state) {
        return Plans.stored(state).filter(it -> it.change().kind() == PlannedChange.Kind.BEGIN).map(Plan::stored)
                .collect(Collectors.toSet());
    }

    private static Set<String> together(Stream<PlannedChange> some, PublishedState state) {
        Set<Long> revisions = some.map(PlannedChange::revision).collect(Collectors.toSet());
        return Plans.stored(state).filter(it -> revisions.contains(it.change().revision())).map(Plan::stored)
                .collect(Collectors.toSet());
    }
}
