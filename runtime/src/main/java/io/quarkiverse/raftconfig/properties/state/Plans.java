package io.quarkiverse.raftconfig.properties.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.PlannedChange.Kind;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.properties.command.PlannedTime;
import io.quarkiverse.raftconfig.properties.command.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.state.RecordKind.OnExport;
import io.quarkiverse.raftconfig.properties.state.RecordKind.OnRollback;

/**
 * Changes that begin later, or end by themselves. A property has at most one {@link Plan}.
 *
 * <pre>
 * put x=5 until Sunday    x: 1 -> 5    %until+Sunday.x = 1          in one transaction
 * Sunday                  x: 5 -> 1    %until+Sunday.x is removed   in one transaction
 * </pre>
 *
 * The state removes a plan in the revision that changes its property otherwise ({@link #cancelEarlier}). So the leader only
 * expects that the plan is still there: then it can't make a change twice, or after somebody else has changed the property.
 */
public final class Plans {
    public static final RecordKind KIND = new Plan.PlanKind();

    private Plans() {
    }

    static List<PlannedChange> in(PublishedState state) {
        return stored(state).filter(it -> it.holds(state)).map(Plan::change)
                .sorted(Comparator.comparing(PlannedChange::at).thenComparing(PlannedChange::name)).toList();
    }

    /** The plan that {@code property} stores, whether it still holds or not; null if it stores none. */
    public static @Nullable PlannedChange of(Property property) {
        Plan plan = Plan.of(property);
        return plan == null ? null : plan.change();
    }

    /** What is planned for {@code name}; null for nothing. */
    static @Nullable PlannedChange find(PublishedState state, String name) {
        Plan plan = plan(state, name);
        return plan == null ? null : plan.change();
    }

    static List<PlannedChange> of(PublishedState state, Set<String> names) {
        return among(state, names::contains);
    }

    static List<PlannedChange> among(PublishedState state, Predicate<String> names) {
        return Plan.mayBeIn(state) ? plansOf(state, names).map(Plan::change).toList() : List.of();
    }

    /** The property {@code name} and the record of its plan. One that does not exist is left out. */
    public static List<Property> withItsPlan(PublishedState state, String name) {
        Plan plan = plan(state, name);
        return Stream.of(state.find(name), plan == null ? null : state.find(plan.stored())).filter(Objects::nonNull).toList();
    }

    /** Whether a property with this name stores the end of a temporary value. */
    public static boolean isEnd(String name) {
        return Plan.isEnd(name);
    }

    /** The plan that {@code change} stores, without its author and revision; null if it stores none. */
    public static @Nullable PlannedChange storedBy(Change change) {
        return change.value() == null || !KIND.has(change.name()) ? null
                : of(new Property(change.name(), change.value(), 1, 1, 1, "", Instant.EPOCH, null));
    }

    /** The change that {@code change} plans to begin; {@code change} itself if it plans no begin. */
    public static Change beginningNow(Change change) {
        PlannedChange plan = storedBy(change);
        return plan == null || plan.kind() != Kind.BEGIN ? change : new Change(plan.name(), plan.value(), Expectation.none());
    }

    /** The same command, with the names that the state would give its plans at {@code now}: their durations have begun. */
    public static Transaction begun(Transaction command, Clocks now) {
        return command.with(command.changes().stream()
                .map(it -> new Change(Plan.begun(it.name(), now), it.value(), it.expectation())).toList(), command.otherwise());
    }

    /** The name of the property that a stored plan changes; {@code name} itself if it is not that of a plan. */
    public static String nameOf(String name) {
        return name.startsWith("%") ? Plan.nameOf(name) : name;
    }

    /** As {@link Plan#nameAsSent}; also null if {@code stored} is not a plan. */
    public static @Nullable String nameAsSent(Property stored) {
        Plan plan = KIND.has(stored.name()) ? Plan.of(stored) : null;
        return plan == null ? null : plan.nameAsSent(stored.modifiedAt());
    }

    /** Whether {@code command} plans something. Then its leader must know the log's time, by which durations count. */
    public static boolean areMadeBy(StampedCommand command) {
        return command instanceof SessionCommand sessionCommand ? areMadeBy(sessionCommand.write())
                : command instanceof Transaction transaction
                        && transaction.changes().stream().anyMatch(it -> it.value() != null && Plan.isOfState(it.name()));
    }

