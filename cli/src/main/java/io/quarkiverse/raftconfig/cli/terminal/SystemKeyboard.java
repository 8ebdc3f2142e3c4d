package io.quarkiverse.raftconfig.cli.terminal;

import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The terminal of this process. Java has no {@link Console} if standard output is redirected, as in
 * {@code $(raft-config token create)}. A shell reads the terminal then.
 */
public final class SystemKeyboard implements Keyboard {
    private static final String READ = "printf %s \"$1\" > /dev/tty && IFS= read -r line && printf %s \"$line\"";
    private static final String READ_HIDDEN = "saved=$(stty -g) || exit; trap 'stty \"$saved\"; echo > /dev/tty' EXIT; "
            + "trap exit INT TERM; stty -echo && " + READ;
    /** Without line editing, {@code cat} also gets an incomplete line. It ends after half a second without input. */
    private static final String READ_PASTE = READ_HIDDEN + " && echo && stty -icanon min 0 time 5 && cat";

    @Override
    @SuppressWarnings("SystemConsoleNull") // Java 25 returns null without a terminal.
    public Optional<String> ask(String prompt, boolean isHidden) {
        Console console = System.console();
        if (console == null) {
            return shell(isHidden ? READ_HIDDEN : READ, prompt);
        }
        return isHidden ? Optional.ofNullable(console.readPassword("%s", prompt)).map(String::new)
                : Optional.ofNullable(console.readLine("%s", prompt));
    }

    @Override
    public Optional<String> askForPaste(String prompt) {
        return new File("/dev/tty").exists() ? shell(READ_PASTE, prompt) : ask(prompt, true);
    }

    /** Empty if the script fails, or if there is no shell or terminal. */
    private static Optional<String> shell(String script, String prompt) {
        try {
            Process shell = new ProcessBuilder("sh", "-c", script, "sh", prompt).redirectInput(new File("/dev/tty"))
                    .redirectError(Redirect.DISCARD).start();
            String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return shell.onExit().join().exitValue() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
