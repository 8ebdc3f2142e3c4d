package io.quarkiverse.raftconfig.cli.report;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.ServerSentEvent;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;

/** Shows a line whenever a trial has made progress. */
public final class TrialProgress implements Predicate<ServerSentEvent> {
    /** The counts in an event, with their words for people. */
    private static final List<Map.Entry<String, String>> STATES = List.of(Map.entry("open", "being observed"),
            Map.entry("fine", "healthy"), Map.entry("objected", "failed"), Map.entry("lost", "lost"),
            Map.entry("unable", "unable to try"));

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
        String counts = STATES.stream().filter(it -> !step.text(it.getKey()).equals("0"))
                .map(it -> step.text(it.getKey()) + " " + it.getValue())
                .collect(Collectors.joining(", "));
        return where + (counts.isEmpty() || step.text("step").equals("call") ? "" : ": " + counts);
    }
}
