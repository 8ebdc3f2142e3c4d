package io.quarkiverse.raftconfig.platform;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

import org.jspecify.annotations.Nullable;

/**
 * Decides when the trigger of a job can be replaced after a change, so that no run is lost. Not thread-safe.
 * <p>
 * The scheduler starts a run up to a second late, and a new cron trigger ignores the second in which it is created. So the old
 * trigger has to start a run that was due before the change, and one that both schedules have. If both have a run in each
 * second, it may stay until they differ. The price: a run that only the new schedule has is missed if the old trigger starts
 * its
 * last run at the very end of the second before.
 */
final class Handover {

    /** The time between two calls of {@link #mustWait}. */
    static final Duration RETRY = Duration.ofMillis(50);
    /** A replacement takes a moment, and must not end in the second of the next run. */
    private static final Duration MARGIN = Duration.ofMillis(500);
    /** A trigger may never start the run that it announces, for instance when daylight saving time begins. */
    private static final int RETRIES_MAX = 200;

    interface Runs {
        /** For a job that is off, and for an interval, whose {@link Rhythm} keeps a run that is due. */
        Runs NONE = time -> null;

        /** Null if there is none. */
        @Nullable
        Instant firstAfter(Instant time);
    }

    /** A little after the change, so that the scheduler does not start a run in the middle of a replacement. */
    private final Instant endOfOld;
    private final Runs wanted;
    private @Nullable Instant awaited;
    private int retries;

    /** @param wanted the runs of the new schedule */
    Handover(Instant changedAt, Runs wanted) {
        this.endOfOld = changedAt.plus(RETRY);
        this.wanted = wanted;
    }

    /** @param announced the first run that the old trigger has not started; null if it has none */
    boolean mustWait(@Nullable Instant announced, Instant now) {
        // After a run at 51.9, a cron trigger announces that of second 52 for 52.9.
        Instant next = announced == null ? null : announced.truncatedTo(ChronoUnit.SECONDS);
        Instant soon = now.plus(MARGIN);
        if (next == null || next.isAfter(soon)) {
            return false;
        }
        retries = next.equals(awaited) ? retries + 1 : 0;
        awaited = next;
        Instant ofWanted = wanted.firstAfter(next.minusSeconds(1));
        boolean isInBoth = ofWanted != null && !ofWanted.isAfter(soon);
        return retries < RETRIES_MAX && (isInBoth || !next.isAfter(endOfOld));
    }
}
