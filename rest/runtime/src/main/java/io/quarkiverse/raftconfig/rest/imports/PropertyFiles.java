package io.quarkiverse.raftconfig.rest.imports;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.writes.WriteResults;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.HiddenValues;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.CollectionForms;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.NamespaceAccess;
import io.quarkiverse.raftconfig.rest.access.PropertySelection;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.files.FileFormat;
import io.quarkiverse.raftconfig.rest.files.FileLimits;
import io.quarkiverse.raftconfig.rest.files.FileValueCollector;
import io.quarkiverse.raftconfig.rest.files.FlagdFile;
import io.quarkiverse.raftconfig.rest.files.NonConfigFileDetector;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.ETags;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.MemoryClaim;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.http.TextDecoder;
import io.quarkiverse.raftconfig.rest.properties.PropertyReads;
import io.quarkiverse.raftconfig.rest.properties.WriteRequest;
import io.quarkiverse.raftconfig.rest.properties.WriteResponses;
import io.quarkiverse.raftconfig.rest.properties.WriteRoute;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.usage.PropertyUsageAnalyzer;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.ResultDelivery;
import io.quarkiverse.raftconfig.writes.kinds.ImportWrite;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.ImportDrift;
import io.quarkiverse.raftconfig.writes.model.Namespace;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;
import io.smallrye.mutiny.Uni;

/**
 * Exports properties to a file, and imports them. An import writes the differences in one transaction, and a list in the file
 * replaces the whole list. An export has no values of secrets, and an import keeps secrets without a value in the file. So an
 * exported file can be edited and imported again.
 */
public final class PropertyFiles {
    private static final String[] FORMATS = { "properties", "yaml", "json", FlagdFile.FORMAT };

    private static final String[] IMPORTED_FORMATS = { "properties", "yaml", "json", FlagdFile.FORMAT, "env" };

    private static final String WITHOUT_VALUES = "has no properties with a value";

    private final WriteResponses writeResponses;
    private final ConfigClient client;
    private final NameRules names;
    private final OverrideResolver overrideResolver;
    private final PropertyUsageAnalyzer usageAnalyzer;
    private final OverrideSearch overrideSearch;
    private final VariableNames variableNames;
    private final Supplier<Collection<ApplicationBuild>> builds;

    /** @param builds that run, as far as this node knows them */
    public PropertyFiles(WriteResponses writeResponses, ConfigClient client,
            OverrideResolver overrideResolver,
            PropertyUsageAnalyzer usageAnalyzer, OverrideSearch overrideSearch, VariableNames variableNames,
            Supplier<Collection<ApplicationBuild>> builds) {
        this.writeResponses = writeResponses;
        this.client = client;
        this.names = client.validator().names();
        this.overrideResolver = overrideResolver;
        this.usageAnalyzer = usageAnalyzer;
        this.overrideSearch = overrideSearch;
        this.variableNames = variableNames;
        this.builds = builds;
    }

    /**
     * One import.
     *
     * @param commonPrefix of all names that it may change
     * @param hidden the shared properties that stay, because the file means own ones by their names
     */
    record Import(WriteRequest request, FileContent content, ImportOptions options, String commonPrefix, Set<String> hidden) {

        Import(WriteRequest request, FileContent content, ImportOptions options) {
            this(request, content, options, options.prefix(), Set.of());
        }

        /** With the stored names that those of the file mean. A file that has both names of a property means both. */
        Import in(Namespace namespace) {
            UnaryOperator<String> meant = name -> values().containsKey(namespace.written(name)) ? name
                    : namespace.written(name);
            FileContent stored = content.renamed(meant);
            Set<String> roots = values().keySet().stream().filter(name -> !meant.apply(name).equals(name))
                    .map(name -> ParsedName.of(name).root()).collect(Collectors.toSet());
            Set<String> present = namespace.state().table().properties().keySet();
            boolean hasOwn = Stream.concat(stored.values().keySet().stream(), present.stream()).anyMatch(options::coversAsOwn);
            return !hasOwn ? this
                    : new Import(request, stored, options, "",
                            present.stream()
                                    .filter(name -> roots.contains(ParsedName.of(name).root()) && namespace.isHidden(name))
                                    .collect(Collectors.toSet()));
        }

