package io.quarkiverse.raftconfig.rest.files;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.reason.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.Problem;

/**
 * Reads {@code .env} files, in the syntax that shells, Docker Compose and the dotenv libraries have in common. Quarkus reads
 * such a file as {@code .properties}, which would keep {@code export} and the quotes. Variables in a value are not expanded.
 */
final class EnvFile {
    private static final String BLANKS = "\\h*+";
    private static final Pattern IGNORED = Pattern.compile(BLANKS + "(?:#[^\n]*+)?(?:\n|\\z)");
    private static final Pattern IGNORED_LINES = Pattern.compile("(?:" + IGNORED.pattern() + ")++");
    /** The lookahead keeps the blanks before a comment, which tell it from a value that begins with {@code #}. */
    private static final Pattern NAME = Pattern
            .compile(BLANKS + "(?:export\\h++)?([^\\s=#]++)" + BLANKS + "=(?:\\h++(?!#))?");
    private static final Pattern SINGLE_QUOTED = Pattern.compile("'([^']*+)'");
    private static final Pattern DOUBLE_QUOTED = Pattern.compile("(?s)\"((?:[^\"\\\\]++|\\\\.)*+)\"");
    /** A comment begins with a blank and {@code #}. Typographic quotes come from a word processor, and are a mistake. */
    private static final Pattern UNQUOTED = Pattern.compile("(?![\"'\u201c\u201e\u2018])((?:\\h*+(?<!\\h(?=#))[^\\h\n]++)*+)");
    /** After an unquoted value. A shell would set it too. */
    private static final Pattern SECOND_VARIABLE = Pattern.compile("(?![\"'])\\S*+\\h++(?:export\\h++)?\\w++=");
    private static final String ESCAPES = "nrt\"\\$";
    private static final String ESCAPED = "\n\r\t\"\\$";

    private final String text;
    private int position;

    private EnvFile(String text) {
        this.text = text.replace("\r\n", "\n").replace('\r', '\n');
    }

    static void read(String text, FileValueCollector values) {
        EnvFile file = new EnvFile(text);
        while (file.position < file.text.length()) {
            if (file.take(IGNORED_LINES) == null) {
                file.readVariable(values);
            }
        }
        values.endDocument();
    }

    private void readVariable(FileValueCollector values) {
        values.limits().countVisit(0);
        int start = position;
        MatchResult name = take(NAME);
        if (name == null) {
            throw invalid(start, "must have the form NAME=value");
        }
        String value = value();
        if (value == null || take(IGNORED) == null) {
            throw invalid(start, "must have its whole value in straight quotes, or in none");
        }
        if (name.group().strip().startsWith("export")
                && SECOND_VARIABLE.matcher(text).region(name.end(), position).lookingAt()) {
            throw invalid(start, "must export only one variable");
        }
        values.add(name.group(1), value);
        values.markVariable(name.group(1));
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
