package io.quarkiverse.raftconfig.rest.files;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.DollarEscapes;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.Problem;

/**
 * Reads {@code .env} files as Quarkus does: as {@code .properties} files, with {@link DollarEscapes} (docs/design/imports.md).
 * Shells and
 * Docker Compose read such files too, so each line is looked at first:
 *
 * <pre>
 * A=ab$$c\td          is read as Quarkus reads it
 * A="b"    A=b # c    is rejected: Quarkus keeps the quotes and the comment, which the author has probably not meant
 * export A="b"        sets no variable for Quarkus. It is read as the value that a shell passes to Quarkus
 * </pre>
 */
final class EnvFile {
    private static final String BLANKS = "\\h*+";
    private static final Pattern IGNORED = Pattern.compile(BLANKS + "(?:#[^\n]*+)?(?:\n|\\z)");
    private static final Pattern IGNORED_LINES = Pattern.compile("(?:[\\h\f]*+(?:[#!][^\n]*+)?(?:\n|\\z))++");
    private static final Pattern NAME = Pattern.compile(BLANKS + "(export\\h++)?([^\\s\\h\\p{C}=:#\\\\]++)" + BLANKS + "=");

    /** A backslash at the end of a line continues the value. */
    private static final Pattern VALUE = Pattern.compile("(?s)(?:[^\\\\\n]++|\\\\.?)*+");
    /** Typographic quotes come from a word processor. */
    private static final String QUOTE = "[\"'\u201c\u201e\u2018]";
    /** What a value must not contain, each with the cause and the remedy. */
    private static final List<Map.Entry<Pattern, String>> MISTAKES = List.of(
            mistake("\\A[ \t\f]*+" + QUOTE, "has a value in quotes. Quarkus keeps them, but a shell does not. Remove them, or "
                    + "begin the line with export. If they belong to the value, write a backslash before the first one"),
            mistake("[ \t]#", "has a comment after its value, which Quarkus reads as a part of the value. Move the comment to "
                    + "a line of its own. If # belongs to the value, write \\#"),
            mistake("(?<!\\\\)(?:\\\\\\\\)*+\\\\u(?!\\p{XDigit}{4})",
                    "has a \\u without four hexadecimal digits. Write \\\\ for each backslash in the value"),
            mistake("\n[ \t]*+(?:export[ \t]++)?[%\\w][\\w.-]*+[ \t]*+=", "ends with a backslash, so Quarkus reads the next "
                    + "variable as a part of the value. Write \\\\ for a backslash, or join the lines"));

    // The values of a shell.
    /** The lookahead keeps the blanks before a comment, which tell it from a value that begins with {@code #}. */
    private static final Pattern BEFORE_VALUE = Pattern.compile("\\h++(?!#)");
    private static final Pattern SINGLE_QUOTED = Pattern.compile("'([^']*+)'");
    private static final Pattern DOUBLE_QUOTED = Pattern.compile("(?s)\"((?:[^\"\\\\]++|\\\\.)*+)\"");
    /** A comment begins with a blank and {@code #}. */
    private static final Pattern UNQUOTED = Pattern.compile("(?!" + QUOTE + ")((?:\\h*+(?<!\\h(?=#))[^\\h\n]++)*+)");
    /** After an unquoted value. A shell would set it too. */
    private static final Pattern SECOND_VARIABLE = Pattern.compile("(?![\"'])\\S*+\\h++(?:export\\h++)?\\w++=");
    /** A shell removes these from an unquoted value, and Docker Compose keeps them. */
    private static final Pattern SHELL_SYNTAX = Pattern.compile("[\\\\\"']|;\\z");
    private static final String ESCAPES = "nrt\"\\$";
    private static final String ESCAPED = "\n\r\t\"\\$";

    private final String text;
    private int position;

    private EnvFile(String text) {
        this.text = text.replace("\r\n", "\n").replace('\r', '\n');
    }

    private static Map.Entry<Pattern, String> mistake(String regex, String message) {
        return Map.entry(Pattern.compile(regex), message);
    }

    static void read(String text, FileValueCollector values) {
        JavaProperties.load(new EnvFile(text).asProperties(values.limits()), (name, value) -> {
            values.add(name, value);
            values.markVariable(name);
        });
        values.endDocument();
    }

    private String asProperties(FileLimits limits) {
        StringBuilder properties = new StringBuilder();
        while (position < text.length()) {
            if (take(IGNORED_LINES) != null) {
                continue;
            }
            limits.countVisit(0);
            int start = position;
            MatchResult name = take(NAME);
            if (name == null) {
                throw invalid(start, "must have the form NAME=value");
            }
            properties.append(name.group(2)).append('=').append(name.group(1) == null ? written(start) : exported(start))
                    .append('\n');
        }
        return properties.toString();
    }

    /** The text of a value for Quarkus, with its escapes. */
    private String written(int start) {
        String value = Objects.requireNonNull(take(VALUE)).group();
        for (Map.Entry<Pattern, String> mistake : MISTAKES) {
            if (mistake.getKey().matcher(value).find()) {
                throw invalid(start, mistake.getValue());
            }
        }
        return value;
    }

    /** The value for a shell, with the escapes of a {@code .properties} file. Variables in it are not expanded. */
    private String exported(int start) {
        take(BEFORE_VALUE);
        int begin = position;
        boolean isQuoted = text.startsWith("'", begin) || text.startsWith("\"", begin);
        String value = value();
        if (value == null || take(IGNORED) == null) {
            throw invalid(start, "must have its whole value in straight quotes, or in none");
        } else if (SECOND_VARIABLE.matcher(text).region(begin, position).lookingAt()) {
            throw invalid(start, "must export only one variable");
        } else if (!isQuoted && SHELL_SYNTAX.matcher(value).find()) {
            throw invalid(start, "has a backslash, a quote or a final semicolon, which a shell would remove. "
                    + "Put the value that the service should get in quotes");
        }
        String escaped = value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
        return escaped.isEmpty() || !Character.isWhitespace(escaped.charAt(0)) ? escaped : "\\" + escaped;
    }

    private @Nullable String value() {
        MatchResult quoted = take(DOUBLE_QUOTED);
        if (quoted != null) {
            return unescape(quoted.group(1));
        }
        MatchResult literal = take(text.startsWith("'", position) ? SINGLE_QUOTED : UNQUOTED);
        return literal == null ? null : literal.group(1);
    }

    /** A backslash before any other character stays. */
    private static String unescape(String written) {
        StringBuilder value = new StringBuilder(written.length());
        int at = 0;
        while (at < written.length()) {
            int escape = written.charAt(at) == '\\' ? ESCAPES.indexOf(written.charAt(at + 1)) : -1;
            value.append(escape < 0 ? written.charAt(at) : ESCAPED.charAt(escape));
            at += escape < 0 ? 1 : 2;
        }
        return value.toString();
    }

    /** Moves on if {@code pattern} matches here. Returns null otherwise. */
    private @Nullable MatchResult take(Pattern pattern) {
        Matcher match = pattern.matcher(text).region(position, text.length());
        if (!match.lookingAt()) {
            return null;
        }
        position = match.end();
        return match;
    }

    /** The message does not quote the line, which may have a secret. */
    private Problem invalid(int start, String rule) {
        long line = 1 + text.chars().limit(start).filter(it -> it == '\n').count();
        return Problem.invalid("body",
                ReasonCode.FILE_SYNTAX.of("is not a valid .env file: line " + line + " " + rule).with("line", line));
    }
}
