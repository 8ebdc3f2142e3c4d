package io.quarkiverse.raftconfig.properties.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.Cause;

/**
 * What a revision has done to a plan. It is not stored, but follows from the history.
 *
 * @param at the time of that revision
 * @param reason why the plan was dropped; null for other events
 */
public record PlanEvent(Type type, PlannedChange plan, long revision, Instant at, @Nullable String reason) {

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

    /** @param revision with its internal names */
    public static List<PlanEvent> in(Revision revision, Cause cause) {
        List<PlanEvent> planned = new ArrayList<>();
        List<Plan> removed = new ArrayList<>();
        for (PropertyChange change : revision.changes()) {
            Property stored = change.after() == null ? change.before() : change.after();
            Plan plan = stored != null && Plans.KIND.has(change.name()) ? Plan.of(stored) : null;
            if (plan != null && change.after() == null) {
                removed.add(plan);
            } else if (plan != null) {
                planned.add(new PlanEvent(Type.PLANNED, plan.change(), revision.revision(), revision.at(), null));
            }
        }
        List<PlanEvent> events = new ArrayList<>();
        for (Plan plan : removed) {
            PlannedChange change = plan.change();
            boolean begins = change.kind() == PlannedChange.Kind.BEGIN;
            boolean isDropped = begins && cause.kind() == Cause.Kind.PLAN_DROP;
            boolean isMade = cause.kind() == (begins ? Cause.Kind.PLAN_BEGIN : Cause.Kind.PLAN_END);
            boolean isReplaced = planned.stream()
                    .anyMatch(it -> it.plan.name().equals(change.name()) && it.plan.kind() == change.kind());
            if (!isReplaced) {
                events.add(new PlanEvent(isDropped ? Type.DROPPED : isMade ? Type.MADE : Type.CANCELLED, change,
                        revision.revision(), revision.at(), isDropped ? cause.text(Cause.Detail.REASON) : null));
            }
        }
        events.addAll(planned);
        return events;
    }
}
