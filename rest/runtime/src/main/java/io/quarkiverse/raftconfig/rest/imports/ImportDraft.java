package io.quarkiverse.raftconfig.rest.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.api.writes.ImportNotes;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.CollectionForms;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.http.ReasonViews;
import io.quarkiverse.raftconfig.rest.properties.WriteRequest;
import io.quarkiverse.raftconfig.runtime.usage.PropertyUsageAnalyzer;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.kinds.ImportWrite;
import io.quarkiverse.raftconfig.writes.model.ImportDrift;
import io.quarkiverse.raftconfig.writes.model.ImportSource;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.rules.DriftSearch;
import io.quarkiverse.raftconfig.writes.rules.FlagChecks;
import io.quarkiverse.raftconfig.writes.rules.ImportSourceMarks;
import io.quarkiverse.raftconfig.writes.rules.PasswordRule;
import io.quarkiverse.raftconfig.writes.rules.RequiredTrials;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/**
 * All that an import would write in one state, and what its response reports besides the changes.
 *
 * @param before the properties that the file was compared with
 * @param stored also has those that are temporary, or hidden by the other form of their list or map
 * @param confirmed as in {@link ImportSourceMarks.Marked}
 * @param drift that the import keeps, skips or overwrites. The write finds any other drift, and is rejected
 * @param overrides the values of deployments that the whole file would replace
 * @param keptSecrets those whose values in the file are ignored because of {@code secrets=missing}
 */
