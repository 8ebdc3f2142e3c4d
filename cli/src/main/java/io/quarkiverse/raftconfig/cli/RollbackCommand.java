package io.quarkiverse.raftconfig.cli;

import java.util.function.UnaryOperator;

import io.quarkiverse.raftconfig.api.writes.WriteRequests;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.WriteResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config rollback 41",
        "raft-config rollback 41 --prefix shop. -m 'Wrong prices'" }, description = "Restore the values of an older revision, as a new one.")
final class RollbackCommand implements Runnable {
    @Parameters(paramLabel = "REVISION", description = "The revision to restore, from the history.")
    long revision;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only names that begin with this.")
    String prefix = "";

    @Option(names = { "-y", "--yes" }, description = "Don't ask.")
    boolean isConfirmed;

    @Mixin
    WriteOptions write = new WriteOptions();

    @Mixin
    AuthorOptions author = new AuthorOptions();

    private final CommandContext context;

    RollbackCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        WriteResponse response = new ConfirmedWrite(context, context.store(), prefix, this::request, UnaryOperator.identity())
                .run(write.isDryRun, isConfirmed);
        if (response.changes().isEmpty() && response.proposal() == null) {
            KnownApplications.warnIfUnknown(context);
        }
    }

    private Request request(boolean asDryRun) {
        return author.addTo(write.addTo(context.request("POST", "rollbacks"), asDryRun))
                .body(new WriteRequests.Rollback(null, prefix, revision));
    }
}
