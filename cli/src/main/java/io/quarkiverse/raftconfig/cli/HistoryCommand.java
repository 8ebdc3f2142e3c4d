package io.quarkiverse.raftconfig.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;
import io.quarkiverse.raftconfig.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config history --app orders",
        "raft-config history greeting --app orders" }, description = "Show who has changed what, the newest revision first.")
final class HistoryCommand implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Only this property.")
    @Nullable
    String name;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only names that begin with this.")
    @Nullable
    String prefix;

    @Option(names = { "-n", "--limit" }, paramLabel = "COUNT", description = "The number of revisions. Default: 20.")
    int limit = 20;

    private final CommandContext context;

    HistoryCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        if (name != null && prefix != null) {
            throw CommandFailure.usage("Give either a name or --prefix.");
        }
        Request request = name == null ? context.request("GET", "revisions").with("prefix", prefix)
                : context.request("GET", "properties", name, "history");
        Json stored = context.readPages(request, "revisions", limit);
        if (stored.list("revisions").isEmpty()) {
            KnownApplications.warnIfUnknown(context);
        }
        context.showOwn(stored, history -> {
            Table table = new Table("REVISION", "AT", "BY", "CHANGE", "COMMENT");
            for (Json revision : history.list("revisions")) {
                List<String> changes = changes(revision, history);
                table.add(revision.text("revision"), ValueFormat.time(revision.text("at")), revision.text("by"),
                        changes.isEmpty() ? "(no property: a token or a webhook)" : changes.get(0),
                        ValueFormat.cell(revision.text("comment")));
                changes.stream().skip(1).forEach(it -> table.add("", "", "", it));
            }
            return table.lines();
        });
    }

    /** In the history of one property, a revision is also its change. */
    private List<String> changes(Json revision, Json history) {
        List<Json> changes = name == null ? revision.list("changes") : List.of(revision.with("name", history.at("name")));
        List<String> lines = new ArrayList<>(changes.stream().map(it -> switch (it.text("type")) {
            case "REMOVE" -> "- " + it.text("name") + ": " + ValueFormat.oldCell(it);
            case "NEW" -> "+ " + it.text("name") + ": " + ValueFormat.cell(it);
            default -> "~ " + it.text("name") + ": " + ValueFormat.oldCell(it) + " -> " + ValueFormat.cell(it);
        }).toList());
        revision.list("plans")
                .forEach(it -> lines.add("plan for " + it.text("name") + ": " + it.text("event").toLowerCase(Locale.ROOT)));
        if (revision.has("proposal")) {
            lines.add("proposal " + revision.at("proposal").text("revision") + ": " + revision.at("proposal").text("event"));
        }
        return lines;
    }
}
