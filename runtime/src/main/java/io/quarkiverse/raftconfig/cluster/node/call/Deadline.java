package io.quarkiverse.raftconfig.cluster.node.call;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;

/** Until when a call may take, on the clock of the node, which is virtual in tests. */
public record Deadline(Node node, long atMillis, OnHungDisk onHungDisk) {
    public static Deadline after(Duration timeout, Node node) {
        // Rounded up.
        return new Deadline(node, node.nowMillis() + TimeUnit.MILLISECONDS.convert(timeout.plusNanos(999_999)),
                OnHungDisk.WAIT);
    }

    public Deadline with(OnHungDisk choice) {
        return new Deadline(node, atMillis, choice);
    }

    public boolean isOver() {
        return node.nowMillis() >= atMillis;
    }

    /** At least 1: the node rejects what comes too late. */
    public long leftMillis() {
        return Math.max(1, atMillis - node.nowMillis());
    }
}
