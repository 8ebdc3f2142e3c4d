package io.quarkiverse.raftconfig.properties.state;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * The stored properties on which the checks of a write have relied. If another write changes one of them first, the leader
 * sends this one back to be checked again (docs/design/checks.md).
 *
 * @param revision the checks have seen this state, or a later one
 * @param profiles that the checking applications have
 * @param values prefixes without a profile. Any change below them counts
 * @param names prefixes without a profile. Only a property that appears or disappears below them counts
 * @param otherForms of the lists and maps that the write puts: stored names, or their beginnings up to a dot or an opening
 *        bracket. Only a new value or a new plan counts
 */
public record CheckInputs(long revision, List<String> profiles, List<String> values, List<String> names,
        List<String> otherForms) {
    public static final CheckInputs NONE = new CheckInputs(0, List.of(), List.of(), List.of());

    /** Above this, the empty prefix stands for all. */
    private static final int PREFIXES_MAX = 1_000;

    public CheckInputs {
        profiles = distinct(profiles);
        values = limited(values);
        names = limited(names);
    }

    public CheckInputs(long revision, List<String> profiles, List<String> values, List<String> names) {
        this(revision, profiles, values, names, List.of());
    }

    public static CheckInputs ofOtherForms(List<String> otherForms) {
        return new CheckInputs(0, List.of(), List.of(), List.of(), otherForms);
    }

    private static List<String> limited(List<String> prefixes) {
        List<String> distinct = distinct(prefixes);
        return distinct.size() > PREFIXES_MAX ? List.of("") : distinct;
    }

    private static List<String> distinct(List<String> all) {
        return all.isEmpty() ? List.of() : all.stream().distinct().toList();
    }

    public boolean isEmpty() {
        return !haveValuesOrNames() && otherForms.isEmpty();
    }

    private boolean haveValuesOrNames() {
        return !values.isEmpty() || !names.isEmpty();
    }

    public CheckInputs at(long seen) {
        return isEmpty() ? NONE : new CheckInputs(seen, profiles, values, names, otherForms);
    }

    public CheckInputs readWith(List<String> active) {
        return isEmpty() ? NONE : new CheckInputs(revision, active, values, names, otherForms);
    }

    /** Those of both, at the revision of this one. */
    public CheckInputs and(CheckInputs other) {
        return other.isEmpty() ? this
                : new CheckInputs(revision, joined(profiles, other.profiles), joined(values, other.values),
                        joined(names, other.names), joined(otherForms, other.otherForms));
    }

    private static List<String> joined(List<String> one, List<String> other) {
        return one.isEmpty() ? other : Stream.concat(one.stream(), other.stream()).toList();
    }

    /**
     * Whether they have changed since {@link #revision}.
     *
     * @param pending the commands that are in the log, but not in {@code state}
     */
    public boolean haveChanged(Transaction write, PublishedState state, Collection<Command> pending) {
        return hasOtherFormAppeared(write, state, pending)
                || (haveValuesOrNames() && haveValuesOrNamesChanged(write, state, pending));
    }

    /** Nearly every write has other forms, so this does not search the history, and uses loops. */
    private boolean hasOtherFormAppeared(Transaction write, PublishedState state, Collection<Command> pending) {
        for (String form : otherForms) {
            for (Command command : pending) {
                if (mayPut(command, form, write)) {
                    return true;
                }
            }
        }
        return newOtherForm(write, state) != null;
    }

    /** A property or a plan of the {@link #otherForms} that was stored after {@link #revision}; null if there is none. */
    public @Nullable Property newOtherForm(Transaction write, PublishedState state) {
        if (otherForms.isEmpty() || revision >= state.revision()) {
            return null;
        }
        List<Property> plans = Plans.storedAfter(revision, state);
        for (String form : otherForms) {
            Property property = newIn(state, form, write);
            if (property != null) {
                return property;
            }
            for (Property plan : plans) {
                if (isLeftBeside(write, plan.name(), form)) {
                    return plan;
                }
            }
        }
        return null;
    }

    private @Nullable Property newIn(PublishedState state, String form, Transaction write) {
        String first = state.properties().ceilingKey(form);
        return first == null || !isOfForm(first, form) ? null
                : state.properties().tailMap(form, true).values().stream().takeWhile(it -> isOfForm(it.name(), form))
                        .filter(it -> it.revision() > revision && !changes(write, it.name())).findFirst().orElse(null);
    }

    private static boolean mayPut(Command earlier, String form, Transaction write) {
        if (earlier instanceof Transaction transaction) {
            for (Change change : transaction.allChanges()) {
                if (change.value() != null && isLeftBeside(write, change.name(), form)) {
                    return true;
                }
            }
        }
        return earlier instanceof Rollback rollback
                && (form.startsWith(rollback.prefix()) || rollback.prefix().startsWith(form));
    }

    /** A plan counts as its property, because it can give that a value later. */
    private static boolean isLeftBeside(Transaction write, String stored, String form) {
        return isOfForm(Plans.nameOf(stored), form) && !changes(write, stored);
    }

    private static boolean isOfForm(String name, String form) {
        return name.startsWith(form) && (name.length() == form.length() || form.endsWith("[") || form.endsWith("."));
    }

    private static boolean changes(Transaction write, String name) {
        return write.allChanges().stream().anyMatch(it -> it.name().equals(name));
    }

    /** The compares of {@code write} count too, because they decide what it does. True if the history no longer shows it. */
    private boolean haveValuesOrNamesChanged(Transaction write, PublishedState state, Collection<Command> pending) {
        // Only the state knows what a rollback changes.
        if (pending.stream().anyMatch(Rollback.class::isInstance)) {
            return true;
        }
        Set<String> compared = write.compares().stream().map(Transaction.Compare::name).collect(Collectors.toSet());
        // The earlier value of a property does not matter if the write is sure to replace it.
        Set<String> replaced = !compared.isEmpty() ? Set.of()
                : write.changes().stream().map(it -> Plans.nameOf(it.name())).collect(Collectors.toSet());
        Set<String> owners = new HashSet<>(PropertyOwners.readWith(profiles.stream()));
        owners.addAll(PropertyOwners.ofAll(compared));
        History history = state.narrowedTo(owners).history();
        boolean isBehind = revision < state.revision();
        if (isBehind && !history.reaches(revision)) {
            return true;
        }
        Stream<Step> applied = !isBehind ? Stream.empty()
                : history.after(revision).stream().flatMap(it -> it.changes().stream())
                        .map(it -> new Step(it.name(), valueOf(it.before()), valueOf(it.after())));
        Stream<Step> logged = pending.stream()
                .flatMap(it -> it instanceof Transaction transaction ? transaction.allChanges().stream() : Stream.empty())
                .map(it -> new Step(it.name(), valueOf(state.find(it.name())), it.value()));
        return Stream.concat(applied, logged)
                .anyMatch(it -> compared.contains(it.stored) || (!replaced.contains(Plans.nameOf(it.stored)) && include(it)));
    }

    private record Step(String stored, @Nullable String before, @Nullable String after) {
    }

    private static @Nullable String valueOf(@Nullable Property property) {
        return property == null ? null : property.value();
    }

    /** The checks also look at the time after the planned ends, so a plan counts as its property. */
    private boolean include(Step step) {
        String property = Plans.nameOf(step.stored);
        ParsedName name = ParsedName.of(property);
        if (!RecordKind.isProperty(property) || !name.isReadWith(profiles)) {
            return false;
        }
        boolean onlyReplacesValue = property.equals(step.stored) && isSet(step.before) && isSet(step.after);
        return isBelowOne(values, name) || (!onlyReplacesValue && isBelowOne(names, name));
    }

    /** For an application, an empty value is none. */
    private static boolean isSet(@Nullable String value) {
        return value != null && !value.isEmpty();
    }

    private static boolean isBelowOne(Collection<String> prefixes, ParsedName name) {
        String plain = name.withoutProfile();
        return prefixes.stream().anyMatch(it -> ParsedName.isBelow(it, plain));
    }
}
