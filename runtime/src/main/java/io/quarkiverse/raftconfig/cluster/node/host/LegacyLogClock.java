package io.quarkiverse.raftconfig.cluster.node.host;

import java.util.function.LongSupplier;

/**
 * The log's time at the first feature level: the wall clock, unless the log's time is ahead of it because of the clock of an
 * earlier leader. Then it advances at half speed until the wall clock has caught up. Later levels have the {@link LogClock}.
 * Lives on the loop.
 */
final class LegacyLogClock {
    private final LongSupplier wallClockMillis;
    private final LongSupplier nowMillis;
    private long aheadMillis;
    private long aheadSinceMillis;

    LegacyLogClock(LongSupplier wallClockMillis, LongSupplier nowMillis) {
        this.wallClockMillis = wallClockMillis;
        this.nowMillis = nowMillis;
    }

    /**
     * @param logMillis the latest time that is known to be in the log
     * @return milliseconds since 1970
     */
    long millis(long logMillis) {
        long now = nowMillis.getAsLong();
        long goneOn = aheadMillis + (now - aheadSinceMillis) / 2;
        if (logMillis > goneOn) {
            aheadMillis = logMillis;
            aheadSinceMillis = now;
            goneOn = logMillis;
        }
        return Math.max(wallClockMillis.getAsLong(), goneOn);
    }
}
