package io.quarkiverse.raftconfig.cli;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Body;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config apply orders.properties --app orders",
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
    @Parameters(paramLabel = "FILE", description = "A .properties, .yaml, .json or .env file, or ConfigMaps. - is standard input.")
    Path file = Path.of("");

    @Option(names = "--format", paramLabel = "FORMAT", description = "properties, yaml, json, env or flagd. Default: the extension of the file.")
    @Nullable
    String format;

    @Option(names = "--profile", paramLabel = "PROFILES", description = "With --app: the profiles of the file whose values apply. Default: prod.")
    @Nullable
    String profile;

    @Option(names = "--unused", paramLabel = "reject|accept", description = "What happens to names that no running application uses. Default: reject, which finds typos.")
    String unused = "reject";

    @Option(names = "--exit-code", description = "With --dry-run: exit with 6 if there are changes or missing secrets.")
    boolean reportsDifferences;

    @Option(names = { "-y", "--yes" }, description = "Don't ask.")
    boolean isConfirmed;

    @Mixin
    ImportOptions guards = new ImportOptions();

    @Mixin
    ChangeOptions change = new ChangeOptions();

    private final CommandContext context;

    ApplyCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (reportsDifferences && !change.write.isDryRun) {
            throw CommandFailure.usage("--exit-code needs --dry-run.");
        } else if (!unused.equals("reject") && !unused.equals("accept")) {
            throw CommandFailure.usage("--unused must be reject or accept.");
        }
        FileArgument argument = new FileArgument(file);
        Body content = argument.body(context, FileArgument.TEXT_BYTES_MAX);
        GitFile origin = argument.isStandard() ? new GitFile("standard-input", null) : GitFile.of(file, guards.source != null);
        Json response = new ConfirmedWrite(context, context.store(), guards.prefix,
                asDryRun -> request(content, origin, asDryRun), UnaryOperator.identity())
                .run(change.write.isDryRun, isConfirmed);
        boolean differs = !response.list("changes").isEmpty() || response.has("missingSecrets");
        return (reportsDifferences && differs ? ExitCode.DIFFERENT : ExitCode.DONE).number();
    }

    private Request request(Body content, GitFile origin, boolean asDryRun) {
        FileArgument argument = new FileArgument(file);
        Request request = context.request("POST", "import").body(argument.mediaType(), content)
                .with("format", format == null && argument.isEnv() ? "env" : format)
                .with("profile", profile).with("unused", unused.equals("reject") ? unused : null)
                .with("commit", origin.commit());
        return change.addTo(guards.addTo(request, origin.path()), asDryRun, context.terminal());
    }
}
