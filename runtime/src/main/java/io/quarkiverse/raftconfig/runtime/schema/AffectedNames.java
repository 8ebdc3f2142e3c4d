package io.quarkiverse.raftconfig.runtime.schema;

import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** The names that the application reads and that a write concerns, each with the written name that is the cause. */
final class AffectedNames {

    private final NavigableMap<String, String> written = new TreeMap<>();
    private final Set<String> indirect = new TreeSet<>();
    private final Set<String> removed = new HashSet<>();
    private final Set<String> revealed = new TreeSet<>();
    private boolean areAll;

    /** For a check of the whole configuration, in which each name is its own cause. */
    static AffectedNames all(Stream<String> names, PropertyDependents dependents) {
        AffectedNames all = new AffectedNames(List.of(), dependents);
        names.forEach(it -> all.written.put(it, it));
        all.areAll = true;
        return all;
    }

    AffectedNames(List<Change> changes, PropertyDependents dependents) {
        for (Change change : changes) {
            String name = ParsedName.of(change.name()).withoutProfile();
            written.put(name, change.name());
            for (String reader : dependents.of(name)) {
                written.putIfAbsent(reader, change.name());
                indirect.add(reader);
            }
            if (change.value() == null) {
                removed.add(name);
                if (!name.equals(change.name())) {
                    // The application now gets the shared value, which it may never have checked.
                    revealed.add(name);
                }
            }
        }
        // A removal reveals what the stored value has hidden.
        removed.stream().filter(it -> !dependents.inputs(it).all().isEmpty()).forEach(indirect::add);
    }

    Set<String> names() {
        return written.keySet();
    }

    /** Whether a name is one of these, or matches one that has wildcards. */
    Predicate<String> matching() {
        Predicate<String> ofWildcards = NameRules.matching(indirect.stream().filter(it -> it.contains("*")).toList());
        return name -> areAll || written.containsKey(name) || ofWildcards.test(name);
    }

    /** Those that get their values from other names: by an expression, or by an interceptor. They may have wildcards. */
    Set<String> indirect() {
        return indirect;
    }

    /** Those whose value for a profile is removed. */
    Set<String> revealed() {
        return revealed;
    }

    /** The outermost list around each removed name that is in one. */
    Stream<String> listsWithRemovals() {
        return removed.stream().filter(it -> it.contains("[")).map(it -> it.substring(0, it.indexOf('[')));
    }

    Stream<String> below(String prefix) {
        return written.subMap(prefix, prefix + Character.MAX_VALUE).keySet().stream()
                .filter(it -> ParsedName.isBelow(prefix, it));
    }

    boolean areIndirectBelow(String prefix) {
        return below(prefix).anyMatch(indirect::contains);
    }

    /** Whether an injection point may fail though each written value fits its type. */
    boolean concern(PropertyDeclaration point) {
        return (point.required() && removed.contains(point.name()))
                || (point.type().hasSeveral() && below(point.name()).anyMatch(it -> !it.equals(point.name())));
    }

    /** A violation of the written name that is the cause for {@code read}. */
    CodedViolation violation(String read, CodedReason reason) {
        return reason.at(PropertyName.printable(written.getOrDefault(read, read)));
    }

    /** The same, with the code {@link ReasonCode#PREVENTS_START}. */
    CodedViolation violation(String read, String message) {
        return violation(read, ReasonCode.PREVENTS_START.of(message));
    }

    /** Whether the write has {@code name} itself, for any profile. */
    boolean isWritten(String name) {
        String cause = written.get(name);
        return cause != null && ParsedName.of(cause).withoutProfile().equals(name);
    }
}
