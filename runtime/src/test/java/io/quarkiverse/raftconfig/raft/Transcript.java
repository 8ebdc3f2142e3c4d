package io.quarkiverse.raftconfig.raft;

import java.util.ArrayList;
import java.util.List;

/** The events of a {@link Conversation}, line by line. */
final class Transcript {
    private final List<String> lines = new ArrayList<>();
    private String indent = "";
    private boolean quiet;

    /** Comments and commands, as they stand in the file. */
    void copy(String line) {
        lines.add(line);
    }

    /** What is skipped if the command is to run quietly. */
    void add(String line) {
        if (!quiet) {
            note(line);
        }
    }

    /** The changes that are always worth a line: the leader, the commit index, dropped entries. */
    void note(String line) {
        lines.add("  " + (quiet ? "" : indent) + line);
    }

    /** The lines of {@code action} follow from the line before. */
    void within(Runnable action) {
        String before = indent;
        indent = "  ";
        action.run();
        indent = before;
    }

    void quietly(Runnable action) {
        boolean before = quiet;
        quiet = true;
        action.run();
        quiet = before;
    }

    void silently(Runnable action) {
        int before = lines.size();
        action.run();
        lines.subList(before, lines.size()).clear();
    }

    String text() {
        return String.join("\n", lines) + "\n";
    }
}
