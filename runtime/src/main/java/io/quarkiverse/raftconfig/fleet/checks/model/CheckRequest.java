package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.RecordKind;

/**
 * A member's request that an application checks a write, or describes how it uses properties. The value of a secret is only in
 * {@code secretValues}.
 *
 * @param revision of the member's state, which the application waits for
 * @param changes that the write would make, with those of plans
 * @param otherwise the other branch of a transaction with compares
 * @param secrets the names whose values are placeholders, until {@link #withReadableSecrets} replaces them
 * @param isTemporary whether all changes end
 * @param proposal the revision of the proposal that the write approves; 0 for none
 * @param secretValues the values of {@code secrets} by name, encrypted as they would be stored. Some may be missing
 * @param isRehearsed whether the application also rehearses the changes with its beans, and names those of its logins
 */
public record CheckRequest(Topic topic, long revision, List<Change> changes, List<Change> otherwise, SortedSet<String> secrets,
        boolean isTemporary, long proposal, SortedMap<String, String> secretValues, boolean isRehearsed) {

    /** Stands for an own secret below {@code flags.} that is not a flag. An application that evaluates flags rejects it. */
    public static final String NO_FLAG = "no flag";

    /** Each topic after {@link #USAGE} includes the one before it. */
    public enum Topic {
        /** What does the application declare? */
        SCHEMA,
        /** With which file would it have the same values without the store? The member names the {@code secrets}. */
        STANDALONE,
        /** Does its database accept the new login? The only topic with an effect, so it is asked once. */
        LOGIN,
        /** How does it use these names, and which deployed values would the changes replace? It rejects no value. */
        USAGE,
        /** Do the values have the declared types? That is all that a write needs to go back. */
        TYPES,
        /** Could it still start? */
        NEXT_START,
        /** Does the member treat its secrets as secrets? Asked for values that the store has not accepted before. */
        NEW_VALUES;

        public boolean includes(Topic other) {
            return compareTo(other) >= 0;
        }
    }

    public CheckRequest {
        changes = List.copyOf(changes);
        otherwise = List.copyOf(otherwise);
        secrets = Collections.unmodifiableSortedSet(new TreeSet<>(secrets));
        secretValues = Collections.unmodifiableSortedMap(new TreeMap<>(secretValues));
    }

    /** Without values of secrets. */
    public CheckRequest(Topic topic, long revision, List<Change> changes, List<Change> otherwise, SortedSet<String> secrets,
            boolean isTemporary, long proposal) {
        this(topic, revision, changes, otherwise, secrets, isTemporary, proposal, Collections.emptySortedMap(), false);
    }

    public CheckRequest withSecretValues(SortedMap<String, String> values) {
        return new CheckRequest(topic, revision, changes, otherwise, secrets, isTemporary, proposal, values, isRehearsed);
    }

    public CheckRequest rehearsed(boolean rehearses) {
        return new CheckRequest(topic, revision, changes, otherwise, secrets, isTemporary, proposal, secretValues, rehearses);
    }

    /** @param replacement gets the name and the value of each secret, and returns another value, or null to leave it out */
    public CheckRequest replacingSecretValues(BiFunction<String, String, @Nullable String> replacement) {
        SortedMap<String, String> replaced = new TreeMap<>();
        secretValues.forEach((name, value) -> replaced.compute(name, (same, none) -> replacement.apply(name, value)));
        return withSecretValues(replaced);
    }

    /**
     * The request that an application checks: each secret that the application can read replaces its placeholder. The result
     * has secrets in clear text, so it must not leave this node.
     *
     * @param decrypter as for {@link #replacingSecretValues}
     */
    public CheckRequest withReadableSecrets(BiFunction<String, String, @Nullable String> decrypter) {
        SortedMap<String, String> clear = replacingSecretValues(decrypter).secretValues;
        UnaryOperator<List<Change>> real = all -> all.stream().map(it -> it.value() == null ? it
                : new Change(it.name(), clear.getOrDefault(it.name(), it.value()), it.expectation())).toList();
        return new CheckRequest(topic, revision, real.apply(changes), real.apply(otherwise), secrets, isTemporary, proposal,
                clear, isRehearsed);
    }

    /** Whether the application lacks the real value of the secret {@code name}. */
    public boolean hasPlaceholder(String name) {
        return secrets.contains(name) && !secretValues.containsKey(name);
    }

    /** For lasting changes without secrets. */
    public static CheckRequest of(Topic topic, long revision, List<Change> changes) {
        return new CheckRequest(topic, revision, changes, List.of(), Collections.emptySortedSet(), false, 0);
    }

    public static CheckRequest ofUsage(long revision, Stream<String> names) {
        return of(Topic.USAGE, revision, names.distinct().map(name -> new Change(name, null, Expectation.none())).toList());
    }

    /** @param secrets the stored names whose values must not be in the file */
    public static CheckRequest ofStandalone(long revision, SortedSet<String> secrets) {
        return new CheckRequest(Topic.STANDALONE, revision, List.of(), List.of(), secrets, false, 0);
    }

    /** The names of the properties in both branches. */
    public Stream<String> names() {
        return (otherwise.isEmpty() ? changes.stream() : Stream.concat(changes.stream(), otherwise.stream())).map(Change::name)
                .filter(RecordKind::isProperty);
    }

    /** The part of it that {@code build} may read. */
    public CheckRequest concerning(ApplicationBuild build) {
        Predicate<String> isRead = name -> build.mayRead(ParsedName.of(RecordKind.propertyOf(name)).profile());
        UnaryOperator<List<Change>> read = all -> all.stream().filter(change -> isRead.test(change.name())).toList();
        return new CheckRequest(topic, revision, read.apply(changes), read.apply(otherwise),
                new TreeSet<>(secrets.stream().filter(isRead).toList()), isTemporary, proposal, secretValues, isRehearsed)
                .replacingSecretValues((name, value) -> isRead.test(name) ? value : null);
    }

    /** The changes of other names become removals, so that the application still says how it uses these names. */
    public CheckRequest withValuesOf(Predicate<String> names) {
        UnaryOperator<List<Change>> shown = all -> all.stream()
                .map(it -> names.test(it.name()) ? it : new Change(it.name(), null, Expectation.none())).toList();
        return new CheckRequest(topic, revision, shown.apply(changes), shown.apply(otherwise), secrets, isTemporary, proposal,
                secretValues, isRehearsed);
    }

    /** The characters of the names and values that it sets, without those of secrets. */
    public long newValuesLength() {
        return Stream.concat(changes.stream(), otherwise.stream())
                .filter(it -> RecordKind.isProperty(it.name()) && !secrets.contains(it.name()))
                .mapToLong(it -> it.value() == null ? 0 : it.name().length() + it.value().length()).sum();
    }

    /** Without values. */
    @Override
    public String toString() {
        return "CheckRequest[" + topic + "]";
    }
}
