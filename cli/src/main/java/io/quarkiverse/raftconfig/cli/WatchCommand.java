package io.quarkiverse.raftconfig.cli;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.RevisionView;
import io.quarkiverse.raftconfig.api.properties.WatchEvents;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.ServerSentEvent;
import io.quarkiverse.raftconfig.cli.client.StoreClient;
import io.quarkiverse.raftconfig.cli.report.ChangeLines;
import io.quarkiverse.raftconfig.cli.report.OwnNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config watch",
        "raft-config watch shop. --from 41 --json" }, description = "Show the properties, and then each change, until Ctrl+C.", footer = "%nIf a node fails, the watch continues at the next address, and misses no change.%nWith --json, each line is an object with event and data.")
final class WatchCommand implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Only names that begin with this.")
    @Nullable
    String prefix;

    @Option(names = "--from", paramLabel = "REVISION", description = "Show only the changes after this revision.")
    @Nullable
    String from;

    private @Nullable String clusterId;
    private final CommandContext context;

    WatchCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        StoreClient store = context.store();
        boolean isConnected = false;
        boolean hasStarted = false;
        while (!context.terminal().isClosed()) {
            try {
                store.send(context.request("GET", "watch").with("prefix", prefix).with("from", from)
                        .with("clusterId", from == null ? null : clusterId).onEvent(this::show));
                hasStarted = true;
                isConnected = true;
            } catch (CommandFailure failure) {
                if (!hasStarted || failure.exitCode() != ExitCode.NOT_REACHABLE) {
                    throw failure;
                } else if (isConnected) {
                    context.terminal().note(failure.lines().getFirst() + " The watch waits for it.");
                    isConnected = false;
                }
            }
            store.moveOn();
        }
    }

    private boolean show(ServerSentEvent event) {
        Json data = event.data();
        Json line = Json.EMPTY.with("event", event.name()).with("data", data);
        switch (event.name()) {
            case "snapshot" -> {
                clusterId = data.as(WatchEvents.Snapshot.class).clusterId();
                context.show(line, () -> ListCommand.table(own(data).as(WatchEvents.Snapshot.class).properties(), List.of()));
            }
            case "change" -> context.show(line,
                    () -> Stream.concat(Stream.of(""), ChangeLines.ofRevision(own(data).as(RevisionView.class)).stream())
                            .toList());
            case "reset" -> {
                from = null;
                context.show(line, () -> List.of("", "The store lacks the next changes. These are its present properties:"));
            }
            default -> {
                // A bookmark only moves the revision to continue from.
            }
        }
        if (!event.id().isEmpty()) {
            from = event.id();
        }
        return !context.terminal().isClosed();
    }

    private Json own(Json data) {
        return OwnNames.shorten(data, context.application);
    }
}
