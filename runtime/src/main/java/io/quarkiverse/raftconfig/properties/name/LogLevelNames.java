package io.quarkiverse.raftconfig.properties.name;

import java.util.List;
import java.util.Locale;
import java.util.logging.Level;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/**
 * Recognizes the settings for log levels, and checks their values. Unlike other settings of Quarkus they can always be
 * replicated, because {@code runtime.source.LogLevels} applies them.
 */
public final class LogLevelNames {
    private static final Pattern NAME = Pattern
            .compile("quarkus\\.log\\.(?:category\\.(?:\"([^\"]+)\"|([^\".]+))\\.)?level");
    private static final Pattern WITHOUT_QUOTES = Pattern
            .compile("(quarkus\\.log\\.category\\.)([^\"]+\\.[^\"]+)\\.level");
    private static final Pattern OF_HANDLER = Pattern.compile("quarkus\\.log\\.(console|file|syslog|socket)\\.level");
    private static final List<String> VALUES = List.of("OFF", "FATAL", "ERROR", "WARN", "INFO", "DEBUG", "TRACE", "ALL",
            "SEVERE", "WARNING", "CONFIG", "FINE", "FINER", "FINEST");

    private LogLevelNames() {
    }

    /** The category whose level the property sets, empty for the root; null for none, and for that of the audit log. */
    public static @Nullable String category(String name) {
        if (!name.endsWith(".level")) {
            return null;
        }
        Matcher parts = NAME.matcher(ParsedName.of(name).withoutProfile());
        if (!parts.matches()) {
            return null;
        }
        String category = parts.group(1) != null ? parts.group(1) : parts.group(2) != null ? parts.group(2) : "";
        return category.equals(RaftConfigLog.AUDIT_CATEGORY) ? null : category;
    }

    /** Whether the property is the level of a category or of a handler. */
    public static boolean isSetBy(String name) {
        return name.endsWith(".level")
                && (category(name) != null || OF_HANDLER.matcher(ParsedName.of(name).withoutProfile()).matches());
    }

    /** The log level that {@code name} means if it only lacks the quotes around its category; null otherwise. */
    public static @Nullable String withQuotes(String name) {
        ParsedName parsed = ParsedName.of(name);
        Matcher parts = WITHOUT_QUOTES.matcher(parsed.withoutProfile());
        String quoted = parts.matches() ? parts.group(1) + ParsedName.segment(parts.group(2)) + ".level" : null;
        if (quoted == null || category(quoted) == null) {
            return null;
        }
        String profile = parsed.profile();
        return profile == null ? quoted : ParsedName.withProfile(profile, quoted);
    }

    public static boolean isValue(String value) {
        return VALUES.contains(value.toUpperCase(Locale.ROOT));
    }

    /** @param value that {@link #isValue} accepts */
    public static Level parse(String value) {
        return Level.parse(value.toUpperCase(Locale.ROOT));
    }

    /** What is wrong with {@code value} for {@code name}; null if nothing is, or if the property sets no level. */
    public static @Nullable CodedReason problem(String name, String value) {
        return !isSetBy(name) || isValue(value) ? null : ReasonCode.INVALID_LOG_LEVEL.of(String.join(", ", VALUES));
    }
}
