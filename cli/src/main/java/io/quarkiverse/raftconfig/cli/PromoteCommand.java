package io.quarkiverse.raftconfig.cli;

import java.util.List;

import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.writes.ImportNotes;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config promote staging production",
        "raft-config promote staging production --app orders --prefix shop. --dry-run" }, description = "Copy properties from one store to another. Shows the changes, and asks.", footer = """

                Secrets, log levels and temporary values are not copied. Secrets that TO lacks are listed.
                The source is "promotion", so a value that was set in TO in any other way is drift.""")
final class PromoteCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "FROM", description = "A store, such as staging.")
    String from = "";

    @Parameters(index = "1", paramLabel = "TO", description = "Another store, such as production.")
    String to = "";

    @Option(names = { "-y", "--yes" }, description = "Don't ask.")
    boolean isConfirmed;

    @Mixin
    ImportOptions guards = new ImportOptions();

    @Mixin
    ChangeOptions change = new ChangeOptions();

    private final CommandContext context;

    PromoteCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        StorePair stores = StorePair.of(context, from, to, guards.prefix);
        StoreClient source = stores.source();
        StoreClient target = stores.target();
        if (stores.areSame()) {
            throw CommandFailure.usage(stores.sameStoreWarning());
        }
        ExportedProperties export = stores.export(source);
        if (export.names().stream().noneMatch(export::hasValue)) {
            KnownApplications.require(context, source, target);
            throw new CommandFailure(ExitCode.NOT_FOUND,
                    "The store " + source.name() + " has no properties to promote, except any secrets. "
                            + "Check the order of the stores, --app and --prefix.");
        }
        ExportedProperties present = stores.export(target);
        if (guards.mode.equals("replace")) {
            requireSameSecrets(export, present);
        }
        // The target does not list a setting that only its application can confirm, such as the password of a datasource.
        List<String> missingSecrets = export.differencesFrom(present).stream()
                .filter(it -> it.masked() && it.type().equals("NEW")).map(ChangeView::name).toList();
        new ConfirmedWrite(context, target, guards.prefix, asDryRun -> request(stores, export, asDryRun),
                response -> response.withAll(new ImportNotes(null, List.of(), List.of(), null, null, missingSecrets)))
                .run(change.write.isDryRun, isConfirmed);
    }

    /** An export has no value for a secret, so a store that has the name in clear text would remove it. */
    private void requireSameSecrets(ExportedProperties export, ExportedProperties present) {
        List<String> clear = export.names().stream().filter(it -> !export.hasValue(it) && present.hasValue(it)).sorted()
                .map(context::stored).toList();
        if (!clear.isEmpty()) {
            throw new CommandFailure(ExitCode.REJECTED,
                    "Nothing was changed. These secrets are in clear text in the second store, and would be removed: "
                            + String.join(", ", clear),
                    "Store them there with set --secret, or add --mode merge.");
        }
    }

    private Request request(StorePair stores, ExportedProperties export, boolean asDryRun) {
        Request request = context.request("POST", "import").body(export.file()).with("logLevels", "keep")
                .with("replaceProfiles",
                        stores.profiles() == null || !guards.mode.equals("replace") ? null
                                : String.join(",", stores.profiles()))
                .with("commit", stores.source().name() + "#" + export.revision());
        return change.addTo(guards.addTo(request, "promotion"), asDryRun, context.terminal());
    }
}
