package io.quarkiverse.raftconfig.cli;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Request;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config reject 42 -m 'Not before Monday'",
        "raft-config reject 42" }, description = "Reject a proposal, or withdraw your own.")
final class RejectCommand implements Runnable {
    @Parameters(paramLabel = "PROPOSAL", description = "The number of the proposal.")
    long number;

    @Option(names = { "-m",
            "--comment" }, paramLabel = "TEXT", description = "Why. Required for the proposal of somebody else.")
    @Nullable
    String comment;

    private final CommandContext context;

    RejectCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        Request request = context.request("DELETE", "proposals", String.valueOf(number)).with("comment", comment);
        context.show(context.store().send(request.checkedBy("raft-config proposals")).json(),
                () -> List.of("Proposal " + number + " is removed."));
    }
}
