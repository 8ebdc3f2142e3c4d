package io.quarkiverse.raftconfig.cli;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Body;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.WriteReport;
import io.quarkiverse.raftconfig.cli.report.WriteResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(header = { "raft-config apply orders.properties",
        "raft-config apply .env --app orders --mode merge --dry-run" }, description = "Make the store equal to a file. Shows the changes, and asks.", footer = """

                The source is the path of the file in its Git repository, and the history gets the commit.
                Secrets that the store has are kept, except in a list that changes.

                A changed value is always found as drift, but only the history can name a removal. If the
                history no longer has the revision in which
                  - somebody changed or removed a property of this source: each name in the file that the store
                    lacks is reported. If these names are only new, apply once with --drift=overwrite;
                  - somebody removed a property that this source never wrote: it is created again;
                  - a temporary value ended: the end counts as a change by hand.""")
final class ApplyCommand implements Callable<Integer> {
    @Mixin
    FileOptions file = new FileOptions();

    @Option(names = "--exit-code", description = "With --dry-run: exit with 6 if there are changes or missing secrets.")
    boolean reportsDifferences;

    @Option(names = { "-y", "--yes" }, description = "Don't ask.")
    boolean isConfirmed;

    @Mixin
    ImportOptions guards = new ImportOptions();

    @Mixin
    ChangeOptions change = new ChangeOptions(Objection.UNUSED);

    private final CommandContext context;

    ApplyCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (reportsDifferences && !change.write.isDryRun) {
            throw CommandFailure.usage("--exit-code needs --dry-run.");
        }
        Body content = file.content(context);
        GitFile origin = file.origin(guards.source != null);
        String exportedAt = ExportNote.revisionOf(content, context, guards.prefix);
        // With --app or --profile, the store resolves the profiles of the file.
        WriteReport report = context.writeReport(context.store())
                .warningOfProfiles(context.application == null && file.profile == null ? context::embeddingProfiles : List::of);
        WriteResponse response = new ConfirmedWrite(context, context.store(), guards.prefix,
                asDryRun -> request(content, origin, exportedAt, asDryRun), UnaryOperator.identity(), report)
                .run(change.write.isDryRun, isConfirmed);
        boolean differs = !response.changes().isEmpty() || !response.notes().missingSecrets().isEmpty();
        return (reportsDifferences && differs ? ExitCode.DIFFERENT : ExitCode.DONE).number();
    }

    private Request request(Body content, GitFile origin, @Nullable String exportedAt, boolean asDryRun) {
        Request request = file.request(context, content, origin).with("unused",
                change.write.accepts(Objection.UNUSED) ? null : "reject");
        if (exportedAt != null) {
            request.prefer("exported=" + exportedAt);
        }
        return change.addTo(guards.addTo(request, origin.path()), asDryRun, context.terminal());
    }
}