    /**
     * What must be written instead of {@code write}, which is to begin or end at a given time. If its compares don't hold, the
     * state has changed: call this again.
     *
     * @param write without compares
     * @param at when it is to be made; null for now
     * @param until when the properties return to their values; null for never. An earlier end of the same property is replaced,
     *        and its value kept. A duration counts from the begin
     */
    public static Transaction planned(Transaction write, @Nullable PlannedTime at, @Nullable PlannedTime until,
            PublishedState state) {
        return planned(write, at, until, state, Set.of());
    }

    /** @param hidden the names whose present values don't return, because the other form of their list or map hides them */
    static Transaction planned(Transaction write, @Nullable PlannedTime at, @Nullable PlannedTime until, PublishedState state,
            Set<String> hidden) {
        boolean changesNow = at == null
                && write.changes().stream().anyMatch(it -> it.value() != null || state.find(it.name()) != null);
        List<Compare> unchanged = new ArrayList<>();
        List<Change> changes = new ArrayList<>(at == null ? write.changes() : List.of());
        for (Change change : write.changes()) {
            Property now = state.find(change.name());
            unchanged.add(new Compare(change.name(), as(now)));
            Plan earlier = plan(state, change.name());
            // A property that is absent only for a time returns together with the others.
            boolean joinsEnd = changesNow && earlier != null && earlier.change().kind() == Kind.END;
            if (now == null && change.value() == null && !joinsEnd) {
                continue;
            }
            boolean isHidden = hidden.contains(change.name());
            Change plan = at == null ? end(change, isHidden ? null : now, earlier, until)
                    : begin(change, now, at, isHidden && change.value() == null ? null : until);
            boolean endsAsItIs = plan.value() == null;
            if (!endsAsItIs) {
                changes.add(plan);
            }
            if (earlier != null && (endsAsItIs || !replaces(plan, Objects.requireNonNullElse(at, until), earlier))) {
                changes.add(new Change(earlier.stored(), null, Expectation.none()));
            }
        }
        return write.with(changes, List.of()).comparing(unchanged, List.of());
    }

    /**
     * Whether {@code earlier} ends without a removal when {@code plan} is stored. A duration may end at the same time as
     * {@code earlier}, and so get its name: a removal would then drop the new plan. {@link #cancelEarlier} covers other times.
     */
    private static boolean replaces(Change plan, PlannedTime due, Plan earlier) {
        return earlier.stored().equals(plan.name()) || (due.isDuration() && earlier.former() == null);
    }

    private static Change begin(Change change, @Nullable Property now, PlannedTime at, @Nullable PlannedTime until) {
        String value = change.value() == null && now != null ? now.value() : change.value();
        return new Change(Plan.stored(Kind.BEGIN, change.name(), at, until, change.value() == null), value, Expectation.none());
    }

    static Change end(Change change, @Nullable Property now, @Nullable Plan earlier, @Nullable PlannedTime until) {
        if (until == null) {
            throw new IllegalArgumentException("neither a begin nor an end");
        }
        String back = earlier != null && earlier.change().kind() == Kind.END ? earlier.change().value()
                : now == null ? null : now.value();
        return new Change(Plan.stored(Kind.END, change.name(), until, null, back == null), back == null ? change.value() : back,
                Expectation.none());
    }

    /**
     * The properties for an export. Each has the value that follows its planned end, because an import of the file would make a
     * temporary value permanent.
     */
    static ConfigTable permanent(long revision, TreePMap<String, Property> properties) {
        TreePMap<String, Property> permanent = ConfigTable.without(properties, kind -> kind.onExport == OnExport.LEFT_OUT);
        for (Property stored : stored(properties).toList()) {
            Plan plan = Plan.of(stored);
            PlannedChange end = plan == null ? null : plan.change();
            Property now = end == null ? null : properties.get(end.name());
            if (end != null && end.kind() == Kind.END && (now == null || now.revision() <= end.revision())) {
                permanent = end.value() == null ? permanent.minus(end.name())
                        : permanent.plus(end.name(), new Property(end.name(), end.value(), end.revision(), end.revision(), 1,
                                end.by(), stored.modifiedAt(), end.comment()));
            }
        }
        return new ConfigTable(revision, permanent);
    }

    /** {@code changes} without internal names, and without temporary values: those for which it also has a planned end. */
    public static List<Change> permanent(List<Change> changes) {
        Set<String> temporary = changes.stream().filter(it -> it.value() != null && Plan.isEnd(it.name()))
                .map(it -> nameOf(it.name())).collect(Collectors.toSet());
        return changes.stream().filter(it -> RecordKind.isProperty(it.name()) && !temporary.contains(it.name())).toList();
    }

