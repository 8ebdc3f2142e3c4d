package io.quarkiverse.raftconfig.cli.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;

/**
 * How a restart has ended.
 *
 * @param json for {@code --json}; missing if no restart was needed
 * @param failure the lines that say why it has not completed; empty if it has, or if none was needed
 * @param restarted the names by which responses know the application, if all its instances now use the values
 */
public record RestartOutcome(Json json, List<String> failure, Set<String> restarted) {

    public static final RestartOutcome NONE = new RestartOutcome(Json.MISSING, List.of(), Set.of());

    static RestartOutcome failed(Json json, List<String> failure) {
        return new RestartOutcome(json, failure, Set.of());
    }

    /** A restart takes one application, because a shared value may otherwise stop all services at once. */
    static RestartOutcome ofSeveral(List<String> applications, RestartContext context) {
        String detail = applications.size() + " applications need a restart. Restart one at a time";
        List<String> lines = new ArrayList<>(List.of("Nothing was restarted, because " + detail + ":"));
        applications.forEach(it -> lines.add("  " + context.restartCommand(it)));
        return failed(Json.EMPTY.with("state", "several-applications").with("applications", applications)
                .with("detail", detail + "."), lines);
    }

    static RestartOutcome ofUnknownApplications(RestartContext context) {
        String detail = "Nothing was restarted, because it is not known which applications wait for a restart.";
        return failed(Json.EMPTY.with("state", "unknown").with("detail", detail),
                List.of(detail, "Name one with --app, or look for the cause with: " + context.commands().status()));
    }

    public void requireSuccess() {
        if (!failure.isEmpty()) {
            throw new CommandFailure(ExitCode.NOT_RESTARTED, failure.toArray(String[]::new));
        }
    }
}
