package io.quarkiverse.raftconfig.cli.report;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.UsageView;
import io.quarkiverse.raftconfig.api.properties.Valued;

/** Shows values and times in one line. */
public final class ValueFormat {
    private static final String SECRET = "(secret)";
    private static final int IN_REPORTS_MAX = 200;
    private static final int IN_TABLES_MAX = 60;
    /** The characters that are shown before a difference. */
    private static final int CONTEXT = 40;

    private ValueFormat() {
    }

    /** Empty for null. */
    public static String orEmpty(@Nullable Object value) {
        return value == null ? "" : value.toString();
    }

    /** For a number that is never 0, unless the store has left it out. */
    public static String ifKnown(long number) {
        return number == 0 ? "" : String.valueOf(number);
    }

    static String quoted(Valued holder) {
        return holder.masked() ? SECRET : quoted(orEmpty(holder.value()));
    }

    static String quotedOld(Change change) {
        return change.masked() || change.oldMasked() ? SECRET : quoted(orEmpty(change.old()));
    }

    static String quoted(String text) {
        String shown = start(text, IN_REPORTS_MAX);
        return '"' + shown.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n")
                + (shown.equals(text) ? "\"" : "\"...");
    }

    /** Leaves out the start of long values, such as feature flags, if it would hide their first difference. */
    static String oldAndNew(Change change) {
        String old = orEmpty(change.old());
        String value = orEmpty(change.value());
        int same = Arrays.mismatch(old.codePoints().toArray(), value.codePoints().toArray());
        if (change.masked() || same < IN_REPORTS_MAX - CONTEXT) {
            return quotedOld(change) + " -> " + quoted(change);
        }
        int from = old.offsetByCodePoints(0, same - CONTEXT);
        return "..." + quoted(old.substring(from)) + " -> ..." + quoted(value.substring(from));
    }

    /** The value of a property or change, for a table. */
    public static String cell(Valued holder) {
        return holder.masked() ? SECRET : cell(holder.value());
    }

    /** As {@link #cell}, for the value before a change. */
    public static String oldCell(ChangeView change) {
        return change.masked() || change.oldMasked() ? SECRET : cell(change.old());
    }

    public static String cell(@Nullable String content) {
        String text = orEmpty(content);
        String shown = start(text, IN_TABLES_MAX);
        return shown.replace("\n", "\\n") + (shown.equals(text) ? "" : "...");
    }

    /** The name of a config source, for people. */
    public static String source(String name) {
        return switch (name) {
            case "EnvConfigSource" -> "an environment variable";
            case "SysPropConfigSource" -> "a system property";
            case StartupValues.SETTING -> "the setting startup.values";
            default -> name;
        };
    }

    /**
     * Whether {@code winner} is another setting that filters the log, so that the level {@code name} does not apply.
     *
     * @param winner the {@code shadowedBy} of a response
     */
    public static boolean isLogFilter(UsageView.Shadow winner, String name) {
        String setting = OwnNames.withoutProfile(winner.name());
        return setting.startsWith("quarkus.log.") && !setting.equals(OwnNames.withoutProfile(name));
    }

    /** Without the fraction of a second. */
    public static String time(String instant) {
        return instant.replaceFirst("\\.\\d+", "");
    }

    /** Such as "no changes", "1 change" or "2 changes". */
    public static String count(long number, String noun) {
        return (number == 0 ? "no" : String.valueOf(number)) + " " + noun + (number == 1 ? "" : "s");
    }

    private static String start(String text, int lengthMax) {
        return text.codePointCount(0, text.length()) <= lengthMax ? text
                : text.substring(0, text.offsetByCodePoints(0, lengthMax));
    }
}