    /** Removes what is planned for {@code name}; null if nothing is. */
    public static @Nullable Transaction cancelled(PublishedState state, String name) {
        Plan plan = plan(state, name);
        return plan == null ? null : new Transaction("", null, null, List.of(done(plan)));
    }

    /**
     * Removes what was planned before {@code builder} for the properties that it changes, or for which it has another plan.
     * Part of the format.
     */
    static void cancelEarlier(RevisionBuilder builder) {
        List<Property> plans = ConfigTable.belowAny(Plan.PREFIXES_OF_STATE, builder.table().byName());
        if (plans.isEmpty()) {
            return;
        }
        Set<String> changed = new HashSet<>();
        long revision = builder.table().revision();
        builder.revision().changes().stream().filter(it -> it.after() != null || !Plan.isOfState(it.name()))
                .forEach(it -> changed.add(nameOf(it.name())));
        plans.stream().filter(it -> it.revision() < revision && changed.contains(nameOf(it.name())))
                .forEach(it -> builder.set(it.name(), null));
    }

    /**
     * What a rollback changes. Plans are restored with their properties. If a temporary value has ended meanwhile, the property
     * gets the value that followed it. A begin is not made again. Part of the format.
     *
     * @param prefix of the properties
     */
    static Collection<PropertyChange> back(PublishedState state, long toRevision, String prefix, Clocks now) {
        SortedMap<String, PropertyChange> changes = new TreeMap<>();
        List<Plan> ended = new ArrayList<>();
        for (PropertyChange change : state.narrowedTo(prefix).diff(state.revision(), toRevision, "")) {
            boolean isPlan = Plan.isOfState(change.name());
            Plan then = !isPlan || change.after() == null ? null : Plan.of(change.after());
            if ((isPlan ? nameOf(change.name()) : change.name()).startsWith(prefix)
                    && RecordKind.of(change.name()).onRollback != OnRollback.KEPT) {
                if (then == null || !then.due().isOver(now)) {
                    changes.put(change.name(), change);
                } else if (then.change().kind() == Kind.END) {
                    ended.add(then);
                }
            }
        }
        ended.forEach(it -> end(it.change(), state, changes));
        return changes.values();
    }

    private static void end(PlannedChange end, PublishedState state, SortedMap<String, PropertyChange> changes) {
        String name = end.name();
        String value = end.value();
        Property now = state.find(name);
        if (Objects.equals(value, now == null ? null : now.value())) {
            changes.remove(name);
        } else {
            changes.put(name, new PropertyChange(name, now, value == null ? null
                    : new Property(name, value, end.revision(), end.revision(), 1, end.by(), end.at(), end.comment())));
        }
    }

    static Change done(Plan plan) {
        return new Change(plan.stored(), null, Expectation.revision(plan.change().revision()));
    }

    /** The comment of the revision that makes {@code change}. */
    static @Nullable String comment(PlannedChange change) {
        String comment = change.comment();
        if (change.kind() == Kind.BEGIN) {
            return comment;
        }
        String end = comment == null ? "planned end" : "planned end of: " + comment;
        return end.length() > WriteOptions.COMMENT_LENGTH_MAX ? comment : end;
    }

    static Expectation as(@Nullable Property property) {
        return property == null ? Expectation.absent() : Expectation.revision(property.revision());
    }

    private static @Nullable Plan plan(PublishedState state, String name) {
        return Plan.mayBeIn(state) ? plansOf(state, name::equals).min(Comparator.comparing(it -> it.change().at())).orElse(null)
                : null;
    }

    private static Stream<Plan> plansOf(PublishedState state, Predicate<String> names) {
        return stored(state.properties()).filter(it -> names.test(nameOf(it.name()))).map(Plan::of)
                .filter(it -> it != null && it.holds(state));
    }

    static Stream<Plan> stored(PublishedState state) {
        return stored(state.properties()).map(Plan::of).filter(Objects::nonNull);
    }

    /** The records of the plans that were made after {@code revision}. */
    public static List<Property> storedAfter(long revision, PublishedState state) {
        return Plan.mayBeIn(state) ? stored(state.properties()).filter(it -> it.revision() > revision).toList() : List.of();
    }

    private static Stream<Property> stored(NavigableMap<String, Property> properties) {
        return ConfigTable.belowAny(Plan.PREFIXES, properties).stream();
    }
}