record ImportDraft(PropertyFiles.Import file, ConfigTable before, ConfigTable stored, ImportDiff diff,
        List<Change> confirmed,
        Cause cause, @Nullable String comment, List<ImportDrift> drift, List<ImportDrift> overrides,
        List<String> missingSecrets, List<String> keptSecrets) {

    private static final Cause WITHOUT_SOURCE = Cause.of(Cause.Kind.IMPORT);

    /**
     * @param revision of {@code state} that the file is based on
     * @param rejected by name, why an application rejects a change
     */
    static ImportDraft of(PropertyFiles.Import file, ClientVisibleState state, long revision, ConfigClient client,
            PropertyUsageAnalyzer usageAnalyzer, Map<String, CodedReason> rejected, List<ImportDrift> overrides) {
        ImportOptions options = file.options();
        WriteValidator validator = client.validator();
        CollectionForms forms = client.writer().localContext().forms();
        // As in an export, so temporary values count as different only if the file changes what stays after them.
        ConfigTable table = forms.withoutHidden(state.permanentAt(revision), file.commonPrefix());
        ImportedSecrets secrets = new ImportedSecrets(table, validator.names(), client.writer().secrets(), file.content(),
                file.withoutChanges());
        ImportSource source = options.source();
        ImportSourceMarks marks = source == null ? null
                : new ImportSourceMarks(source, state.asOf(revision), validator.names());

        boolean overwrites = !options.safeguards().protectsOverrides();
        List<ImportDrift> kept = new ArrayList<>();
        Function<Change, @Nullable CodedReason> untried = untried(file, state, validator);
        FlagChecks flags = new FlagChecks(validator, table,
                name -> options.replaces() && options.covers(name) && !file.values().containsKey(name));
        boolean onlyAdds = source != null && source.onlyAdds();
        Predicate<String> keepsShared = name -> onlyAdds && options.application().hidesSharedValue(name, table);
        // An import that only adds moves the values of a deployment, which already uses them with the stored secrets.
        Function<Change, @Nullable CodedReason> besideKept = options.keepsSecrets() && !onlyAdds
                ? secrets.besideKept(options::covers)
                : change -> null;
        Function<Change, @Nullable CodedReason> obstacle = it -> {
            boolean replacesOther = options.isOfFlags() && flags.storedFlag(it.name()) == null
                    && table.get(it.name()).filter(stored -> !stored.value().isEmpty()).isPresent();
            if (keepsShared.test(it.name())) {
                return ReasonCode.SHARED_VALUE_KEPT.of();
            } else if (PasswordRule.isViolatedBy(it, secrets.write(), state, secrets::isSecret)) {
                return ReasonCode.PASSWORD_IN_VALUE.of();
            }
            CodedReason ofSecret = besideKept.apply(it);
            if (ofSecret != null) {
                return ofSecret;
            }
            CodedReason ofFlag = replacesOther ? ReasonCode.NOT_A_FLAG.of() : flags.problem(it);
            return ofFlag != null ? ofFlag : rejected.getOrDefault(it.name(), untried.apply(it));
        };
        ImportDiff possible = ImportDiff.of(file, secrets, validator, forms, obstacle, differences -> {
            if (marks != null && !overwrites) {
                // The caller can't change the others, and may have no right to read who has.
                kept.addAll(new DriftSearch(marks).overwrittenBy(
                        differences.stream().filter(it -> !file.request().caller().rights().needAdminFor(it.name())).toList(),
                        overrides));
            } else if (marks == null) {
                kept.addAll(ImportDrift.among(overrides, differences));
            }
            return options.keepsDrift() ? kept.stream().map(ImportDrift::name).collect(Collectors.toSet()) : Set.of();
        });
        ImportDiff diff = options.skipsRefused() ? possible.withoutHalves(client, usageAnalyzer) : possible;
        diff.requireValues(file, secrets);
        List<String> missing = secrets.missing(
                file.values().keySet().stream().filter(options::covers).filter(keepsShared.negate()),
                diff.changes(), validator);
        List<String> keptSecrets = options.keepsSecrets() ? secrets.kept(options::covers, diff.changes()) : List.of();
        if (marks == null) {
            return new ImportDraft(file, table, state.at(revision), diff, List.of(), WITHOUT_SOURCE, file.request().comment(),
                    kept, overrides,
                    missing, keptSecrets);
        }
        // An import also keeps the drift of a property that it skips, and the next import must find it again.
        Set<String> written = diff.changes().stream().map(Change::name).collect(Collectors.toSet());
        kept.removeIf(it -> written.contains(it.name()));
        ImportSourceMarks.Marked marked = marks.mark(diff.changes(), sameValues(file, secrets, validator), kept,
                file.request().comment());
        return new ImportDraft(file, table, state.at(revision), diff, marked.confirmed(), marked.cause(), marked.comment(),
                overwrites ? new DriftSearch(marks).overwrittenBy(diff.changes(), overrides) : kept, overrides, missing,
                keptSecrets);
    }

    /** For a repeated import without the properties from before, so that the whole file counts as different. */
    static ImportDraft ofWholeFile(PropertyFiles.Import file, ConfigTable empty, ConfigClient client) {
        WriteValidator validator = client.validator();
        ImportedSecrets secrets = new ImportedSecrets(empty, validator.names(), client.writer().secrets(), file.content(),
                file.withoutChanges());
        return new ImportDraft(file, empty, empty,
                ImportDiff.of(file, secrets, validator, CollectionForms.LISTS, change -> null, differences -> Set.of()),
                List.of(), WITHOUT_SOURCE, null, List.of(), List.of(), List.of(), List.of());
    }

    /** A dry run ignores that a change needs a trial, unless it is to show what is left out. */
    private static Function<Change, @Nullable CodedReason> untried(PropertyFiles.Import file, ClientVisibleState state,
            WriteValidator validator) {
        WriteRequest request = file.request();
        Write empty = file.withoutChanges();
        RequiredTrials trials = new RequiredTrials(validator);
        return change -> request.isDryRun() && !file.options().skipsRefused() ? null : trials.problem(change, empty, state);
    }

    /** The values of the file that the store has already, and that could be written again. */
    private static List<Change> sameValues(PropertyFiles.Import file, ImportedSecrets secrets, WriteValidator validator) {
        return file.values().entrySet().stream().map(it -> new Change(it.getKey(), it.getValue(), Expectation.none()))
                .filter(it -> file.options().covers(it.name()) && !secrets.isSecret(it.name())
                        && secrets.now().get(it.name()).filter(stored -> stored.value().equals(it.value())).isPresent()
                        && !file.request().caller().rights().needAdminFor(it.name()) && validator.problem(it, true) == null)
                .toList();
    }

    /** Null if {@code result} is the removal of a property that does not exist. */
    @Nullable
    PropertyChange changeOf(Outcome.Result result) {
        String name = result.name();
        Property old = before.get(name).or(() -> stored.get(name).filter(it -> result.property() == null)).orElse(null);
        return old == null && result.property() == null ? null : new PropertyChange(name, old, result.property());
    }

    Write write() {
        WriteRequest request = file.request();
        List<Change> all = Stream.concat(diff.changes().stream(), confirmed.stream()).toList();
        Transaction transaction = request.transaction(comment, all).causedBy(cause).expecting(before.revision())
                .withExpectedPrefix(file.commonPrefix());
        return request.write(ImportWrite.KIND, transaction)
                .withImportSafeguards(file.options().safeguards().withOverrides(overrides));
    }

    ImportNotes notes() {
        boolean hasSource = file.options().source() != null;
        List<ImportNotes.Skipped> skipped = Stream.concat(file.content().skipped().stream(), diff.skipped().stream())
                .map(it -> new ImportNotes.Skipped(it.name(), it.reason().message(), ReasonViews.of(it.reason()))).toList();
        return new ImportNotes(file.options().skipsRefused() || !diff.skipped().isEmpty() ? skipped : null, keptSecrets,
                List.copyOf(file.content().variables()), hasSource || !drift.isEmpty() ? PropertyViews.drift(drift) : null,
                hasSource ? confirmed.stream().map(Change::name).toList() : null, missingSecrets);
    }
}
