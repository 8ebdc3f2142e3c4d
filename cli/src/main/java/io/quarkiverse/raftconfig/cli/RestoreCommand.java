package io.quarkiverse.raftconfig.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.quarkiverse.raftconfig.api.applications.TokenView;
import io.quarkiverse.raftconfig.api.writes.WriteResults;
import io.quarkiverse.raftconfig.cli.client.Body;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config restore config.backup --store new --dry-run",
        "raft-config restore config.backup --store new" }, description = "Restore a backup into a store to which nothing was written. For administrators.", footer = """

                If the store rejects the backup, because
                  - the file is invalid: use an intact one, or the later version that wrote it;
                  - the store has data: unless that is this backup, start with empty data directories;
                  - it is too large: raise quarkus.http.limits.max-body-size or limits.value-size;
                  - of names or values: permit them in names.protected, or use the build that wrote them;
                  - of a key id: give all nodes that key, as secrets.key or in secrets.previous-keys;
                  - the store is full: raise limits.properties or limits.state-size on all nodes.
                After an unknown outcome, the revision of the store is 0 unless the backup was restored.""")
final class RestoreCommand implements Runnable {
    /** The longest array. The limit of a store grows with its {@code limits.state-size}. */
    private static final int PIPE_BYTES_MAX = Integer.MAX_VALUE - 8;

    @Parameters(paramLabel = "FILE", description = "The backup. - is standard input.")
    Path file = Path.of("");

    @Option(names = "--dry-run", description = "Only check the file, and that the store is empty.")
    boolean isDryRun;

    private final CommandContext context;

    RestoreCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        context.requireWholeStore();
        Body backup = new FileArgument(file).body(context, PIPE_BYTES_MAX);
        // This logs in. Without a login, the store would close the connection during a large upload.
        context.store().status();
        Json restored = context.store().send(new Request("POST", "restore").dryRun(isDryRun)
                .body("application/octet-stream", backup).checkedBy("raft-config status")).json();
        context.show(restored, () -> report(restored.as(WriteResults.Restored.class)));
    }

    private List<String> report(WriteResults.Restored restored) {
        List<String> lines = new ArrayList<>();
        lines.add((isDryRun ? "Dry run: the store can restore" : "Restored") + " revision " + restored.revision() + " of "
                + ValueFormat.time(restored.takenAt()) + ". Properties: " + restored.properties() + ".");
        addTokens(lines, restored, true, "No service will start with these tokens, because this store has another peer secret.",
                "Give it the quarkus.raft-config.peer.secret of the old store, or create new tokens:");
        addTokens(lines, restored, false, "Tokens in the backup. Withdraw again those that you have withdrawn since:");
        if (restored.pausedWebhooks() != null) {
            lines.addAll(List.of("", "Webhooks in the backup: " + restored.pausedWebhooks()
                    + ". They are paused. Unless this is a rehearsal, run: raft-config webhook resume"
                    + (context.storeName == null ? "" : " --store " + context.storeName)));
        }
        return lines;
    }

    private static void addTokens(List<String> lines, WriteResults.Restored restored, boolean areInvalid, String... heading) {
        List<TokenView> tokens = restored.tokens().stream().filter(it -> it.invalid() == areInvalid)
                .map(WriteResults.RestoredToken::token).toList();
        if (!tokens.isEmpty()) {
            lines.add("");
            lines.addAll(List.of(heading));
            tokens.forEach(it -> lines.add("! " + it.id() + " of " + it.application()));
        }
    }
}
