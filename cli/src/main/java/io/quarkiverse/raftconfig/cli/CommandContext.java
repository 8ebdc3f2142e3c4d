package io.quarkiverse.raftconfig.cli;

import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.DurationForm;
import io.quarkiverse.raftconfig.api.Page;
import io.quarkiverse.raftconfig.api.cluster.StatusView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Received;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.Response;
import io.quarkiverse.raftconfig.cli.client.StoreClient;
import io.quarkiverse.raftconfig.cli.client.StoreSettings;
import io.quarkiverse.raftconfig.cli.report.OfferedCommands;
import io.quarkiverse.raftconfig.cli.report.OwnNames;
import io.quarkiverse.raftconfig.cli.report.Remedies;
import io.quarkiverse.raftconfig.cli.report.RestartAdvice;
import io.quarkiverse.raftconfig.cli.report.Shell;
import io.quarkiverse.raftconfig.cli.report.WriteReport;
import io.quarkiverse.raftconfig.cli.restart.RestartContext;
import io.quarkiverse.raftconfig.cli.restart.RestartSettings;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** One run of {@code raft-config}: the options that all commands have, and what these select. */
@Command(name = "raft-config", versionProvider = CommandContext.Version.class, synopsisSubcommandLabel = "COMMAND", header = {
        "raft-config set greeting Hello",
        "raft-config list --app orders" }, description = "Reads and changes the properties of a store, through its HTTP API.", footer = """

                Stores are named in ~/.config/raft-config/stores.properties, or in the file RAFT_CONFIG_STORES:
                  default=staging
                  staging.url=https://a.example.com,https://b.example.com
                  staging.user=ann
                  staging.ca-file=/etc/ssl/acme.pem

                Variables override the file: RAFT_CONFIG_STAGING_URL, _USER, _CA_FILE.
                Credentials come from RAFT_CONFIG_STAGING_PASSWORD or _ACCESS_TOKEN, from login, or from a prompt.
                Without the name of a store, as in RAFT_CONFIG_PASSWORD, a variable applies to all stores.
                Credentials go only by HTTPS or to localhost, unless the store has staging.insecure=true or
                RAFT_CONFIG_STAGING_INSECURE=true. For a store without a name, set RAFT_CONFIG_INSECURE=true.
                A proxy comes from https_proxy or http_proxy, and no_proxy.""")
final class CommandContext {
    private static final int PAGE = 1000;

    @Option(names = { "-s",
            "--store" }, scope = ScopeType.INHERIT, paramLabel = "STORE", description = "A name, or URLs with commas. Default: RAFT_CONFIG_STORE.")
    @Nullable
    String storeName;

    @Option(names = { "-a",
            "--app" }, scope = ScopeType.INHERIT, paramLabel = "NAME", description = "Use the own properties of this application. An embedded store needs none.")
    @Nullable
    String application;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print JSON, as the HTTP API does.")
    boolean printsJson;

    @Option(names = "--timeout", scope = ScopeType.INHERIT, paramLabel = "DURATION", description = "How long each address may take, up to 60s. Default: RAFT_CONFIG_TIMEOUT, or 10s.")
    String timeout;

    @Option(names = { "-h", "--help" }, scope = ScopeType.INHERIT, usageHelp = true, description = "Show this help.")
    boolean showsHelp;

    @Option(names = { "-V", "--version" }, versionHelp = true, description = "Show the version.")
    boolean showsVersion;

    private final Terminal terminal;
    private final Map<String, String> environment;
    /** Each with its name or URLs, as the user has typed them; null for the default. */
    private final Map<StoreClient, @Nullable String> stores = new HashMap<>();
    /** A report asks for it with each change. */
    private final Map<StoreClient, StatusView.Application> embeddings = new HashMap<>();
    private @Nullable StoreClient store;
    private boolean hasReadInput;
    private String commandName = "";
    private @Nullable WriteOptions writeOptions;
    /** Why an instance may not use the change. Empty without {@code --await-all}. */
    private List<String> doubts = List.of();
    /** Those that the report of the write has shown already. */
    private List<String> shownDoubts = List.of();
    private Remedies remedies = new Remedies(Set.of(), "The request");

