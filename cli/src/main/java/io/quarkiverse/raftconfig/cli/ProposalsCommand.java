package io.quarkiverse.raftconfig.cli;

import java.util.ArrayList;
import java.util.List;

import io.quarkiverse.raftconfig.api.properties.ProposalList;
import io.quarkiverse.raftconfig.api.properties.ProposalView;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.report.ProposalReport;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;
import picocli.CommandLine.Command;

@Command(header = { "raft-config proposals",
        "raft-config proposals --app orders" }, description = "List the changes that wait for approval.")
final class ProposalsCommand implements Runnable {
    private final CommandContext context;

    ProposalsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        Json open = context.store().send(context.request("GET", "proposals")).json();
        context.show(open, () -> {
            List<ProposalView> proposals = open.as(ProposalList.class).proposals();
            List<String> lines = new ArrayList<>(
                    List.of("The store has " + ValueFormat.count(proposals.size(), "proposal") + "."));
            for (ProposalView proposal : proposals) {
                lines.add("");
                lines.addAll(ProposalReport.of(proposal));
            }
            return lines;
        });
    }
}
