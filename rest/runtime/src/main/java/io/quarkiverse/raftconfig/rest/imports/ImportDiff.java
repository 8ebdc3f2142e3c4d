package io.quarkiverse.raftconfig.rest.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.CollectionForms;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.runtime.usage.PropertyUsageAnalyzer;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.rules.ApplicationChecks;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;
import io.quarkiverse.raftconfig.writes.steps.Writer;

/**
 * The differences between an imported file and the store. A secret with a value always counts as different: otherwise a dry
 * run would show whether a guessed value is correct.
 *
 * @param skipped the properties that are left out, and why
 */
record ImportDiff(List<Change> changes, List<CodedViolation> skipped) {

    private record Refusal(Change change, CodedReason reason) {
    }

    /**
     * @param obstacle why a valid change can't be made, such as a missing trial; null if it can
     * @param drifted returns the names of those differences that the import leaves as they are
     * @throws Problem if some properties can't be stored, and the client has not asked to skip them
     * @throws RejectedWrite in the same case, if a name or value is too large
     */
    static ImportDiff of(PropertyFiles.Import file, ImportedSecrets secrets, WriteValidator validator,
            CollectionForms forms, Function<Change, @Nullable CodedReason> obstacle,
            Function<List<Change>, Set<String>> drifted) {
        ConfigTable now = secrets.now();
        SortedMap<String, @Nullable String> values = secrets.withoutPlaceholders(file.values());
        ImportOptions options = file.options();
        Rights rights = file.request().caller().rights();
        List<Refusal> refused = new ArrayList<>();
        // They are not compared with the store: the caller may have no right to read them.
        values.keySet().stream().filter(it -> !options.covers(it) && values.get(it) != null)
                .forEach(it -> refused.add(new Refusal(removal(it),
                        ReasonCode.OUTSIDE_PREFIX.of(RequestChecks.printable(options.prefix())))));
        values.keySet().removeIf(it -> !options.covers(it));

        ImportedLists lists = new ImportedLists(values, now, secrets);
        List<Change> differences = differences(values, now, secrets);
        lists.removals(file.commonPrefix(), options.replaces()).stream().filter(it -> !file.hidden().contains(it))
                .filter(it -> options.covers(it) && !options.ignores(it, validator.names()) && !rights.needAdminFor(it))
                .filter(it -> now.get(it).filter(options::mayRemove).isPresent())
                .forEach(it -> differences.add(removal(it)));
        if (options.keepsSecrets()) {
            secrets.removeStored(differences);
        }
        List<CodedViolation> reasons = leaveOutDrift(drifted.apply(differences), differences);

        Set<String> parts = new TreeSet<>(options.replaces() ? List.of() : lists.partsOfTexts());
        Map<String, String> dropped = lists.droppedValues(differences, forms, options::covers);
        boolean acceptsUnknown = file.withoutChanges().acceptsUnknownNames();
        List<Change> changes = new ArrayList<>();
        List<Change> removals = new ArrayList<>();
        for (Change change : differences) {
            String value = change.value();
            if (value == null) {
                add(change, obstacle.apply(change), removals, refused);
            } else if (!parts.contains(change.name())) {
                CodedReason problem = rights.needAdminFor(change.name()) ? ReasonCode.NEEDS_ADMIN.of()
                        : secrets.isEncrypted(change.name(), value) ? ReasonCode.ENCRYPTED_BY_OTHER_TOOL.of()
                                : validator.problem(change, acceptsUnknown);
                if (problem != null && problem.is(ReasonCode.VALUE_HAS_EXPRESSION) && secrets.isSecret(change.name())) {
                    // The usual advice would put a password into the file.
                    problem = problem.withMessage("is a secret that the file takes from ${...}, which the store can't resolve");
                }
                String lost = dropped.get(change.name());
                if (problem == null && lost != null) {
                    problem = ReasonCode.ELEMENT_OF_ONE_VALUE.of(RequestChecks.printable(lost));
                }
                add(change, problem == null ? obstacle.apply(change) : problem, changes, refused);
            }
        }
        parts.forEach(it -> refused.add(new Refusal(removal(it), ReasonCode.LIST_IN_ONE_VALUE.of())));
        lists.unclearSecrets(Stream.concat(changes.stream(), removals.stream()).map(Change::name).toList())
                .forEach(it -> refused.add(new Refusal(removal(it), ReasonCode.SECRET_IN_CHANGED_LIST.of())));
        ImportDiff diff = withWholeLists(changes, removals, refused, options, validator);
        reasons.addAll(diff.skipped);
        return new ImportDiff(diff.changes, reasons);
    }