    CommandContext(Terminal terminal, Map<String, String> environment) {
        this.terminal = terminal;
        this.environment = environment;
        this.timeout = Optional.ofNullable(environment.get("RAFT_CONFIG_TIMEOUT")).filter(it -> !it.isEmpty()).orElse("10s");
    }

    Terminal terminal() {
        return terminal;
    }

    /** Called when the arguments are parsed. */
    void select(CommandSpec subcommand) {
        Object first = subcommand.positionalParameters().isEmpty() ? null
                : subcommand.positionalParameters().getFirst().getValue();
        commandName = subcommand.name();
        Set<String> options = new HashSet<>(subcommand.optionsMap().keySet());
        WriteOptions.of(subcommand).ifPresent(write -> {
            write.check();
            writeOptions = write;
            write.objections().forEach(it -> options.add("--accept=" + it.word()));
        });
        remedies = new Remedies(options, first instanceof Path file ? "The file " + file : "The value");
    }

    String commandName() {
        return commandName;
    }

    /** Only for a command that writes properties. */
    WriteOptions writeOptions() {
        return Objects.requireNonNull(writeOptions);
    }

    Remedies remedies() {
        return remedies;
    }

    /** The store of {@code --store}. */
    StoreClient store() {
        if (store == null) {
            store = open(storeName);
        }
        return store;
    }

    /** For commands that name their stores in arguments. */
    StoreClient store(String name) {
        if (storeName != null) {
            throw CommandFailure.usage("This command names both stores in its arguments. Leave out --store.");
        }
        return open(name);
    }

    private StoreClient open(@Nullable String name) {
        StoreClient opened = new StoreClient(new StoreSettings(name, environment), timeout(), terminal);
        stores.put(opened, name);
        return opened;
    }

    boolean hasWritten() {
        return stores.keySet().stream().anyMatch(StoreClient::hasWritten);
    }

    private Duration timeout() {
        Duration duration = DurationForm.TIMEOUT.parse(timeout);
        if (duration == null || duration.isZero() || duration.toMillis() > 60_000) {
            throw CommandFailure.usage("--timeout must be greater than 0 and at most 60s, such as 500ms or 30s.");
        }
        return duration;
    }

    /** A request with names, to which {@code --app} applies. */
    Request request(String method, String... path) {
        return new Request(method, path).with("application", application);
    }

    /** The name that the store has for {@code name}. */
    String stored(String name) {
        return application == null ? name : "%" + application + "." + name;
    }

    void requireWholeStore() {
        if (application != null) {
            throw CommandFailure
                    .usage("A backup has the whole store, so leave out --app. For one application, use export and apply.");
        }
    }

    /** Reads pages until it has {@code limit} entries. Returns them as one page. */
    <T extends Record & Page<?>> Received<T> readPages(Request request, Class<T> type, int limit) {
        List<Json> entries = new ArrayList<>();
        while (true) {
            Received<T> page = store().send(request.with("limit", Math.min(PAGE, limit - entries.size()))).received(type);
            boolean isFirst = entries.isEmpty();
            entries.addAll(page.jsonOf(page.value().entries()));
            if (page.value().next() == null || entries.size() >= limit) {
                return isFirst ? page : page.with(page.value().entries(), entries);
            }
            request.with("after", page.value().next());
        }
    }

    List<String> doubts() {
        return doubts;
    }

    void setDoubts(List<String> doubts) {
        this.doubts = doubts;
    }

    void setShownDoubts(List<String> shown) {
        shownDoubts = shown;
    }

    List<String> unshownDoubts() {
        return doubts.stream().filter(it -> !shownDoubts.contains(it)).toList();
    }

    /** A command for the same store and application that the user can copy. */
    String commandFor(String subcommand, String name) {
        return "raft-config " + subcommand + " " + Shell.quoted(name) + Shell.option("--store", storeName)
                + Shell.option("--app", application);
    }

    /** @param result of the whole command */
    void show(Json result, Supplier<List<String>> forPeople) {
        if (printsJson) {
            terminal.printJson(result.toString());
        } else {
            terminal.print(forPeople.get());
        }
    }

