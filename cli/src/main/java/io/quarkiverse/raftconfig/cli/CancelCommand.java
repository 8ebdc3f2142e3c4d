package io.quarkiverse.raftconfig.cli;

import java.util.List;

import io.quarkiverse.raftconfig.api.properties.PlanView;
import io.quarkiverse.raftconfig.api.writes.CancelledPlan;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;
import io.quarkiverse.raftconfig.cli.report.WriteResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config cancel discount",
        "raft-config cancel discount --app orders -m 'The sale is off'" }, description = "Cancel the plan of a property.", footer = "%nIf you cancel the end of a temporary value, that value stays for good.")
final class CancelCommand implements Runnable {
    @Parameters(paramLabel = "NAME", description = "The name of the property.")
    String name = "";

    @Option(names = "--dry-run", description = "Show the plan, but don't cancel it.")
    boolean isDryRun;

    @Mixin
    AuthorOptions author = new AuthorOptions();

    private final CommandContext context;

    CancelCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        Json response = context.store()
                .send(author.addTo(context.request("DELETE", "plans", name).dryRun(isDryRun).checkedBy("raft-config plans")))
                .json();
        context.show(response, () -> {
            CancelledPlan cancelled = response.as(CancelledPlan.class);
            // A proposal has no plan.
            return cancelled.plan().kind().isEmpty() ? context.writeReport(context.store()).of(WriteResponse.of(response))
                    : List.of(summary(cancelled.plan()));
        });
    }

    private String summary(PlanView plan) {
        String start = isDryRun ? "Dry run: this would cancel " : "Cancelled ";
        String at = ValueFormat.time(plan.at());
        return plan.kind().equals("END") ? start + "the end of " + name + " at " + at + ". The present value stays."
                : start + "the change of " + name + " at " + at + ".";
    }
}
