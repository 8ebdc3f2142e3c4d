package io.quarkiverse.raftconfig.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.terminal.StreamKind;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;
import io.quarkiverse.raftconfig.cli.terminal.UnicodeText;

/**
 * Reads a value from standard input or a file. Nobody can look at a stored secret, so this rejects or reports whatever looks
 * damaged.
 */
final class InputValue {
    /** A terminal of Linux drops the rest of a longer line. */
    private static final int TYPED_BYTES_MAX = 4094;
    private static final String FROM_FILE = "Pass it from a file instead: raft-config set NAME --secret < FILE";
    /** With blank lines around it. */
    private static final Pattern ONE_LINE = Pattern.compile("(?:[ \t]*+[\r\n])*+([^\r\n]*+)\\s*+");
    /** The command {@code echo} of Windows keeps quotes, and the space before a pipe. */
    private static final Pattern PADDED = Pattern.compile("\\h.*|.*\\h|([\"']).*\\1");

    private InputValue() {
    }

    static String read(CommandContext context) {
        return read(context, FileArgument.STANDARD, FileArgument.STANDARD.title());
    }

    /** @param name of the property. Messages have it instead of the path, which may be a secret that was typed by mistake */
    static String readText(CommandContext context, FileArgument file, String name) {
        return read(context, file, file.isStandard() ? file.title() : "the file for " + name);
    }

    private static String read(CommandContext context, FileArgument file, String origin) {
        Terminal terminal = context.terminal();
        String text = file.isStandard() && terminal.inputKind().get() == StreamKind.TERMINAL ? typed(terminal)
                : content(context, file, origin);
        if (text.isEmpty()) {
            throw CommandFailure
                    .usage(capitalized(origin) + " is empty, so nothing was changed. For an empty value, pass '' as VALUE.");
        }
        if (PADDED.matcher(text).matches()) {
            terminal.note("The value from " + origin + " has quotes or a space around it. They become a part of the value.");
        } else if (text.contains("\r\n")) {
            terminal.note("The value from " + origin + " has the line ends of Windows. They become a part of the value.");
        }
        return text;
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** The line break after a password is an accident of {@code echo} or an editor. The last one of a key belongs to it. */
    private static String content(CommandContext context, FileArgument file, String origin) {
        String text;
        try {
            text = UnicodeText.decode(file.read(context, FileArgument.TEXT_BYTES_MAX, origin));
        } catch (IOException e) {
            throw CommandFailure
                    .usage(capitalized(origin) + " has an unknown encoding, so nothing was changed. Send it as UTF-8.");
        }
        Matcher line = ONE_LINE.matcher(text);
        if (!line.matches()) {
            return text;
        } else if (!line.group(1).isEmpty() && !line.group().matches("[^\r\n]*+(\r\n|\r|\n)?")) {
            context.terminal().note("The value from " + origin + " has empty lines around it. They are left out.");
        }
        return line.group(1);
    }

    /** The rest of a paste may still be on its way, so several lines are never known to be complete. */
    private static String typed(Terminal terminal) {
        String typed = terminal.keyboard().askForPaste("Value (hidden): ").orElse("");
        CommandFailure.throwIfUndecoded("The value", typed);
        Matcher line = ONE_LINE.matcher(typed);
        if (!line.matches() || line.group(1).matches("-----BEGIN [^-]*-----\\s*")) {
            throw CommandFailure.usage("The prompt takes only one line, so nothing was changed.", FROM_FILE);
        }
        String value = line.group(1);
        if (value.getBytes(StandardCharsets.UTF_8).length > TYPED_BYTES_MAX) {
            throw CommandFailure.usage("The terminal has cut this long value, so nothing was changed.", FROM_FILE);
        }
        return value;
    }
}
