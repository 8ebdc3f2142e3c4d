package io.quarkiverse.raftconfig.writes.model;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.command.PlannedTime;

/**
 * When a write begins and ends.
 *
 * @param at null for now. A duration counts from the commit of the plan
 * @param until when the properties return to their earlier values; null for never. A duration counts from the begin
 * @param begins {@code at} as the caller has written it, for a proposal; null if the write can't become one
 * @param ends {@code until} as {@code begins}
 */
public record WriteSchedule(@Nullable PlannedTime at, @Nullable PlannedTime until, @Nullable String begins,
        @Nullable String ends) {

    public static final WriteSchedule NOW = new WriteSchedule(null, null, null, null);

    public static WriteSchedule of(@Nullable Instant at, @Nullable Instant until) {
        return new WriteSchedule(at == null ? null : PlannedTime.at(at), until == null ? null : PlannedTime.at(until), null,
                null);
    }

    /** Whether it neither begins later nor ends. */
    public boolean isNow() {
        return at == null && until == null;
    }

    public boolean isLater() {
        return at != null;
    }

    /** When it begins, if it is written at {@code now}. */
    public Instant begin(Instant now) {
        return at == null ? now : at.from(now);
    }
}
