package io.quarkiverse.raftconfig.cli.report;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.ServerSentEvent;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;

/** Shows a line whenever a trial has made progress. */
public final class TrialProgress implements Predicate<ServerSentEvent> {
    private static final List<String> STATES = List.of("open", "fine", "objected", "lost", "unable");

    private final Terminal terminal;
    private String shown = "";

    public TrialProgress(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public boolean test(ServerSentEvent event) {
        String line = event.name().equals("step") ? line(event.data()) : shown;
        if (!line.equals(shown)) {
            terminal.note(line);
            shown = line;
        }
        return true;
    }

    private static String line(Json step) {
        String where = switch (step.text("step")) {
            case "call" -> "Looking for instances for the trial";
            case "one" -> "Trying on one instance of each application";
            case "some" -> "Trying on one instance in ten";
            default -> "Trying on all instances";
        };
        String counts = STATES.stream().filter(it -> !step.text(it).equals("0")).map(it -> step.text(it) + " " + it)
                .collect(Collectors.joining(", "));
        return where + (counts.isEmpty() || step.text("step").equals("call") ? "" : ": " + counts);
    }
}
