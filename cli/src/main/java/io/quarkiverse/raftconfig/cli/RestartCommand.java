package io.quarkiverse.raftconfig.cli;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.restart.RequestedRestart;
import io.quarkiverse.raftconfig.cli.restart.RestartOutcome;
import io.quarkiverse.raftconfig.cli.restart.RestartSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(header = { "raft-config restart",
        "raft-config restart --app orders --dry-run" }, description = "Restart the instances that wait for new values. Shows them, and asks.", footer = """

                It restarts one application, and only instances with quarkus.raft-config.restart.supervised=true.
                It stops at the first start that fails, and undoes nothing. The exit code is then 8.""")
final class RestartCommand implements Runnable {

    @Option(names = { "-y", "--yes" }, description = "Don't ask.")
    boolean isConfirmed;

    @Option(names = "--dry-run", description = "Show the instances, but don't restart them.")
    boolean isDryRun;

    @Option(names = "--accept", paramLabel = "downtime", description = "Also restart the only instance, or the only voter.")
    @Nullable
    String accepted;

    @Mixin
    RestartOptions options = new RestartOptions();

    private final CommandContext context;

    RestartCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        if (accepted != null && !accepted.equals(Objection.DOWNTIME.word())) {
            throw CommandFailure.usage("For this command, --accept takes only downtime.");
        }
        RestartSettings settings = options.settings(accepted != null);
        RestartOutcome outcome = new RequestedRestart(context.restartContext(context.store(), settings), isDryRun,
                isConfirmed ? null : question -> context.confirm(List.of(), question)).run();
        context.show(outcome.json(), List::of);
        outcome.requireSuccess();
    }
}