        SortedMap<String, @Nullable String> values() {
            return content.values();
        }

        /** Has the options of the request. */
        Write withoutChanges() {
            return request.write(ImportWrite.KIND, request.transaction(null, List.of()));
        }
    }

    public Uni<ResponseBuilder> export(ApiCall call) {
        String named = call.oneOf("format", FORMATS);
        boolean isOfFlags = FlagdFile.FORMAT.equals(named);
        ApplicationFile application = ApplicationFile.ofExport(call);
        String prefix = application.stored(prefix(call, isOfFlags));
        Long revision = call.revision("revision");
        PropertySelection selection = new NamespaceAccess(call, client).select(prefix);
        ReadOptions options = call.readOptions();
        FileFormat format = isOfFlags ? FileFormat.of(MediaTypes.accepted(call.headers(), MediaTypes.JSON, MediaTypes.YAML))
                : named != null ? FileFormat.of(named)
                        : FileFormat.of(MediaTypes.accepted(call.headers(), MediaTypes.TEXT, MediaTypes.JSON, MediaTypes.YAML));
        MediaTypes.accepted(call.headers(), format.type());
        // With the parameter, each format has a URL of its own.
        int representation = named == null || (isOfFlags && format == FileFormat.YAML) ? format.representation() : 0;
        return client.read(options).plug(ResultDelivery.on(call.memory().workers())).map(whole -> {
            ClientVisibleState state = selection.narrow(whole);
            ConfigTable table = state.permanentAt(PropertyReads.at(revision, state).revision());
            call.memory()
                    .add(MemoryEstimates.ofShown(table.after(selection.prefix(), null).filter(it -> selection.has(it.name()))));
            String text = isOfFlags ? flagsIn(table, selection, call.memory()).write(format, call.memory()::add)
                    : format.write(exported(table, application, selection.prefix(), selection::has),
                            secretsIn(table, application), call.memory()::add);
            return Response.ok(text.getBytes(StandardCharsets.UTF_8), format.type().withCharset("UTF-8")).header("ETag",
                    ETags.of(table.revision(), representation));
        });
    }

    /** The parameter {@code prefix}. A flagd file has only flags. */
    static String prefix(ApiCall call, boolean isOfFlags) {
        String prefix = call.prefix();
        if (!isOfFlags || prefix.startsWith(FeatureFlags.PREFIX)) {
            return prefix;
        } else if (!prefix.isEmpty() && !FeatureFlags.PREFIX.equals(prefix + ".")) {
            call.checks().addViolation("prefix",
                    "must begin with " + FeatureFlags.PREFIX + " for format=flagd. For the flags of one "
                            + "application, use the parameter application");
        }
        return FeatureFlags.PREFIX;
    }

    /** With the names that they have in the file. */
    private List<Property> exported(ConfigTable table, ApplicationFile application, String prefix,
            Predicate<String> isSelected) {
        // A list can be stored in two forms, of which the newer counts. An import would make both equally new.
        Set<String> former = overrideResolver.inFormerForm(table.properties());
        // Only the running applications know their maps.
        CollectionForms forms = client.writer().localContext().forms();
        return forms.withoutHidden(table, prefix).after(prefix, null).filter(it -> isSelected.test(it.name()))
                .filter(it -> !former.contains(it.name()) || forms.isReadAlone(it.name(), table.properties()::containsKey))
                .map(application::inFile).toList();
    }

    /** A flagd file has no profiles. So in an embedded store, it has an own flag in place of the shared one. */
    private FlagdFile flagsIn(ConfigTable table, PropertySelection selection, MemoryClaim memory) {
        Map<String, Property> stored = new TreeMap<>();
        for (Property property : exported(table, new ApplicationFile(null, List.of(), false), selection.prefix(),
                selection::has)) {
            stored.merge(ParsedName.of(property.name()).withoutProfile(), property,
                    (one, other) -> one.name().startsWith("%") ? one : other);
        }
        HiddenValues hidden = client.hidden();
        return FlagdFile.of(stored.values().stream().map(ApplicationFile::withoutProfile).toList(),
                name -> hidden.include(stored.get(name)), memory::add);
    }

