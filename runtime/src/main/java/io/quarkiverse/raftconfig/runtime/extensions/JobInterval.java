package io.quarkiverse.raftconfig.runtime.extensions;

import java.time.Duration;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * When a job with an interval runs next on this instance, after the interval has changed. All instances get a change at
 * once, so the answer must not be "now". It counts from the last run here instead. Not thread-safe.
 *
 * <pre>
 * last run      change
 *    |            |
 *    x------------+-------------------x      the old interval
 *    x-------.----+--x-------x-------x-      a shorter one keeps the rhythm of the last run
 *    x------------+---------------------x    a longer one
 * </pre>
 */
final class JobInterval {

    private final Instant first;
    private @Nullable Instant last;
    private @Nullable Duration every;
    private @Nullable Instant next;
    private boolean hasBegun;

    /** @param first when the job would run first if it were not off: the start of the application, and its delay */
    JobInterval(Instant first) {
        this.first = first;
    }

    /** Null while there is no interval. */
    @Nullable
    Instant next() {
        return next;
    }

    /** @param at the latest run with the present interval; null if there was none */
    void ran(@Nullable Instant at) {
        if (at != null && every != null) {
            last = at;
            next = at.plus(every);
        }
    }

    /** @param interval greater than 0; null if the job is off */
    void change(@Nullable Duration interval, Instant now) {
        next = interval == null ? null : next(interval, now);
        every = interval;
        hasBegun = true;
    }

    private Instant next(Duration interval, Instant now) {
        if (!hasBegun || first.isAfter(now)) {
            return first;
        }
        Instant from = last == null ? first : last;
        Instant inRhythm = from.plus(interval.multipliedBy(Math.max(0, Duration.between(from, now).dividedBy(interval)) + 1));
        // A run that both intervals want by now, or the first one, is not put off: otherwise changes could prevent all runs.
        boolean isOwed = last == null || !from.plus(interval).isAfter(now);
        return isOwed && next != null && next.isBefore(inRhythm) ? next : inRhythm;
    }
}