    private static List<Change> differences(SortedMap<String, @Nullable String> values, ConfigTable now,
            ImportedSecrets secrets) {
        List<Change> differences = new ArrayList<>();
        values.forEach((name, value) -> {
            if (value != null && (secrets.isStored(name) || secrets.write().declaresSecret(value)
                    || now.get(name).filter(it -> it.value().equals(value)).isEmpty())) {
                differences.add(new Change(name, value, Expectation.none()));
            }
        });
        return differences;
    }

    /** Removes the names {@code drifted} from {@code differences}, with the rest of their lists. Returns that rest. */
    private static List<CodedViolation> leaveOutDrift(Set<String> drifted, List<Change> differences) {
        Set<String> roots = drifted.stream().map(it -> ParsedName.of(it).root()).collect(Collectors.toSet());
        differences.removeIf(it -> drifted.contains(it.name()));
        List<CodedViolation> reasons = new ArrayList<>();
        Predicate<Change> isOfDriftedList = it -> roots.contains(ParsedName.of(it.name()).root());
        differences.stream().filter(isOfDriftedList)
                .forEach(it -> reasons.add(ReasonCode.LIST_DRIFTED.of().at(RequestChecks.printable(it.name()))));
        differences.removeIf(isOfDriftedList);
        return reasons;
    }

    private static ImportDiff withWholeLists(List<Change> changes, List<Change> removals, List<Refusal> refused,
            ImportOptions options, WriteValidator validator) {
        List<CodedViolation> reasons = new ArrayList<>();
        refused.forEach(it -> reasons.add(it.reason.at(RequestChecks.printable(it.change.name()))));
        if (!refused.isEmpty() && !options.skipsRefused()) {
            throw notImported(refused.stream().map(Refusal::change).toList(), reasons, validator);
        }
        // A list is imported completely or not at all. Otherwise it would be a mix of the old and the new one.
        Set<String> kept = new HashSet<>();
        refused.forEach(it -> kept.addAll(ParsedName.of(it.change.name()).listsAround()));
        changes.stream().filter(it -> isOf(kept, it.name()))
                .forEach(it -> reasons
                        .add(new CodedViolation(RequestChecks.printable(it.name()), ReasonCode.LIST_NOT_IMPORTABLE.of())));
        changes.removeIf(it -> isOf(kept, it.name()));
        removals.stream().filter(it -> !kept.contains(it.name()) && !isOf(kept, it.name())).forEach(changes::add);
        return new ImportDiff(changes, reasons);
    }

    /**
     * Leaves out an element of a list or map if a part of it is left out, and whatever else would keep the application from
     * starting.
     */
    ImportDiff withoutHalves(ConfigClient client, PropertyUsageAnalyzer usageAnalyzer) {
        ApplicationChecks values = client.validator().values();
        Writer writer = client.writer();
        RemainingChanges whole = new RemainingChanges(changes);
        List<CodedViolation> reasons = new ArrayList<>(skipped);
        skipped.forEach(
                it -> leaveOutWith(it.name(), values.elementAround(it.name()), !usageAnalyzer.isOfInactiveProfile(it.name()),
                        whole, reasons));

        List<CodedViolation> problems = writer.problemsOfNextStart(whole.all());
        while (!problems.isEmpty()) {
            // Several problems may concern one element, which the first of them removes.
            List<Change> all = whole.all();
            RemainingChanges present = new RemainingChanges(all);
            for (CodedViolation problem : problems) {
                String part = values.elementAround(problem.name());
                Change cause = present.hasBelow(part) ? null : removalThatCauses(problem, all, writer);
                if (cause != null) {
                    if (whole.remove(cause)) {
                        reasons.add(new CodedViolation(RequestChecks.printable(cause.name()),
                                ReasonCode.KEPT_FOR_EXPRESSION.of(problem.name())));
                    }
                    continue;
                }
                leaveOut(whole.below(present.nearestWithChanges(part)),
                        ReasonCode.BELONGS_TO_SKIPPED.of(problem.name(), "is missing or can't be imported"), whole, reasons);
            }
            problems = writer.problemsOfNextStart(whole.all());
        }
        return new ImportDiff(whole.all(), reasons);
    }

