package io.quarkiverse.raftconfig.cli;

import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Failure;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.Store;
import io.quarkiverse.raftconfig.cli.report.ProposalReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(description = "Approve the proposal of somebody else. Shows it, and asks.")
final class ApproveCommand implements Runnable {
    @Parameters(paramLabel = "PROPOSAL", description = "The number of the proposal.")
    long number;

    @Option(names = { "-y", "--yes" }, description = "Don't ask.")
    boolean isConfirmed;

    @Mixin
    WriteOptions write = new WriteOptions();

    @Mixin
    JudgeOptions judges = new JudgeOptions();

    private final Session session;

    ApproveCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        Store store = session.store();
        String id = String.valueOf(number);
        if (!isConfirmed && !write.isDryRun) {
            Json proposal = store.send(session.request("GET", "proposals")).json().list("proposals").stream()
                    .filter(it -> it.text("revision").equals(id)).findFirst()
                    .orElseThrow(() -> new Failure(ExitCode.NOT_FOUND,
                            "There is no proposal " + id + ". raft-config proposals lists those that are open."));
            session.confirm(ProposalReport.of(proposal), "Approve this in " + store.name() + "?");
        }
        Request request = write.addTo(session.request("POST", "proposals", id, "approval"), write.isDryRun);
        session.showWrite(store.send(judges.addTo(request, session.terminal())).json());
    }
}
