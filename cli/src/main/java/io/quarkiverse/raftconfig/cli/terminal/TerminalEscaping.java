package io.quarkiverse.raftconfig.cli.terminal;

import java.util.Locale;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/** Makes characters visible that could control a terminal, or hide a part of the text. */
final class TerminalEscaping {
    private TerminalEscaping() {
    }

    /** For one line of a report or a table. The runners of GitHub and Azure would take {@code ##[} for a command. */
    static String line(String text) {
        return replace(text, TerminalEscaping::isInvisible, it -> String.format(Locale.ROOT, "<U+%04X>", it)).replace("##[",
                "## [");
    }

    /** For JSON in one line, which keeps its meaning. */
    static String json(String text) {
        return replace(text, TerminalEscaping::isInvisible, TerminalEscaping::unicode).replace("##[", "#" + unicode('#') + "[");
    }

    /** For a value or a file. It keeps line feeds, tabs, and the invisible characters that scripts and emojis need. */
    static String document(String text) {
        return replace(text, it -> Character.isISOControl(it) && it != '\n' && it != '\t', TerminalEscaping::unicode);
    }

    private static boolean isInvisible(int codePoint) {
        int type = Character.getType(codePoint);
        return type == Character.CONTROL || type == Character.FORMAT || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }

    private static String unicode(int codePoint) {
        StringBuilder escape = new StringBuilder();
        for (char half : Character.toChars(codePoint)) {
            escape.append(String.format(Locale.ROOT, "\\u%04X", (int) half));
        }
        return escape.toString();
    }

    private static String replace(String text, IntPredicate isEscaped, IntFunction<String> escape) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(it -> {
            if (isEscaped.test(it)) {
                escaped.append(escape.apply(it));
            } else {
                escaped.appendCodePoint(it);
            }
        });
        return escaped.toString();
    }
}
