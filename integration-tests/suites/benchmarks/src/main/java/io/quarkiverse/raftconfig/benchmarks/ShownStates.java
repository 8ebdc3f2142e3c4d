package io.quarkiverse.raftconfig.benchmarks;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;

import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.properties.state.PublishedState;

/** Compares what followers have shown with the history of the cluster, and with the times of the writes. */
final class ShownStates {
    private final PublishedState cluster;
    private final NavigableMap<Long, Long> acknowledgedAtMicros;
    private final Set<Shown> known = new HashSet<>();
    private final List<Arrival> arrivals = new ArrayList<>();
    private long count;

    private record Arrival(long acknowledgedAtMicros, long atMicros) {
        /** The follower may be faster than the answer to the writer. */
        Duration took() {
            return Duration.of(Math.max(0, atMicros - acknowledgedAtMicros), ChronoUnit.MICROS);
        }
    }

    /**
     * @param cluster a state of a member, with the history of the whole run
     * @param acknowledgedAtMicros when each revision was acknowledged, if it was
     */
    ShownStates(PublishedState cluster, NavigableMap<Long, Long> acknowledgedAtMicros) {
        this.cluster = cluster;
        this.acknowledgedAtMicros = acknowledgedAtMicros;
    }

    /**
     * Adds what the followers of one process have shown.
     *
     * @throws IllegalStateException if one has shown what was never a state of the cluster, or an earlier state after a later
     *         one
     */
    void add(List<Shown> all) {
        Map<Integer, Shown> last = new HashMap<>();
        for (Shown shown : all) {
            if (known.add(new Shown(0, shown.revision(), shown.hash(), 0)) && !cluster.had(shown.revision(), shown.hash())) {
                throw new IllegalStateException("never a state of the cluster: " + shown);
            }
            Shown before = last.put(shown.follower(), shown);
            if (before != null) {
                if (before.revision() >= shown.revision()) {
                    throw new IllegalStateException(shown + " after " + before);
                }
                acknowledgedAtMicros.subMap(before.revision(), false, shown.revision(), true).values()
                        .forEach(acknowledged -> arrivals.add(new Arrival(acknowledged, shown.atMicros())));
            }
        }
        count += all.size();
    }

    long count() {
        return count;
    }

    /**
     * From the acknowledgement of a write to its arrival at a follower. A follower that has missed a change gets it with the
     * next state that it shows.
     *
     * @param fromMicros the time of the first acknowledgement
     */
    Percentiles arrivals(long fromMicros, long toMicros) {
        return new Percentiles(arrivals.stream()
                .filter(it -> it.acknowledgedAtMicros >= fromMicros && it.acknowledgedAtMicros < toMicros).map(Arrival::took)
                .toList());
    }
}