    private Predicate<String> secretsIn(ConfigTable table, ApplicationFile application) {
        HiddenValues hidden = client.hidden();
        return name -> hidden.include(table.properties().get(application.stored(name)));
    }

    public Uni<ResponseBuilder> importFile(ApiCall call) {
        MediaType type = MediaTypes.sent(call.headers(), MediaTypes.TEXT, MediaTypes.JSON, MediaTypes.YAML);
        WriteRequest request = WriteRequest.of(call, WriteRoute.IMPORT);
        if (request.idempotencyKey() != null && request.matchesAnyRevision()) {
            // A repetition is recognized by its key and its revision.
            call.checks().addViolation("ifMatch", "must be an ETag instead of * if there is an Idempotency-Key");
        }
        String named = call.oneOf("format", IMPORTED_FORMATS);
        ImportOptions options = ImportOptions.of(call, request, FlagdFile.FORMAT.equals(named),
                new NamespaceAccess(call, client).embedding());
        Caller caller = Caller.of(call);
        if (options.replaces()) {
            caller.requireWriteBelow(options.prefix());
        }
        call.throwIfInvalid();
        FileFormat format = named == null || options.isOfFlags() ? FileFormat.of(type) : FileFormat.of(named);
        Charset declared = MediaTypes.charset(call.headers());

        FileLimits limits = new FileLimits(client.validator().limits().importBytes(), call.memory()::add);
        return Uni.createFrom().item(() -> {
            String text = TextDecoder.decodeFile(call.takeBody(), declared);
            if (options.isOfFlags()) {
                return readFlags(format, text, options, limits, call.memory());
            }
            FlagdFile.reject(text, format, limits);
            if (named == null) {
                format.rejectOthers(text);
            }
            return read(format, text, options, limits);
        }).runSubscriptionOn(call.memory().workers())
                .flatMap(content -> options.isOfFlags() ? Uni.createFrom().item(content)
                        : withStoredNames(content, options, caller))
                .flatMap(content -> write(permitted(new Import(request, content, options), caller)));
    }

    private static Import permitted(Import file, Caller caller) {
        Collection<String> written = Caller.withLists(file.values().keySet().stream().filter(file.options()::covers).toList());
        // The import is rejected only if it changes them, and can skip them.
        written.removeIf(caller.rights()::needAdminFor);
        caller.require(Right.WRITE, written);
        return file;
    }

    private FileContent readFlags(FileFormat format, String text, ImportOptions options, FileLimits limits,
            MemoryClaim memory) {
        NonConfigFileDetector.rejectText(text, FileFormat.JSON);
        ApplicationFile application = options.application();
        application.requireOneApplication(application.running(builds.get()));
        ClientVisibleState state = client.state();
        ConfigTable table = state.permanentAt(state.revision());
        FlagdFile stored = flagsIn(table, options.ownPrefix() == null ? PropertySelection.of(options.prefix())
                : new PropertySelection("", options::covers, null), memory);
        FileValueCollector file = FlagdFile.read(text, format, limits).values(stored, limits);
        return FileContent.of(application.stored(file.byName(), name -> false));
    }

