package io.quarkiverse.raftconfig.cli;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.DiffView;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.StoreClient;
import io.quarkiverse.raftconfig.cli.report.ChangeLines;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config diff staging production",
        "raft-config diff staging production --exit-code" }, description = "Compare two stores.", footer = "%n+ is only in FROM, - is only in TO, and ~ shows the value of TO before that of FROM.%nSecrets are compared by name. Temporary values are ignored.")
final class DiffCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "FROM", description = "A store, such as staging.")
    String from = "";

    @Parameters(index = "1", paramLabel = "TO", description = "Another store, such as production.")
    String to = "";

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only names that begin with this.")
    @Nullable
    String prefix;

    @Option(names = "--exit-code", description = "Exit with 6 if the stores differ.")
    boolean reportsDifferences;

    private final CommandContext context;

    DiffCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        StorePair stores = StorePair.of(context, from, to, prefix);
        StoreClient source = stores.source();
        StoreClient target = stores.target();
        if (stores.areSame()) {
            context.terminal().note(stores.sameStoreWarning());
        }
        ExportedProperties export = stores.export(source);
        List<ChangeView> changes = export.differencesFrom(stores.export(target));
        if (export.names().isEmpty() && changes.isEmpty()) {
            KnownApplications.require(context, source, target);
            context.terminal().note("Neither store has such properties.");
        }
        String summary = "From " + source.name() + " to " + target.name() + ": "
                + ValueFormat.count(changes.size(), "difference")
                + ".";
        Json result = Json.EMPTY.with("from", source.name()).with("to", target.name()).with("changes",
                changes.stream().map(Json::of).toList());
        context.showOwn(result, DiffView.class,
                shown -> Stream.concat(Stream.of(summary), shown.changes().stream().map(ChangeLines::of)).toList());
        return (reportsDifferences && !changes.isEmpty() ? ExitCode.DIFFERENT : ExitCode.DONE).number();
    }
}
