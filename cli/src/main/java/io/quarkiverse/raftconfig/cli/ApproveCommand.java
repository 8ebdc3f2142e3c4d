package io.quarkiverse.raftconfig.cli;

import java.util.stream.Stream;

import io.quarkiverse.raftconfig.api.properties.ProposalList;
import io.quarkiverse.raftconfig.api.properties.ProposalView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;
import io.quarkiverse.raftconfig.cli.report.ProposalReport;
import io.quarkiverse.raftconfig.cli.report.WriteResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config approve 42",
        "raft-config approve 42 --dry-run" }, description = "Approve the proposal of somebody else. Shows it, and asks.")
final class ApproveCommand implements Runnable {
    @Parameters(paramLabel = "PROPOSAL", description = "The number of the proposal.")
    long number;

    @Option(names = { "-y", "--yes" }, description = "Don't ask.")
    boolean isConfirmed;

    @Mixin
    WriteOptions write = new WriteOptions(
            Stream.concat(Stream.of(Objection.BROKEN), Objection.OF_TRIALS.stream()).toArray(Objection[]::new));

    @Mixin
    TrialOptions trialOptions = new TrialOptions();

    private final CommandContext context;

    ApproveCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        StoreClient store = context.store();
        String id = String.valueOf(number);
        if (!isConfirmed && !write.isDryRun) {
            ProposalView proposal = store.send(context.request("GET", "proposals")).as(ProposalList.class).proposals().stream()
                    .filter(it -> it.revision() == number).findFirst()
                    .orElseThrow(() -> new CommandFailure(ExitCode.NOT_FOUND,
                            "There is no proposal " + id + ". raft-config proposals lists those that are open."));
            context.confirm(ProposalReport.of(proposal), "Approve this in " + store.title() + "?");
        }
        Request request = write.addTo(context.request("POST", "proposals", id, "approval"), write.isDryRun);
        StoreWrite approval = new StoreWrite(context, store);
        WriteResponse response = approval.send(trialOptions.addTo(request, write, context.terminal()));
        // A proposal may have shared names too, so all names are shown as they are stored.
        approval.finish(response, () -> context.writeReport(store, null).of(response));
    }
}