    /**
     * A file without values is rejected, unless it is <code>{}</code>: it can come from a mistyped file name
     * or a failed export, and would remove all properties in mode replace.
     */
    private FileContent read(FileFormat format, String text, ImportOptions options, FileLimits limits) {
        NonConfigFileDetector.rejectText(text, format);
        FileValueCollector file = format.read(text, limits);
        List<CodedViolation> otherObjects = file.otherObjects().stream().limit(WriteValidator.IMPORT_VIOLATIONS_MAX)
                .map(it -> it.at("body")).toList();
        if (!otherObjects.isEmpty() && !options.skipsRefused()) {
            throw Problem.invalid(otherObjects);
        }
        SortedMap<String, @Nullable String> values = new TreeMap<>(file.byName());
        values.keySet().removeIf(it -> options.ignores(it, names));
        if (values.isEmpty() && !file.isEmptyOnPurpose()) {
            throw Problem.invalid("body", ReasonCode.FILE_EMPTY.of(text.isEmpty() ? "is empty" : WITHOUT_VALUES));
        }
        NonConfigFileDetector.rejectValues(values, text, format, options.replaces());
        if (options.replaces() && file.isOnlyForProfiles() && !options.prefix().startsWith("%")) {
            throw Problem.invalid("body", ReasonCode.FILE_FOR_SOME_PROFILES.of());
        }
        // A script that has failed may write nothing but null. Such a file must not remove properties.
        boolean mayBeExport = format == FileFormat.PROPERTIES || values.values().stream().anyMatch(Objects::nonNull)
                || (options.keepsSecrets() && !options.replaces());
        return new FileContent(file.byName(),
                file.variables().stream().filter(it -> values.get(it) != null).collect(Collectors.toCollection(TreeSet::new)),
                otherObjects, mayBeExport ? file.withheld() : Set.of());
    }

    /** Variables get the names of their properties first, because they may have profiles too. */
    private Uni<FileContent> withStoredNames(FileContent file, ImportOptions options, Caller caller) {
        List<ApplicationBuild> running = options.application().running(builds.get());
        options.application().requireOneApplication(running);
        return variableNames.resolve(file, options.application(), running, caller.rights())
                .map(resolved -> ofProfiles(resolved, options, running));
    }

    /** The values for the profiles of the import, under their stored names. */
    private FileContent ofProfiles(FileContent file, ImportOptions options, List<ApplicationBuild> running) {
        SortedMap<String, @Nullable String> withoutValues = new TreeMap<>();
        file.withheld().forEach(name -> withoutValues.put(name, null));
        Set<String> withheld = options.application().stored(withoutValues, name -> true).keySet();
        SecretClassifier secrets = client.writer().secrets();
        Predicate<String> isSecret = name -> withheld.contains(name) || secrets.isSecret(name, null);
        String missing = options.application().missingProfile(file.values().keySet(), running);
        if (missing != null) {
            throw Problem.invalid("profile", "has " + missing + ", but the file has only other profiles. Check its spelling. "
                    + "To import the values without a profile, give one property of the file this profile");
        }
        SortedMap<String, @Nullable String> inFile = new TreeMap<>(file.values());
        inFile.keySet().removeIf(it -> options.ignores(it, names));
        SortedMap<String, @Nullable String> values = options.application().stored(inFile, isSecret);
        // The name of an embedding application is not one of the profiles that an import leaves out.
        inFile.keySet().stream().filter(options::coversAsOwn).forEach(name -> values.put(name, inFile.get(name)));
        if (!options.application().namesProfiles()) {
            running.forEach(
                    build -> requireSameValues(options, inFile, values, options.application().asReadBy(build), isSecret));
        }
        // As in Quarkus, the elements of a list win against its one value in the same file.
        values.entrySet().stream().filter(it -> it.getValue() != null).map(it -> ParsedName.of(it.getKey()).list())
                .filter(Objects::nonNull).toList().forEach(list -> values.remove(list));
        boolean hasProperties = values.entrySet().stream().anyMatch(it -> it.getValue() != null || isSecret.test(it.getKey()));
        if (values.isEmpty() && !inFile.isEmpty()) {
            throw Problem.invalid("body",
                    ReasonCode.FILE_FOR_OTHER_PROFILES.of(String.join(",", options.application().profiles())));
        } else if (!hasProperties && !file.values().isEmpty()) {
            throw Problem.invalid("body", ReasonCode.FILE_EMPTY.of(WITHOUT_VALUES));
        }
        return new FileContent(values, file.variables().stream().map(options.application()::storedInAnyProfile)
                .filter(it -> values.get(it) != null).collect(Collectors.toCollection(TreeSet::new)), file.skipped(),
                withheld);
    }

