package io.quarkiverse.raftconfig.fleet.followers;

import java.util.SortedMap;
import java.util.TreeMap;

/** How long it takes from a commit until the followers show it. Only for runs in one cluster. */
final class Latencies {
    private final SortedMap<Long, Long> committedAt = new TreeMap<>();
    /** By revision, of the last follower. */
    private final SortedMap<Long, Long> lastMillis = new TreeMap<>();
    /** How many times a follower has shown a revision after so many milliseconds. */
    private final SortedMap<Long, Long> histogram = new TreeMap<>();

    void committed(long revision, long now) {
        committedAt.put(revision, now);
    }

    void shown(long before, long after, long now) {
        committedAt.subMap(before + 1, Math.max(before, after) + 1).forEach((revision, at) -> {
            lastMillis.merge(revision, now - at, Math::max);
            histogram.merge(now - at, 1L, Long::sum);
        });
    }

    /** Of all followers and revisions, in milliseconds. */
    long percentile(int percent) {
        long left = histogram.values().stream().mapToLong(Long::longValue).sum() * percent / 100;
        for (var bucket : histogram.entrySet()) {
            left -= bucket.getValue();
            if (left < 0) {
                return bucket.getKey();
            }
        }
        return 0;
    }

    /** The times until the last follower showed a revision, in order. */
    long[] toTheLast() {
        return lastMillis.values().stream().mapToLong(Long::longValue).sorted().toArray();
    }
}
