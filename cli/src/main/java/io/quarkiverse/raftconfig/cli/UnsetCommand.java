package io.quarkiverse.raftconfig.cli;

import io.quarkiverse.raftconfig.cli.client.Request;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config unset greeting --app orders",
        "raft-config unset greeting --app orders --dry-run" }, description = "Remove a property, so that its deployed value applies again.")
final class UnsetCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the property.")
    String name = "";

    @Mixin
    PlanOptions plan = new PlanOptions();

    @Mixin
    ChangeOptions change = new ChangeOptions();

    private final CommandContext context;

    UnsetCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        Request request = plan.addTo(context.request("DELETE", "properties", name));
        PropertyWrite.send(context, name, change.addTo(request, change.write.isDryRun, context.terminal()));
    }
}
