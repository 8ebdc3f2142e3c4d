package io.quarkiverse.raftconfig.platform;

import java.time.Duration;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * Decides when the trigger of a job can be replaced after a change, so that no run is lost. Not thread-safe.
 * <p>
 * The scheduler starts a run up to a second late, and a new cron trigger ignores the second in which it is created. So the old
 * trigger has to start a run that was due before the change, and one that both schedules have. If both have a run in each
 * second, it may stay until they differ.
 */
final class Handover {

    /** The time between two calls of {@link #mustWait}. */
    static final Duration RETRY = Duration.ofMillis(50);
    /** A replacement takes a moment, and must not end in the second of the next run. */
    private static final Duration MARGIN = Duration.ofMillis(500);
    /** A trigger may never start the run that it announces, for instance when daylight saving time begins. */
    private static final int RETRIES_MAX = 200;

    interface Runs {
        /** Those of a job that is off. And of an interval: its {@link Rhythm} takes over a run that is due. */
        Runs NONE = time -> null;

        /** Null if there is none. */
        @Nullable
        Instant firstAfter(Instant time);
    }

    private final Instant changedAt;
    private final Runs wanted;
    private @Nullable Instant awaited;
    private int retries;

    /** @param wanted the runs of the new schedule */
    Handover(Instant changedAt, Runs wanted) {
        this.changedAt = changedAt;
        this.wanted = wanted;
    }

    /** @param next the first run that the old trigger has not started; null if it has none */
    boolean mustWait(@Nullable Instant next, Instant now) {
        Instant soon = now.plus(MARGIN);
        if (next == null || next.isAfter(soon)) {
            return false;
        }
        retries = next.equals(awaited) ? retries + 1 : 0;
        awaited = next;
        Instant ofWanted = wanted.firstAfter(next.minusSeconds(1));
        return retries < RETRIES_MAX && (!next.isAfter(changedAt) || (ofWanted != null && !ofWanted.isAfter(soon)));
    }
}