    /** @param forPeople gets the result with the names that the user knows */
    <T extends Record> void showOwn(Json result, Class<T> type, Function<T, List<String>> forPeople) {
        show(result, () -> forPeople.apply(OwnNames.shorten(result, application).as(type)));
    }

    WriteReport writeReport(StoreClient written) {
        return writeReport(written, application);
    }

    /** @param owner whose properties the report shows without their profile; null to show all names as they are stored */
    WriteReport writeReport(StoreClient written, @Nullable String owner) {
        boolean restarts = writeOptions != null && writeOptions.willRestart();
        return new WriteReport(remedies, owner, stores.get(written), restarts ? null : new RestartAdvice(written), false,
                List::of, () -> embeddingName(written));
    }

    /** The application that embeds {@code target}. Empty for any other store, and if the store does not answer. */
    private StatusView.Application embedding(StoreClient target) {
        return embeddings.computeIfAbsent(target, it -> {
            StatusView.Application own = it.tryToRead(Request.get("status").withoutTimeout()).as(StatusView.class)
                    .application();
            return own.embedsStore() ? own : new StatusView.Application("", null, List.of(), false);
        });
    }

    OfferedCommands offeredCommands(StoreClient target) {
        return new OfferedCommands(stores.get(target));
    }

    RestartContext restartContext(StoreClient target, RestartSettings settings) {
        return new RestartContext(target, application, settings, offeredCommands(target), terminal, printsJson);
    }

    /**
     * The application in which the store is embedded.
     *
     * @param usage the error if the store is one for several applications
     */
    StatusView.Application embeddingApplication(String usage) {
        StatusView.Application own = store().status().value().application();
        if (!own.embedsStore()) {
            throw CommandFailure.usage(usage);
        }
        return own;
    }

    /** The application that a command without {@code --app} means; empty if the store is not embedded, or does not answer. */
    String embeddingName(StoreClient target) {
        return embedding(target).name();
    }

    /** The embedding application, if it can have own properties; otherwise null. */
    @Nullable
    String namedEmbedding() {
        StatusView.Application own = embedding(store());
        return own.profiles().contains(own.name()) ? own.name() : null;
    }

    /** As {@link #profilesOf} the embedding application. Empty for any other store, and if the store does not answer. */
    List<String> embeddingProfiles() {
        return profilesOf(embedding(store()));
    }

    /** In the order of {@code --profile}. The status has the strongest profile first. */
    static List<String> profilesOf(StatusView.Application application) {
        return application.profiles().reversed().stream().filter(it -> !it.equals(application.name())).toList();
    }

    /** Standard input, to read a file or a value. After that, the command can't read the answer to a question from it. */
    InputStream takeInput() {
        hasReadInput = true;
        return terminal.in();
    }

    void showSaved(Response download, Path file) {
        // A proxy may have removed the ETag.
        Long revision = download.revision().matches("\\d+") ? Long.valueOf(download.revision()) : null;
        show(Json.EMPTY.with("revision", revision).with("file", file.toString()),
                () -> List.of("Saved" + (revision == null ? "" : " revision " + revision) + " to " + file + "."));
    }

    /** Fails if the output is incomplete, so that a script does not use a part of it. */
    void requirePrinted() {
        if (terminal.isClosed()) {
            throw incompleteOutput();
        }
    }

    static CommandFailure incompleteOutput() {
        return CommandFailure.usage("The output is incomplete, because standard output is closed or its disk is full.");
    }

    /** @throws CommandFailure unless the user agrees */
    void confirm(List<String> preview, String question) {
        terminal.note(preview);
        terminal.note("");
        String prompt = question + " [y/N] ";
        String answer = (hasReadInput ? terminal.askAtKeyboard(prompt) : terminal.ask(prompt))
                .orElseThrow(() -> new CommandFailure(ExitCode.REJECTED,
                        "Nothing was changed, because there was no answer. In a script, add --yes."));
        if (!answer.equalsIgnoreCase("y") && !answer.equalsIgnoreCase("yes")) {
            throw new CommandFailure(ExitCode.REJECTED, "Nothing was changed.");
        }
    }

    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] { "raft-config "
                    + Objects.requireNonNullElse(CommandContext.class.getPackage().getImplementationVersion(),
                            "(not packaged)") };
        }
    }
}
