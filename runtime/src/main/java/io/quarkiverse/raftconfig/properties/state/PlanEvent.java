package io.quarkiverse.raftconfig.properties.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.properties.state.PlannedTime.Clocks;

/**
 * What a revision has done to a plan. It is not stored, but follows from the history.
 *
 * @param at the time of that revision
 * @param reason why the plan was dropped; null for other events
 */
public record PlanEvent(Type type, PlannedChange plan, long revision, Instant at, @Nullable String reason) {

    /** Begins the comment of a revision that drops plans. Part of the format. */
    private static final String DROPPED = "planned change dropped: ";

    public enum Type {
        /** It is new, or has another time or value than before. */
        PLANNED,
        /** The leader has made its change. */
        MADE,
        /** Somebody has cancelled it, or written its property. */
        CANCELLED,
        /** It was due, but the leader has rejected its change. */
        DROPPED
    }

    /** @param loggedAtMillis the log's time at {@code revision} */
    public static List<PlanEvent> in(Revision revision, long loggedAtMillis) {
        List<PlanEvent> planned = new ArrayList<>();
        List<Plan> removed = new ArrayList<>();
        Set<String> written = new HashSet<>();
        for (PropertyChange change : revision.changes()) {
            Property stored = change.after() == null ? change.before() : change.after();
            Plan plan = stored != null && Plans.KIND.has(change.name()) ? Plan.of(stored) : null;
            if (plan == null) {
                written.add(change.name());
            } else if (change.after() == null) {
                removed.add(plan);
            } else {
                planned.add(new PlanEvent(Type.PLANNED, plan.change(), revision.revision(), revision.at(), null));
            }
        }
        String reason = written.isEmpty() ? reasonIn(revision) : null;
        List<PlanEvent> events = new ArrayList<>();
        for (Plan plan : removed) {
            PlannedChange change = plan.change();
            boolean isOver = plan.due().isOver(new Clocks(revision.at(), loggedAtMillis));
            // Anyone can write such a comment.
            boolean isDropped = reason != null && change.kind() == PlannedChange.Kind.BEGIN
                    && (isOver || revision.at().isAfter(change.at()));
            boolean isMade = isOver && revision.by().equals(change.by())
                    && Objects.equals(revision.comment(), Plans.comment(change))
                    && (written.contains(change.name()) || change.value() == null);
            boolean isReplaced = planned.stream()
                    .anyMatch(it -> it.plan.name().equals(change.name()) && it.plan.kind() == change.kind());
            if (!isReplaced) {
                events.add(new PlanEvent(isDropped ? Type.DROPPED : isMade ? Type.MADE : Type.CANCELLED, change,
                        revision.revision(), revision.at(), isDropped ? reason : null));
            }
        }
        events.addAll(planned);
        return events;
    }

    /** Whether the leader has written {@code revision} to make, drop or shorten plans. Its author has only planned them. */
    static boolean isByLeader(Revision revision, long loggedAtMillis) {
        List<PlanEvent> events = in(revision, loggedAtMillis);
        return events.stream().anyMatch(event -> event.type == Type.MADE || event.type == Type.DROPPED)
                || (!events.isEmpty() && onlyShortens(revision.changes()));
    }

    /** As {@link NextPlanStep#afterStop} does. */
    private static boolean onlyShortens(List<PropertyChange> changes) {
        List<Plan> removed = plans(changes, PropertyChange::before);
        List<Plan> added = plans(changes, PropertyChange::after);
        return changes.size() == 2 * added.size()
                && added.stream().allMatch(plan -> removed.stream().anyMatch(plan::isShortened));
    }

    private static List<Plan> plans(List<PropertyChange> changes, Function<PropertyChange, @Nullable Property> side) {
        return changes.stream().map(side).filter(Objects::nonNull).map(Plan::of).filter(Objects::nonNull).toList();
    }

    /** The comment of the revision that drops plans. */
    static String commentFor(String reason) {
        String comment = DROPPED + reason;
        return comment.substring(0, Math.min(comment.length(), WriteOptions.COMMENT_LENGTH_MAX));
    }

    /** The reverse of {@link #commentFor}; null if the revision has another comment. */
    static @Nullable String reasonIn(Revision revision) {
        String comment = revision.comment();
        return comment != null && comment.startsWith(DROPPED) ? comment.substring(DROPPED.length()) : null;
    }
}
