package io.quarkiverse.raftconfig.cli;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.PlanList;
import io.quarkiverse.raftconfig.api.properties.PlanView;
import io.quarkiverse.raftconfig.api.properties.PropertyPage;
import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Received;
import io.quarkiverse.raftconfig.cli.report.OwnNames;
import io.quarkiverse.raftconfig.cli.report.PlanReport;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;
import io.quarkiverse.raftconfig.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config list --app orders",
        "raft-config list --app orders --effective" }, description = "List properties.")
final class ListCommand implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Only names that begin with this.")
    @Nullable
    String prefix;

    @Mixin
    ReadOptions read = new ReadOptions();

    @Option(names = "--effective", description = "All that you can change in the running application: each value, its type, whether a change is live, and its source.")
    boolean isEffective;

    private final CommandContext context;

    ListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        if (isEffective) {
            Json values = new EffectiveValues(context, read).read(Objects.requireNonNullElse(prefix, ""));
            EffectiveTables tables = new EffectiveTables(values, context);
            context.show(values, tables::lines);
            context.terminal().note(context.printsJson ? List.of() : tables.closingNote());
            return;
        }
        Received<PropertyPage> all = context.readPages(read.addTo(context.request("GET", "properties").with("prefix", prefix)),
                PropertyPage.class, Integer.MAX_VALUE);
        context.show(all.json(), () -> {
            String owner = ownerOf(all.value());
            return table(OwnNames.shorten(all.json(), owner).as(PropertyPage.class).properties(), plans(owner));
        });
        if (all.value().properties().isEmpty()) {
            KnownApplications.warnIfUnknown(context);
        }
    }

    /** The application whose own properties are shown without its name; null for none. */
    private @Nullable String ownerOf(PropertyPage page) {
        boolean mayBeEmbedded = context.application == null && (prefix == null || !prefix.startsWith("%"))
                && page.properties().stream().anyMatch(it -> it.name().startsWith("%"));
        return mayBeEmbedded ? context.namedEmbedding() : context.application;
    }

    /** A property that begins later is not among the properties yet. */
    private List<PlanView> plans(@Nullable String owner) {
        return read.revision != null ? List.of()
                : OwnNames.shorten(
                        context.store().tryToRead(read.addTo(context.request("GET", "plans")).with("prefix", prefix)),
                        owner).as(PlanList.class).plans();
    }

    static List<String> table(List<PropertyView> properties, List<PlanView> plans) {
        Map<String, String> planByName = new HashMap<>();
        plans.forEach(it -> planByName.put(it.name(), PlanReport.cell(it)));
        SortedMap<String, String[]> rows = new TreeMap<>();
        planByName.forEach((name, plan) -> rows.put(name, new String[] { name, "", "", "", "", plan }));
        properties.forEach(it -> rows.put(it.name(),
                new String[] { it.name(), ValueFormat.cell(it), ValueFormat.ifKnown(it.revision()),
                        it.lastWrite().modifiedBy(), ValueFormat.time(it.lastWrite().modifiedAt()),
                        planByName.getOrDefault(it.name(), "") }));

        Table table = new Table("NAME", "VALUE", "REVISION", "BY", "AT", plans.isEmpty() ? "" : "PLAN");
        rows.values().forEach(table::add);
        return table.lines();
    }
}
