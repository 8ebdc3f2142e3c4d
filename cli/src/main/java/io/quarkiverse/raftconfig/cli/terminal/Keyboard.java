package io.quarkiverse.raftconfig.cli.terminal;

import java.util.Optional;

/** The person who runs the command, if there is one. */
public interface Keyboard {

    /** Reads a line, also if standard input and output are redirected. Empty if there is no terminal, or no answer. */
    Optional<String> ask(String prompt, boolean isHidden);

    /** Whether standard input is typed, and not a pipe or a file. */
    boolean isStandardInput();
}