    /**
     * Without the parameter {@code profile}, an import takes the values for {@code prod}. Running instances must read the same.
     *
     * @param imported the values of {@code inFile} that it takes
     */
    private void requireSameValues(ImportOptions options, SortedMap<String, @Nullable String> inFile,
            SortedMap<String, @Nullable String> imported, ApplicationFile asRead, Predicate<String> isSecret) {
        SortedMap<String, @Nullable String> read = asRead.stored(inFile, isSecret);
        List<String> different = Stream.concat(imported.keySet().stream(), read.keySet().stream()).distinct().sorted()
                .filter(it -> !Objects.equals(imported.get(it), read.get(it)) && options.covers(it)
                        && client.validator().canStore(it))
                .map(it -> ParsedName.of(it).withoutProfile()).toList();
        if (!different.isEmpty()) {
            String profiles = RequestChecks.printable(String.join(",", asRead.profiles()));
            throw Problem.invalid("profile",
                    ReasonCode.PROFILE_REQUIRED.of(profiles, PropertyName.shortened(different, it -> it)));
        }
    }

    /**
     * Computes the changes from the current state, and writes them only if the names below its prefix are still the same.
     * Otherwise an import with {@code If-Match: *} is computed again. It can't be made twice, because an attempt that fails
     * with {@link RevisionMismatch} has changed nothing.
     */
    private Uni<ResponseBuilder> write(Import file) {
        WriteRequest request = file.request();
        Uni<ResponseBuilder> attempt = Uni.createFrom()
                .deferred(() -> client.read(ReadOptions.LINEARIZABLE.withTimeout(request.timeLeft())))
                .plug(ResultDelivery.on(request.memory().workers()))
                .flatMap(state -> {
                    Import stored = withStoredNames(file, state);
                    return write(stored, request, state.narrowedTo(stored.commonPrefix()));
                });
        return !request.matchesAnyRevision() || request.timing().trial() != null ? attempt
                : attempt.onFailure(RevisionMismatch.class).retry().until(mismatch -> !request.timing().timeout().isOver())
                        .onFailure(RevisionMismatch.class)
                        .transform(mismatch -> new LimitExceeded(LimitExceeded.Kind.TOO_MANY_REQUESTS,
                                "Nothing was imported, because other writes kept changing the store. Retry later, or with a longer "
                                        + "timeout"));
    }

    /** By the revision on which the import is based, so that its repetition gets the same names. */
    private Import withStoredNames(Import file, ClientVisibleState state) {
        String ownPrefix = file.options().ownPrefix();
        if (ownPrefix == null) {
            return file;
        }
        Import stored = file.in(client.namespace(state).asOf(file.request().matchedRevision()));
        Caller caller = file.request().caller();
        if (file.options().replaces() && stored.commonPrefix().isEmpty()) {
            caller.requireWriteBelow(ownPrefix);
        }
        return permitted(stored, caller);
    }

    private Uni<ResponseBuilder> write(Import file, WriteRequest request, ClientVisibleState state) {
        long seen = request.matchedRevision();
        if (seen > state.revision()) {
            throw new RevisionMismatch(Outcome.WHOLE_STATE, state.revision());
        }
        if (seen >= 0 && !state.reaches(seen)) {
            return repeated(file, request, state);
        }
        return overrideSearch.replacedBy(file, state)
                .flatMap(overrides -> draft(file, state, seen < 0 ? state.revision() : seen, Map.of(), overrides))
                .flatMap(this::write);
    }

