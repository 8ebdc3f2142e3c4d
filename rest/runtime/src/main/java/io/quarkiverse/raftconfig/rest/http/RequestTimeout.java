package io.quarkiverse.raftconfig.rest.http;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.DurationForm;
import io.quarkiverse.raftconfig.cluster.TimeLimits;

/**
 * How long a request may take.
 *
 * @param begunNanos when it arrived, on the clock of {@link System#nanoTime}
 */
public record RequestTimeout(Duration whole, long begunNanos) {

    private static final Duration MAX = Duration.ofSeconds(60);
    private static final Duration MIN = Duration.ofMillis(1);

    /** @param text null for the default */
    public static RequestTimeout of(@Nullable String text, RequestChecks checks, TimeLimits limits) {
        Duration whole = text == null ? null : DurationForm.TIMEOUT.parse(text);
        if (text != null && whole == null) {
            checks.addViolation("timeout", "must be a duration such as 300ms or 2s");
        } else if (whole != null && (whole.isZero() || whole.compareTo(MAX) > 0)) {
            checks.addViolation("timeout", "must be greater than 0 and at most 60s");
        }
        return new RequestTimeout(whole == null ? limits.request() : whole, System.nanoTime());
    }

    public boolean isOver() {
        return System.nanoTime() - begunNanos >= whole.toNanos();
    }

    /** The rest, at least one millisecond. */
    public Duration left() {
        Duration left = whole.minusNanos(System.nanoTime() - begunNanos);
        return left.compareTo(MIN) > 0 ? left : MIN;
    }

    public long leftMillis() {
        return left().toMillis();
    }
}
