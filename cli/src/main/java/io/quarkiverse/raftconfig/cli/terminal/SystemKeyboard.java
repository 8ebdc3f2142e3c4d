package io.quarkiverse.raftconfig.cli.terminal;

import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

/**
 * The terminal of this process. Java has no {@link Console} if standard output is redirected, as in
 * {@code $(raft-config token create)}. A shell reads the terminal then.
 */
public final class SystemKeyboard implements Keyboard {
    private static final String READ = "printf %s \"$1\" > /dev/tty && IFS= read -r line && printf %s \"$line\"";
    private static final String READ_HIDDEN = "trap 'stty echo; echo > /dev/tty' EXIT; trap exit INT TERM; stty -echo && "
            + READ;

    @Override
    public Optional<String> ask(String prompt, boolean isHidden) {
        Console console = console();
        if (console == null) {
            return shell(Redirect.from(new File("/dev/tty")), isHidden ? READ_HIDDEN : READ, prompt);
        }
        return isHidden ? Optional.ofNullable(console.readPassword("%s", prompt)).map(String::new)
                : Optional.ofNullable(console.readLine("%s", prompt));
    }

    @Override
    public boolean isStandardInput() {
        return console() != null || shell(Redirect.INHERIT, "test -t 0", "").isPresent();
    }

    private static @Nullable Console console() {
        // Otherwise Java 22 to 24 return a console even without a terminal.
        System.setProperty("jdk.console", "java.base");
        return System.console();
    }

    /** Empty if the script fails, or if there is no shell or terminal. */
    private static Optional<String> shell(Redirect input, String script, String argument) {
        try {
            Process shell = new ProcessBuilder("sh", "-c", script, "sh", argument).redirectInput(input)
                    .redirectError(Redirect.DISCARD).start();
            String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return shell.onExit().join().exitValue() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
