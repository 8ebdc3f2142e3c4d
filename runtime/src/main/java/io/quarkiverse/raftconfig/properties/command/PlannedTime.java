package io.quarkiverse.raftconfig.properties.command;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * When a planned change is due: at a time, by the wall clock of the leader, or after a duration, by the log's time. A duration
 * begins when the change is committed, so no wall clock can shorten or extend it.
 *
 * <pre>
 * text                              is due
 * 20261227T000000Z                  at this time
 * 600000ms                          ten minutes after the commit, which has not happened yet
 * 20261227T001000Z+1798330200000    at this log's time. Clocks will show about the first part
 * </pre>
 *
 * @param at null for a duration that has not begun
 * @param millis a duration, or the log's time at its end; 0 for a time
 */
public record PlannedTime(@Nullable Instant at, long millis) {

    public static final String PATTERN = "\\d{8}T\\d{6}Z(?:\\+\\d{1,18})?|\\d{1,18}ms";

    public static final String DURATION_END = "ms";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** @param at is rounded up to a whole second */
    public static PlannedTime at(Instant at) {
        return new PlannedTime(wholeSecond(at), 0);
    }

    /** @param duration at least a millisecond */
    public static PlannedTime after(Duration duration) {
        return new PlannedTime(null, duration.toMillis());
    }

    private static Instant wholeSecond(Instant time) {
        return Instant.ofEpochSecond(time.getEpochSecond() + (time.getNano() > 0 ? 1 : 0));
    }

    /** @throws DateTimeParseException if it has the form of a time, but is none */
    public static PlannedTime parse(String text) {
        if (text.endsWith(DURATION_END)) {
            return new PlannedTime(null, Long.parseLong(text.substring(0, text.length() - DURATION_END.length())));
        }
        int log = text.indexOf('+');
        return new PlannedTime(time(log < 0 ? text : text.substring(0, log)),
                log < 0 ? 0 : Long.parseLong(text.substring(log + 1)));
    }

    static Instant time(String text) {
        return TIME.parse(text, Instant::from);
    }

    /** A time as it is stored. */
    public static String text(Instant time) {
        return TIME.format(time);
    }

    public String text() {
        return at == null ? millis + DURATION_END : text(at) + (millis == 0 ? "" : "+" + millis);
    }

    /** Whether it is a duration that has not begun. */
    public boolean isDuration() {
        return at == null;
    }

    /** A duration begins now; a time stays. */
    public PlannedTime begun(Clocks now) {
        return at != null ? this : new PlannedTime(wholeSecond(from(now.wall())), now.logMillis() + millis);
    }

    /** The time that clocks will show, if a duration begins at {@code begin}. */
    public Instant from(Instant begin) {
        return at != null ? at : begin.plusMillis(millis);
    }

    /** How long until it is due; zero or less if it is. */
    public Duration left(Clocks now) {
        return millis == 0 ? Duration.between(now.wall(), Objects.requireNonNull(at))
                : Duration.ofMillis(millis - now.logMillis());
    }

    public boolean isOver(Clocks now) {
        return at != null && left(now).compareTo(Duration.ZERO) <= 0;
    }

    /**
     * What the leader compares planned times with.
     *
     * @param wall its wall clock
     * @param logMillis the log's time
     */
    public record Clocks(Instant wall, long logMillis) {
        /** Then a rollback brings back the most plans. */
        public static final Clocks NOTHING_IS_OVER = new Clocks(Instant.EPOCH, 0);
    }
}
