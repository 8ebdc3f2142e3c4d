package io.quarkiverse.raftconfig.cli;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;
import io.quarkiverse.raftconfig.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(description = "List properties.")
final class ListCommand implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Only names that begin with this.")
    @Nullable
    String prefix;

    @Mixin
    ReadOptions read = new ReadOptions();

    private final CommandContext context;

    ListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        Json all = context.readPages(read.addTo(context.request("GET", "properties").with("prefix", prefix)), "properties",
                Integer.MAX_VALUE);
        context.show(all, () -> table(all));
    }

    static List<String> table(Json page) {
        Table table = new Table("NAME", "VALUE", "REVISION", "BY", "AT");
        page.list("properties").forEach(it -> table.add(it.text("name"), ValueFormat.cell(it), it.text("revision"),
                it.text("modifiedBy"), ValueFormat.time(it.text("modifiedAt"))));
        return table.lines();
    }
}
