package io.quarkiverse.raftconfig.fleet.followers;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome;

/**
 * The last good start of each application, and the starts after it (docs/design/checks.md). Tables that get the same reports
 * are equal,
 * whatever the order of the reports, and however often each one arrives. Not thread-safe.
 */
public final class StartTable {
    /** A lost instance that still runs has connected again within this time. */
    public static final long RECONNECT_MILLIS = 15_000;
    /** For each group, besides its good start. */
    static final int STARTS_MAX = 32;
    /** So that the holder of a token can't push out other applications, by reporting many profiles. */
    static final int GROUPS_OF_APPLICATION_MAX = 8;
    static final int GROUPS_MAX = 1_024;

    /** In {@link InstanceStart#ORDER}. Only the first start of a group can be a good one. */
    private final Map<Group, NavigableMap<InstanceStart, Entry>> groups = new LinkedHashMap<>();
    private long version;

    /** Instances that read the same stored properties. */
    private record Group(String application, List<String> profiles) {
    }

    private record Entry(InstanceStart start, long version, long addedAtMillis) {
        boolean isGood() {
            return start.outcome() == Outcome.GOOD;
        }
    }

    /** @param now monotonic milliseconds */
    public void add(long now, InstanceStart start) {
        Group group = new Group(start.build().application(), start.build().profiles());
        NavigableMap<InstanceStart, Entry> starts = groups.computeIfAbsent(group, it -> new TreeMap<>(InstanceStart.ORDER));
        InstanceStart good = goodOf(starts);
        Entry known = starts.get(start);
        if ((good != null && InstanceStart.ORDER.compare(start, good) < 0) || (known != null && !start.replaces(known.start))) {
            return;
        }
        boolean isNewGroup = starts.isEmpty();
        starts.put(start, new Entry(start, ++version, now));
        if (start.outcome() == Outcome.GOOD) {
            starts.headMap(start, false).clear();
        } else if (starts.size() > STARTS_MAX + (good == null ? 0 : 1)) {
            starts.remove(good == null ? starts.firstKey() : starts.higherKey(good));
        }
        if (isNewGroup) {
            limit(it -> it.application.equals(group.application), GROUPS_OF_APPLICATION_MAX);
            limit(it -> true, GROUPS_MAX);
        }
    }

    private static @Nullable InstanceStart goodOf(NavigableMap<InstanceStart, Entry> starts) {
        return starts.values().stream().limit(1).filter(Entry::isGood).map(Entry::start).findFirst().orElse(null);
    }

    /** Drops the group whose latest start is the earliest, if there are too many. */
    private void limit(Predicate<Group> among, int groupsMax) {
        var candidates = groups.entrySet().stream().filter(it -> among.test(it.getKey())).toList();
        if (candidates.size() > groupsMax) {
            groups.remove(Collections.min(candidates, Comparator.comparing(it -> it.getValue().lastKey(), InstanceStart.ORDER))
                    .getKey());
        }
    }

    /** The latest start of {@code application} for each set of profiles. */
    public List<InstanceStart> latestOf(String application) {
        return groups.entrySet().stream().filter(it -> it.getKey().application.equals(application))
                .map(it -> it.getValue().lastKey()).toList();
    }

    /** The earliest start with the application and the profiles of {@code build}: their last good one, if there is one. */
    public @Nullable InstanceStart earliestOfGroup(ApplicationBuild build) {
        NavigableMap<InstanceStart, Entry> starts = groups.get(new Group(build.application(), build.profiles()));
        return starts == null ? null : starts.firstEntry().getValue().start;
    }

    /** Rises with each change. */
    public long version() {
        return version;
    }

    /** The starts that were added or replaced after an earlier {@link #version}; all of them for 0. */
    public List<InstanceStart> since(long earlier) {
        return earlier == version ? List.of()
                : groups.values().stream().flatMap(starts -> starts.values().stream()).filter(it -> it.version > earlier)
                        .map(Entry::start).toList();
    }

    /** @param countsLost false if a lost instance may have connected to a node that does not report it */
    public List<FailedStarts> failures(long now, boolean countsLost) {
        Predicate<Entry> hasFailed = it -> switch (it.start.outcome()) {
            case FAILED, EXITED -> true;
            case LOST -> countsLost && now - it.addedAtMillis >= RECONNECT_MILLIS;
            case OPEN, STOPPED, GOOD -> false;
        };
        return groups.values().stream()
                .map(starts -> new FailedStarts(goodOf(starts),
                        starts.descendingMap().values().stream().filter(hasFailed).map(Entry::start).toList()))
                .filter(it -> !it.failures().isEmpty()).sorted(Comparator.comparing(it -> it.latest().build())).toList();
    }

    public void clear() {
        groups.clear();
    }
}