    /** By name, why a change must be left out because of the {@code problems} that another application has found. */
    Map<String, CodedReason> causesOf(List<CodedViolation> problems) {
        Map<String, CodedReason> reasons = new HashMap<>();
        RemainingChanges all = new RemainingChanges(changes);
        Set<String> explained = new HashSet<>();
        for (CodedViolation problem : problems) {
            if (!all.named(problem.name()).isEmpty()) {
                reasons.put(problem.name(), problem.reason());
                continue;
            }
            String part = all.nearestWithChanges(ParsedName.of(problem.name()).withoutProfile());
            if (!part.isEmpty() && explained.add(part)) {
                CodedReason reason = ReasonCode.BELONGS_TO_SKIPPED.of(problem.name(), problem.message());
                all.below(part).forEach(it -> reasons.putIfAbsent(it.name(), reason));
            }
        }
        return reasons;
    }

    /**
     * For a property that the file does not change: the removal after which its expression refers to nothing; null if the
     * problem has another cause.
     */
    private static @Nullable Change removalThatCauses(CodedViolation problem, List<Change> changes, Writer writer) {
        List<Change> removals = changes.stream().filter(it -> it.value() == null || it.value().isEmpty()).toList();
        IntPredicate causes = count -> writer.problemsOfNextStart(removals.subList(0, count)).contains(problem);
        if (removals.isEmpty() || !causes.test(removals.size())) {
            return null;
        }
        // A binary search, because a replace may remove thousands.
        int tooFew = 0;
        int enough = removals.size();
        while (enough - tooFew > 1) {
            int middle = (tooFew + enough) / 2;
            if (causes.test(middle)) {
                enough = middle;
            } else {
                tooFew = middle;
            }
        }
        return removals.get(enough - 1);
    }

    /**
     * Leaves out what depends on the property {@code skipped}. If it has a profile that this instance does not have, the
     * values for other profiles don't.
     *
     * @param element that contains it; its name without the profile if there is none
     */
    private static void leaveOutWith(String skipped, String element, boolean isActive, RemainingChanges changes,
            List<CodedViolation> reasons) {
        String profile = ParsedName.of(skipped).profile();
        String plain = ParsedName.of(skipped).withoutProfile();
        if (!element.equals(plain)) {
            leaveOut(isActive || profile == null ? changes.below(element) : changes.below(element, profile),
                    ReasonCode.BELONGS_TO_SKIPPED.of(skipped, "can't be imported"), changes, reasons);
        } else if (profile != null && isActive) {
            leaveOut(changes.named(plain),
                    ReasonCode.REPLACES_SKIPPED.of(skipped),
                    changes, reasons);
        }
    }

    private static void leaveOut(List<Change> some, CodedReason reason, RemainingChanges changes,
            List<CodedViolation> reasons) {
        some.forEach(it -> reasons.add(new CodedViolation(RequestChecks.printable(it.name()), reason)));
        some.forEach(changes::remove);
    }

    /** Rejects a file of which no value is left, unless it is <code>{}</code>. A replace would remove all other properties. */
    void requireValues(PropertyFiles.Import file, ImportedSecrets secrets) {
        Set<String> leftOut = skipped.stream().map(CodedViolation::name).collect(Collectors.toSet());
        boolean hasValues = secrets.withoutPlaceholders(file.values()).entrySet().stream()
                .anyMatch(it -> it.getValue() != null && !leftOut.contains(RequestChecks.printable(it.getKey())));
        // An export of a store that only has secrets has no values either, but it changes nothing.
        if (!hasValues && !file.values().isEmpty() && !(skipped.isEmpty() && changes.isEmpty())) {
            throw RejectedWrite.refused(Stream.concat(
                    Stream.of(ReasonCode.NOTHING_TO_IMPORT.of().at("body")),
                    skipped.stream()).limit(WriteValidator.IMPORT_VIOLATIONS_MAX).toList());
        }
    }

    private static boolean isOf(Set<String> lists, String name) {
        return ParsedName.of(name).listsAround().stream().anyMatch(lists::contains);
    }

    private static Change removal(String name) {
        return new Change(name, null, Expectation.none());
    }

    private static void add(Change change, @Nullable CodedReason problem, List<Change> possible, List<Refusal> refused) {
        if (problem == null) {
            possible.add(change);
        } else {
            refused.add(new Refusal(change, problem));
        }
    }

    private static Problem notImported(List<Change> refused, List<CodedViolation> reasons, WriteValidator validator) {
        boolean names = refused.stream().anyMatch(it -> PropertyName.problem(it.name()) != null);
        if (!names) {
            validator.checkSizesOfImport(refused.stream());
        }
        return Problem.notImported(names, reasons.subList(0, Math.min(reasons.size(), WriteValidator.IMPORT_VIOLATIONS_MAX)));
    }
}
