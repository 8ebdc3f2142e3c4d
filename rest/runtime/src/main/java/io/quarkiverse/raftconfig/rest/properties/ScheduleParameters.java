package io.quarkiverse.raftconfig.rest.properties;

import java.time.Duration;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.DurationForm;
import io.quarkiverse.raftconfig.properties.command.PlannedTime;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.writes.model.WriteSchedule;

/**
 * Reads when a write begins and ends from the parameters {@code at} and {@code until}. Each is a time or a duration; that of
 * {@code until} counts from the begin.
 */
final class ScheduleParameters {

    private ScheduleParameters() {
    }

    static WriteSchedule read(@Nullable String begins, @Nullable String ends, RequestChecks checks) {
        PlannedTime at = time("at", begins, checks);
        PlannedTime until = time("until", ends, checks);
        return new WriteSchedule(at, until, text(begins, at), text(ends, until));
    }

    /** A time in whole seconds and UTC; a duration as it is. */
    private static @Nullable String text(@Nullable String sent, @Nullable PlannedTime time) {
        return time == null || time.at() == null ? sent : time.at().toString();
    }

    private static @Nullable PlannedTime time(String field, @Nullable String text, RequestChecks checks) {
        if (text == null) {
            return null;
        }
        Duration duration = DurationForm.RELATIVE_TIME.parse(text);
        if (duration != null) {
            return PlannedTime.after(duration);
        }
        Instant time = checks.time(field, text, ", or a duration such as 90s, 10m, 8h or 2d");
        return time == null ? null : PlannedTime.at(time);
    }
}
