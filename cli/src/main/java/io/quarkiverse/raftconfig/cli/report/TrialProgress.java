package io.quarkiverse.raftconfig.cli.report;

import static java.util.Map.entry;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.api.writes.TrialResult;
import io.quarkiverse.raftconfig.api.writes.TrialView;
import io.quarkiverse.raftconfig.cli.client.ServerSentEvent;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;

/** Shows a line whenever a trial has made progress, and if the store has skipped it. */
public final class TrialProgress implements Predicate<ServerSentEvent> {
    private final Terminal terminal;
    private String shown = "";
    private String step = "";

    public TrialProgress(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public boolean test(ServerSentEvent event) {
        String line = shown;
        if (event.name().equals("step")) {
            TrialView progress = event.data().as(TrialView.class);
            step = progress.step();
            line = line(progress);
        } else if (event.name().equals("result") && step.equals("call") && isSuccess(event.data().as(TrialResult.class))) {
            line = "No instance has tried the values, because none that runs declares these properties.";
        }
        if (!line.equals(shown)) {
            terminal.note(line);
            shown = line;
        }
        return true;
    }

    private static boolean isSuccess(TrialResult result) {
        return result.status() / 100 == 2;
    }

    private static String line(TrialView step) {
        String where = switch (step.step()) {
            case "call" -> "Observing the instances with the stored values";
            case "one" -> "Trying on one instance of each application";
            case "some" -> "Trying on one instance in ten";
            default -> "Trying on all instances";
        };
        long observing = step.observing();
        String counts = Stream
                .of(entry("being observed", step.open() + observing),
                        entry("healthy", step.fine() - observing),
                        entry("failed", step.objected()), entry("lost", step.lost()),
                        entry("unable to try", step.unable()))
                .filter(it -> it.getValue() > 0).map(it -> it.getValue() + " " + it.getKey()).collect(Collectors.joining(", "));
        return where + (counts.isEmpty() || step.step().equals("call") ? "" : ": " + counts);
    }

    /** What the instances have seen together, if there are several. */
    static List<String> summary(TrialView trial) {
        TrialView.Comparison comparison = trial.comparison();
        if (comparison == null || trial.fine() <= 1) {
            return List.of();
        }
        return List.of("= in total: " + ValueFormat.count(comparison.during().requests(), "HTTP request")
                + (comparison.tooFewRequests() ? " (too few to notice anything but a total failure)" : ""));
    }
}
