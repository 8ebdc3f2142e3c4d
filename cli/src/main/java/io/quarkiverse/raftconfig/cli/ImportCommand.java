package io.quarkiverse.raftconfig.cli;

import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Body;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.WriteResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(header = { "raft-config import application.properties",
        "raft-config import application.yaml --app orders --dry-run" }, description = "Add the values of a file that the store lacks. Shows them, and asks. Needs --app, unless the store is embedded.", footer = """

                It never changes or removes a stored value; apply does. Run it while the application runs, so that
                the values that its deployment overrides are left out. It ends with all that must stay in the file.""")
final class ImportCommand implements Runnable {
    @Mixin
    FileOptions file = new FileOptions();

    @Option(names = { "-y", "--yes" }, description = "Don't ask.")
    boolean isConfirmed;

    @Option(names = "--source", paramLabel = "NAME", description = "The name by which the store recognizes earlier changes from the same source.")
    @Nullable
    String source;

    @Option(names = "--passwords", paramLabel = "secret|readable", description = "How to store the values that contain a password, such as postgres://ann:pw@db.")
    @Nullable
    String passwords;

    @Mixin
    ChangeOptions change = new ChangeOptions();

    private final CommandContext context;

    ImportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        if (context.application == null) {
            List<String> profiles = CommandContext
                    .profilesOf(context.embeddingApplication("Name the application that reads this file, as in --app orders."));
            file.profile = Objects.requireNonNullElse(file.profile, String.join(",", profiles));
        }
        Body content = file.content(context);
        GitFile origin = file.origin(source != null);
        new ConfirmedWrite(context, context.store(), null,
                asDryRun -> request(content, origin, sourceThatOnlyAdds(content, origin), asDryRun),
                UnaryOperator.identity(), context.writeReport(context.store()).endingWithRestOfFile())
                .run(change.write.isDryRun, isConfirmed);
    }

    /**
     * With {@code drift=keep}, the store overwrites only values of the same source. The import usually has the source of
     * {@code apply}, so that the file can be applied later. If that would change a value of an earlier import, it takes a new
     * source. The result can't be outdated, because the write is bound to a revision that was read before this dry run.
     */
    private String sourceThatOnlyAdds(Body content, GitFile origin) {
        String usual = source == null ? origin.path() : source;
        WriteResponse preview = WriteResponse
                .of(context.store().send(request(content, origin, usual, true).header("If-Match", "*")).json());
        boolean onlyAdds = preview.changes().stream().allMatch(it -> it.type().equals("NEW"));
        return onlyAdds ? usual : usual + "#" + preview.revision();
    }

    private Request request(Body content, GitFile origin, String sourceName, boolean asDryRun) {
        Request request = file.request(context, content, origin).with("mode", "merge").with("source", sourceName)
                .with("drift", "keep").with("skip", "refused").with("secrets", "missing").with("passwords", passwords)
                .prefer("intent=add");
        return change.addTo(request, asDryRun, context.terminal());
    }
}
