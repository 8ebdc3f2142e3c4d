package io.quarkiverse.raftconfig.cli.terminal;

import java.util.Optional;

/** The person who runs the command, if there is one. */
public interface Keyboard {
    /** Reads a line, also if standard input and output are redirected. Empty if there is no terminal, or no answer. */
    Optional<String> ask(String prompt, boolean isHidden);

    /**
     * Reads a hidden line, and everything that was pasted with it. Otherwise the other lines of a key would go to the user's
     * shell.
     */
    Optional<String> askForPaste(String prompt);
}
