package io.quarkiverse.raftconfig.cli.terminal;

import java.io.IOException;

/** What standard input or output is connected to. */
public enum StreamKind {
    TERMINAL,
    PIPE,
    FILE,
    /** Such as {@code /dev/null}. */
    DEVICE;

    private static final int FIRST_EXIT_CODE = 10;
    private static final String TEST = "test -t $1 && exit 10; { test -p /dev/fd/$1 || test -S /dev/fd/$1; } && exit 11; "
            + "test -f /dev/fd/$1 && exit 12; exit 13";

    /**
     * Java can't tell, so this asks a shell.
     *
     * @param descriptor 0 for standard input, 1 for standard output
     */
    @SuppressWarnings("SystemConsoleNull") // Java 25 returns null without a terminal.
    public static StreamKind of(int descriptor) {
        try {
            int index = new ProcessBuilder("sh", "-c", TEST, "sh", String.valueOf(descriptor)).inheritIO().start().onExit()
                    .join().exitValue() - FIRST_EXIT_CODE;
            return index >= 0 && index < values().length ? values()[index] : DEVICE;
        } catch (IOException noShell) {
            return System.console() == null ? PIPE : TERMINAL;
        }
    }
}
