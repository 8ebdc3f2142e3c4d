package io.quarkiverse.raftconfig.platform;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

import org.jspecify.annotations.Nullable;

/**
 * Decides when the trigger of a job can be replaced after a change. Not thread-safe.
 * <p>
 * The scheduler starts a run up to a second late, and a new cron trigger ignores the second in which it is created. So the old
 * trigger stays for runs that were due before the change, and for runs that are in both schedules. One run can still be lost: a
 * run of only the new schedule, one second after the last run of the old trigger.
 */
final class Handover {

    /** The time between two calls of {@link #mustWait}. */
    static final Duration RETRY = Duration.ofMillis(50);
    /** A replacement takes a moment, and must not end in the second of the next run. */
    private static final Duration MARGIN = Duration.ofMillis(500);
    /**
     * Limits the wait for one run, in case a trigger does not start a run that it announces. The total wait has no limit while
     * both schedules have a run in each second.
     */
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

    /** A trigger runs once a second at most. One with a shorter interval announces runs that it will not start. */
    static @Nullable Instant nextRun(Instant previous, @Nullable Instant announced) {
        Instant earliest = previous.plusSeconds(1);
        return announced != null && announced.isBefore(earliest) ? earliest : announced;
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
