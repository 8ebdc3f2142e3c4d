package io.quarkiverse.raftconfig.cli;

import java.util.List;

import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Failure;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.Response;
import io.quarkiverse.raftconfig.cli.client.Store;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(description = "Copy properties from one store to another. Shows the changes, and asks.", footer = """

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

    private final Session session;

    PromoteCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        Store source = session.store(from);
        Store target = session.store(to);
        Export export = Export.of(session, source, guards.prefix);
        if (export.names().stream().noneMatch(export::hasValue)) {
            throw new Failure(ExitCode.NOT_FOUND,
                    "The store " + source.name() + " has no properties to promote, except any secrets. "
                            + "Check the order of the stores, --app and --prefix.");
        }
        Export present = Export.of(session, target, guards.prefix);
        if (guards.mode.equals("replace")) {
            requireSameSecrets(export, present);
        }
        // The target can't know that a name is secret if the source has only marked it.
        List<String> missingSecrets = export.differencesFrom(present).stream()
                .filter(it -> it.has("masked") && it.text("type").equals("NEW")).map(it -> it.text("name")).toList();
        new ConfirmedWrite(session, target, guards.prefix, asDryRun -> request(source, export.response(), asDryRun),
                response -> missingSecrets.isEmpty() ? response : response.with("missingSecrets", missingSecrets))
                .run(change.write.isDryRun, isConfirmed);
    }

    /** An export has no value for a secret, so a store that has the name in clear text would remove it. */
    private void requireSameSecrets(Export export, Export present) {
        List<String> clear = export.names().stream().filter(it -> !export.hasValue(it) && present.hasValue(it)).sorted()
                .map(session::stored).toList();
        if (!clear.isEmpty()) {
            throw new Failure(ExitCode.REJECTED,
                    "Nothing was changed. These secrets are in clear text in the second store, and would be removed: "
                            + String.join(", ", clear),
                    "Store them there with set --secret, or add --mode merge.");
        }
    }

    private Request request(Store source, Response export, boolean asDryRun) {
        Request request = session.request("POST", "import").body("application/json", export.body()).with("logLevels", "keep")
                .with("commit", source.name() + "#" + export.revision());
        return change.addTo(guards.addTo(request, "promotion"), asDryRun, session.terminal());
    }
}
