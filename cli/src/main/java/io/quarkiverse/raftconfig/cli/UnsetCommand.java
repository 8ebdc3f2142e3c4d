package io.quarkiverse.raftconfig.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config unset greeting --app orders",
        "raft-config unset greeting --app orders --dry-run" }, description = "Remove a property, so that its deployed value applies again.")
final class UnsetCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the property.")
    String name = "";

    @Option(names = "--and", paramLabel = "NAME", description = "Also remove this property, in the same revision. Repeat it for more.")
    List<String> further = new ArrayList<>();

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
        List<String> names = Stream.concat(Stream.of(name), further.stream()).toList();
        PropertyWrite.check(names, plan, change.write);
        Request request = plan.addTo(further.isEmpty() ? context.request("DELETE", "properties", name) : ofSeveral(names));
        PropertyWrite.send(context, names, change.addTo(request, change.write.isDryRun, context.terminal()));
    }

    private Request ofSeveral(List<String> names) {
        Json removals = Json.EMPTY;
        for (String removed : names) {
            // This fails for a mistyped name. The store would ignore that name, and remove the others.
            context.store().send(context.request("GET", "properties", removed));
            removals = removals.with(removed, null);
        }
        return PropertyWrite.ofSeveral(context, removals);
    }
}
