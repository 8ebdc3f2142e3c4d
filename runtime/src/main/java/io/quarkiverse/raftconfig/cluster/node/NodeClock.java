package io.quarkiverse.raftconfig.cluster.node;

import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import io.quarkiverse.raftconfig.properties.command.PlannedTime.Clocks;

/** The times of a node, which are virtual in tests. From any thread. */
public record NodeClock(LongSupplier monotonic, LongSupplier wall, LongSupplier log, BooleanSupplier isLogKnown) {
    /** Monotonic milliseconds, by which this node measures timeouts. */
    public long nowMillis() {
        return monotonic.getAsLong();
    }

    /** Milliseconds since 1970, by a clock that may be wrong. */
    public long wallClockMillis() {
        return wall.getAsLong();
    }

    /** Whether the log's time is that of the cluster. A member learns it after its start; a follower only estimates it. */
    public boolean knowsLogTime() {
        return isLogKnown.getAsBoolean();
    }

    /** The wall clock, and the log's time that the next write would get. Idempotency keys expire by the latter. */
    public Clocks read() {
        return new Clocks(Instant.ofEpochMilli(wallClockMillis()), log.getAsLong());
    }
}