    /**
     * With {@code skip=refused}, a file also loses what breaks a bean, and that of an application all that the application
     * rejects. That can break other properties, so the applications are asked until they accept the rest.
     *
     * @param rejected the reasons so far, by name
     */
    private Uni<ImportDraft> draft(Import file, ClientVisibleState state, long revision, Map<String, CodedReason> rejected,
            List<ImportDrift> overrides) {
        WriteRequest request = file.request();
        ImportDraft draft = request.caller().auditRejection(
                "import " + PropertyName.shortened(file.values().keySet(), name -> name), request.isDryRun(),
                () -> ImportDraft.of(file, state, revision, client, usageAnalyzer, rejected, overrides));
        boolean asks = file.options().application().application() != null
                || draft.diff().changes().stream().anyMatch(it -> client.validator().needsConfirmation(it.name()));
        if (!file.options().skipsRefused()) {
            return Uni.createFrom().item(draft);
        }
        List<CodedViolation> ofOwnBeans = client.writer().problemsOfBeans(draft.write());
        Uni<List<CodedViolation>> found = !ofOwnBeans.isEmpty() ? Uni.createFrom().item(ofOwnBeans)
                : client.problemsOfOtherApplications(draft.write());
        return found.flatMap(problems -> {
            Map<String, CodedReason> more = draft.diff()
                    .causesOf(problems.stream().filter(it -> asks || it.reason().is(ReasonCode.BROKEN_BEAN)).toList());
            more.putAll(rejected);
            return more.size() == rejected.size() ? Uni.createFrom().item(draft)
                    : draft(file, state, revision, more, overrides);
        });
    }

    private Uni<ResponseBuilder> write(ImportDraft draft) {
        Import file = draft.file();
        ImportDiff diff = draft.diff();
        Set<String> variables = file.content().variables();
        file.request().memory().addForStored(MemoryEstimates.ofReplaced(diff.changes(), draft.before()));
        return client.write(draft.write().with(Write.Option.AFTER_READ))
                .onFailure(it -> RejectedWrite.is(it, RejectedWrite.Reason.REFUSED) && !variables.isEmpty())
                .transform(refused -> VariableNames.explain(refused, variables))
                .onFailure(it -> RejectedWrite.is(it, RejectedWrite.Reason.REFUSED) && !file.options().skipsRefused()
                        && diff.withoutHalves(client, usageAnalyzer).changes().size() < diff.changes().size())
                .transform(refused -> Problem.notImported(false, RejectedWrite.refusalsIn(refused)))
                .flatMap(completed -> file.request().memory().run(() -> response(completed, draft)));
    }

    /**
     * Handles an import whose base revision is no longer in the history. It can only succeed as the repetition of an import
     * that was made with the same key.
     */
    private Uni<ResponseBuilder> repeated(Import file, WriteRequest request, ClientVisibleState state) {
        Long done = client.writer().revisionOfFirstAttempt(request.write(ImportWrite.KIND, request.transaction(null, List.of())
                .expecting(request.matchedRevision()).withExpectedPrefix(file.commonPrefix())));
        if (done == null) {
            throw new RevisionMismatch(Outcome.WHOLE_STATE, state.revision());
        }
        ImportDraft draft = ImportDraft.ofWholeFile(file, new ConfigTable(done, Collections.emptyNavigableMap()), client);
        if (!request.skipsApproval() && draft.diff().changes().stream().anyMatch(it -> names.needsApproval(it.name()))) {
            // It was only proposed.
            throw new RevisionMismatch(Outcome.WHOLE_STATE, state.revision());
        }
        return writeResponses.response(request, 200, done, new WriteResults.Imported(done, draft.notes(), false, null));
    }

    private Uni<ResponseBuilder> response(CompletedWrite completed, ImportDraft draft) {
        WriteRequest request = draft.file().request();
        if (completed.proposal() != null) {
            return writeResponses.proposed(request, completed, draft.notes());
        }
        Outcome.Applied outcome = completed.applied();
        Set<String> confirmed = draft.confirmed().stream().map(Change::name).collect(Collectors.toSet());
        boolean needsApproval = outcome.tellsAll() && request.isDryRun() && !request.skipsApproval()
                && outcome.results().stream().anyMatch(it -> names.needsApproval(it.name()));
        List<ChangeView> changes = !outcome.tellsAll() ? null
                : writeResponses.changes(request, outcome.results().stream().filter(it -> !confirmed.contains(it.name()))
                        .map(draft::changeOf).filter(Objects::nonNull).toList(), completed.checkResults());
        return writeResponses.response(request, completed, 200, outcome.revision(),
                new WriteResults.Imported(outcome.revision(), draft.notes(), needsApproval, changes));
    }
}
