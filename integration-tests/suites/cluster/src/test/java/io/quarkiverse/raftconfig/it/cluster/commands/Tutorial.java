package io.quarkiverse.raftconfig.it.cluster.commands;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;

/**
 * What a page tells its reader to do. A block {@code shell} has commands, and a block {@code text} right after it their output.
 * A block {@code console} has both: each line that begins with {@code $} is a command, and its output follows. The comment
 * {@code <!-- keeps running -->} precedes a server, and {@code <!-- Ctrl-C -->} stops the newest one.
 *
 * @param excerpts the blocks of Java, XML and properties
 */
record Tutorial(List<Step> steps, List<String> excerpts) {
    private static final Pattern PART = Pattern.compile("^<!-- Ctrl-C -->$|^(<!-- keeps running -->\n)?```(\\w+)\n(.*?)^```$",
            Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern PROMPT = Pattern.compile("^\\$ (.*\n)((?:(?!\\$ ).*\n)+)?", Pattern.MULTILINE);

    enum Action {
        RUN,
        START,
        STOP
    }

    /** @param output null if the page shows none */
    record Step(Action action, String commands, @Nullable String output) {
    }

    /** @param page a path below the root of the project */
    static Tutorial read(String page) throws IOException {
        return of(Files.readString(StorePage.ROOT.resolve(page)));
    }

    /** Only the text between {@code heading} and the next heading. */
    static Tutorial read(String page, String heading) throws IOException {
        return of(Files.readString(StorePage.ROOT.resolve(page)).split("\n#+ " + heading + "\n", -1)[1].split("\n##+ ", -1)[0]);
    }

    private static Tutorial of(String text) {
        List<MatchResult> parts = PART.matcher(text).results().toList();
        List<Step> steps = new ArrayList<>();
        List<String> excerpts = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            MatchResult part = parts.get(i);
            Action action = part.group(1) == null ? Action.RUN : Action.START;
            if (part.group(2) == null) {
                steps.add(new Step(Action.STOP, "", null));
            } else if (part.group(2).equals("shell")) {
                boolean hasOutput = i + 1 < parts.size() && "text".equals(parts.get(i + 1).group(2));
                steps.add(new Step(action, part.group(3), hasOutput ? parts.get(++i).group(3) : null));
            } else if (part.group(2).equals("console")) {
                PROMPT.matcher(part.group(3)).results().forEach(it -> steps.add(new Step(action, it.group(1), it.group(2))));
            } else {
                excerpts.add(part.group(3));
            }
        }
        return new Tutorial(steps, excerpts);
    }
}
