package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the instances in a part of the follower tree that keep an older value of a property until they restart.
 *
 * @param byName how many do so for each property; the first {@link #NAMES_MAX}
 */
public record OutdatedInstances(long instances, SortedMap<String, Long> byName) {

    public static final OutdatedInstances NONE = new OutdatedInstances(0, Collections.emptySortedMap());

    static final int NAMES_MAX = 100;
    private static final int NAME_LENGTH_MAX = 255;

    public OutdatedInstances {
        SortedMap<String, Long> first = new TreeMap<>();
        byName.entrySet().stream().filter(it -> it.getKey().length() <= NAME_LENGTH_MAX).limit(NAMES_MAX)
                .forEach(it -> first.put(it.getKey(), it.getValue()));
        byName = Collections.unmodifiableSortedMap(first);
    }

    /** One instance, if there are any {@code names}. */
    public static OutdatedInstances of(Collection<String> names) {
        SortedMap<String, Long> byName = new TreeMap<>();
        names.forEach(it -> byName.put(it, 1L));
        return new OutdatedInstances(names.isEmpty() ? 0 : 1, byName);
    }

    public OutdatedInstances and(OutdatedInstances other) {
        if (other.instances == 0) {
            return this;
        }
        SortedMap<String, Long> both = new TreeMap<>(byName);
        other.byName.forEach((name, count) -> both.merge(name, count, Long::sum));
        return new OutdatedInstances(instances + other.instances, both);
    }
}
