package io.quarkiverse.raftconfig.cli;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.PlanList;
import io.quarkiverse.raftconfig.cli.report.PlanReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config plans",
        "raft-config plans shop." }, description = "List the changes that begin later, and the ends of temporary values.")
final class PlansCommand implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Only names that begin with this.")
    @Nullable
    String prefix;

    private final CommandContext context;

    PlansCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        context.showOwn(context.store().send(context.request("GET", "plans").with("prefix", prefix)).json(), PlanList.class,
                PlanReport::of);
    }
}
