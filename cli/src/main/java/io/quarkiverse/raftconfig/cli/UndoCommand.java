package io.quarkiverse.raftconfig.cli;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.writes.WriteRequests;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.WriteReport;
import io.quarkiverse.raftconfig.cli.report.WriteResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config undo 42",
        "raft-config undo 42 --app orders --dry-run" }, description = "Take back the changes of one revision, and keep all later ones. Shows them, and asks.", footer = """

                It takes back the whole revision, with its secrets and plans, or nothing.
                If a property was changed again, choose the others with --prefix, or use rollback.""")
final class UndoCommand implements Runnable {
    @Parameters(paramLabel = "REVISION", description = "The revision to undo, from the history.")
    long revision;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Take back only a part: the names that begin with this.")
    @Nullable
    String prefix;

    @Option(names = { "-y", "--yes" }, description = "Don't ask.")
    boolean isConfirmed;

    @Mixin
    ChangeOptions change = new ChangeOptions();

    private final CommandContext context;

    UndoCommand(CommandContext context) {
        this.context = context;
    }

    /** It sends no If-Match, because the store rejects the undo if one of its properties has changed since the preview. */
    @Override
    public void run() {
        WriteReport report = context.writeReport(context.store());
        boolean asks = !change.write.isDryRun && !isConfirmed;
        WriteResponse preview = asks ? WriteResponse.of(context.store().send(request(true)).json()) : null;
        if (preview != null) {
            context.confirm(report.beforeQuestion(preview), "Make these changes in " + context.store().title() + "?");
        }
        StoreWrite write = new StoreWrite(context, context.store());
        WriteResponse response = write.send(request(change.write.isDryRun));
        write.finish(response, () -> preview == null ? report.of(response) : report.after(preview, response));
    }

    private Request request(boolean asDryRun) {
        Request request = context.request("POST", "undos").body(new WriteRequests.Undo(null, prefix, revision));
        // The route lacks these parameters, because an undo may restore any name and value.
        return change.addTo(request, asDryRun, context.terminal()).without("unknown").without("broken");
    }
}
