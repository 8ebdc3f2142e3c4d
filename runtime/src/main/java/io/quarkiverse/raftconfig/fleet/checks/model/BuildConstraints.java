package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;

/**
 * The facts about the instances of a build that restrict a write: which properties some instance holds, uses or overrides, and
 * which encryption keys all instances have. A write asks only one instance of each build, which may hang, and these facts can
 * differ between instances. So every instance announces them in advance.
 *
 * @param held by name, a place that holds it on some instance, because it has run there after the start. A name also stands for
 *        its elements. The first {@link #HELD_MAX}
 * @param keys the ids of the keys for secrets that every instance has
 * @param used the names that some instance may use
 * @param login the globs of its {@link LoginNames}; null if no instance has announced them
 */
public record BuildConstraints(SortedMap<String, String> held, SortedSet<Integer> keys, UsedNames used,
        OverriddenNames overrides, @Nullable List<String> login) {

    /** With these limits, the announcement of the most builds fits into one message. */
    private static final int HELD_MAX = 32;
    private static final int PLACE_LENGTH_MAX = 200;
    private static final int KEYS_MAX = 64;

    public BuildConstraints {
        SortedMap<String, String> first = new TreeMap<>();
        held.entrySet().stream().filter(it -> it.getKey().length() <= PropertyName.BYTES_MAX).limit(HELD_MAX).forEach(
                it -> first.put(it.getKey(), it.getValue().substring(0, Math.min(it.getValue().length(), PLACE_LENGTH_MAX))));
        held = Collections.unmodifiableSortedMap(first);
        keys = Collections.unmodifiableSortedSet(new TreeSet<>(keys.stream().limit(KEYS_MAX).toList()));
        login = login == null ? null : new LoginNames(List.of(), login).globs();
    }

    public BuildConstraints(SortedMap<String, String> held, SortedSet<Integer> keys, UsedNames used,
            OverriddenNames overrides) {
        this(held, keys, used, overrides, null);
    }

    public BuildConstraints with(UsedNames names, OverriddenNames overridden) {
        return new BuildConstraints(held, keys, names, overridden, login);
    }

    /** Without overrides. */
    public BuildConstraints(SortedMap<String, String> held, SortedSet<Integer> keys, UsedNames used) {
        this(held, keys, used, OverriddenNames.NONE);
    }

    /** For instances that may use any name. */
    public BuildConstraints(SortedMap<String, String> held, SortedSet<Integer> keys) {
        this(held, keys, UsedNames.ANY);
    }

    /** Of the instances of both. */
    public BuildConstraints and(BuildConstraints other) {
        if (equals(other)) {
            return this;
        }
        SortedMap<String, String> either = new TreeMap<>(other.held);
        either.putAll(held);
        SortedSet<Integer> both = new TreeSet<>(keys);
        both.retainAll(other.keys);
        return new BuildConstraints(either, both, used.and(other.used), overrides.and(other.overrides),
                login == null ? other.login
                        : other.login == null ? login : Stream.concat(login.stream(), other.login.stream()).toList());
    }

    /** Combines what several nodes have announced. */
    public static SortedMap<ApplicationBuild, BuildConstraints> sum(
            Stream<? extends Map<ApplicationBuild, BuildConstraints>> parts) {
        SortedMap<ApplicationBuild, BuildConstraints> all = new TreeMap<>();
        parts.forEach(
                part -> part.forEach((build, buildConstraints) -> all.merge(build, buildConstraints, BuildConstraints::and)));
        return Collections.unmodifiableSortedMap(all);
    }

    /** @param name with or without a profile */
    public List<String> placesThatHold(String name) {
        String plain = ParsedName.of(name).withoutProfile();
        return held.isEmpty() ? List.of()
                : held.entrySet().stream().filter(it -> ParsedName.isBelow(it.getKey(), plain)).map(Map.Entry::getValue)
                        .distinct()
                        .toList();
    }
}
