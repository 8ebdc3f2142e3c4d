package io.quarkiverse.raftconfig.writes.call;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.quarkiverse.raftconfig.cluster.node.NodeClock;
import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;

/** Until when a call may take, on the clock of the node, which is virtual in tests. */
public record Deadline(NodeClock clock, long atMillis, OnHungDisk onHungDisk) {
    public static Deadline after(Duration timeout, NodeClock clock) {
        // Rounded up.
        return new Deadline(clock, clock.nowMillis() + TimeUnit.MILLISECONDS.convert(timeout.plusNanos(999_999)),
                OnHungDisk.WAIT);
    }

    public Deadline with(OnHungDisk choice) {
        return new Deadline(clock, atMillis, choice);
    }

    public boolean isOver() {
        return clock.nowMillis() >= atMillis;
    }

    /** At least 1: the node rejects what comes too late. */
    public long leftMillis() {
        return Math.max(1, atMillis - clock.nowMillis());
    }
}
