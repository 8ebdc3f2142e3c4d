package io.quarkiverse.raftconfig.api;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/** How the HTTP API and the command write a duration: a whole number and a unit, such as {@code 90s}. */
public enum DurationForm {
    /** How long a request may take. */
    TIMEOUT("([0-9]{1,9})(ms|s)"),
    /** How long a value is tried. */
    TRIAL("([0-9]{1,9})(ms|s|m|h)"),
    /** How long a restart may take. */
    RESTART("([1-9][0-9]{0,3})(s|m|h)"),
    /** Instead of a time, how long before or after another one it is. */
    RELATIVE_TIME("([0-9]{1,6})(s|m|h|d)");

    private static final Map<String, ChronoUnit> UNITS = Map.of("ms", ChronoUnit.MILLIS, "s", ChronoUnit.SECONDS,
            "m", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS, "d", ChronoUnit.DAYS);

    private final Pattern numberAndUnit;

    DurationForm(String numberAndUnit) {
        this.numberAndUnit = Pattern.compile(numberAndUnit);
    }

    /** Null if the text has another form. */
    public @Nullable Duration parse(String text) {
        Matcher parts = numberAndUnit.matcher(text);
        return parts.matches() ? Duration.of(Long.parseLong(parts.group(1)), UNITS.get(parts.group(2))) : null;
    }
}
