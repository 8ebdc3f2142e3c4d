package io.quarkiverse.raftconfig.cluster.node.host;

import java.util.Map;
import java.util.TreeMap;

/**
 * A queue of tasks that each wait until an increasing number, such as a time, an index or a revision, reaches their threshold.
 * They run in the order of their thresholds, and then of their arrival. Not thread-safe.
 */
public final class ThresholdTaskQueue {
    private final TreeMap<Slot, Runnable> tasks = new TreeMap<>();
    private long arrivals;

    /** Identifies a task for {@link #remove}. */
    public record Slot(long awaited, long arrival) implements Comparable<Slot> {
        @Override
        public int compareTo(Slot other) {
            int byAwaited = Long.compare(awaited, other.awaited);
            return byAwaited != 0 ? byAwaited : Long.compare(arrival, other.arrival);
        }
    }

    Slot add(long awaited, Runnable task) {
        Slot slot = new Slot(awaited, arrivals++);
        tasks.put(slot, task);
        return slot;
    }

    /** The task does not run any more, if it has not begun. */
    void remove(Slot slot) {
        tasks.remove(slot);
    }

    /** Runs and removes all that wait for {@code reached} or less, also those that are added meanwhile. */
    void runThrough(long reached) {
        while (first() <= reached && !tasks.isEmpty()) {
            Map.Entry<Slot, Runnable> next = tasks.pollFirstEntry();
            next.getValue().run();
        }
    }

    boolean isEmpty() {
        return tasks.isEmpty();
    }

    /** The smallest number that a task waits for; {@link Long#MAX_VALUE} if there is none. */
    long first() {
        return tasks.isEmpty() ? Long.MAX_VALUE : tasks.firstKey().awaited();
    }
}
