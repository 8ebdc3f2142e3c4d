package io.quarkiverse.raftconfig.writes.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyCheckResult;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;
import io.quarkiverse.raftconfig.writes.model.WriteRule;
import io.quarkiverse.raftconfig.writes.model.WriteRule.Choice;

/**
 * The rules that depend on how applications use a name: the one on this node, and the others by their check results. May block.
 */
public record UsageRules(WriteValidator validator, Write write, WriteContext context, CombinedCheckResults checkResults) {
    /** {@link WriteRule#KNOWN_NAMES}. */
    public void checkKnown() {
        // A follower checks its own names itself, and a new build may write them before it is announced.
        boolean isExempt = write.origin() == Write.Origin.FOLLOWER
                && (!checkResults.areComplete() || !write.kind().policy().hasNewValues());
        if (!isExempt && !write.acceptsUnknownNames()) {
            refuse(write.kind().mayRepeatValues() ? withoutSameValues().toList() : write.changes(), name -> {
                CodedReason unknown = checkResults.byBuild() == null ? null : whyUnknown(name);
                return unknown == null ? whyUnconfirmed(name) : unknown;
            });
        }
    }

    /** A setting that is stored already can be changed while its application is down, perhaps because of that value. */
    private @Nullable CodedReason whyUnconfirmed(String name) {
        boolean isConfirmed = !validator.needsConfirmation(name) || write.origin() == Write.Origin.FOLLOWER
                || context.visible().find(name) != null
                || checkResults.propertyResults(name).values().stream()
                        .anyMatch(it -> it.whyUnknown() == null && it.usage().isUsed());
        return isConfirmed ? null
                : ReasonCode.UNCONFIRMED_SETTING.of();
    }

    /** Null unless all builds agree: during a rolling update, only the new one knows a new name. */
    private @Nullable CodedReason whyUnknown(String name) {
        List<ApplicationBuild> builds = checkResults.withProfileOf(name);
        if (builds.isEmpty() || !validator.values().isOfAnotherApplication(name)) {
            return null;
        }
        SortedMap<ApplicationBuild, PropertyCheckResult> propertyResults = checkResults.propertyResults(name);
        List<String> reasons = builds.stream().flatMap(build -> Stream.ofNullable(propertyResults.get(build)))
                .flatMap(propertyResult -> Stream.ofNullable(propertyResult.whyUnknown())).toList();
        if (reasons.size() < builds.size()) {
            return null;
        }
        ApplicationBuild first = builds.getFirst();
        return ReasonCode.UNKNOWN_NAME.of(PropertyName.printable(first.application()), reasons.getFirst()).with("didYouMean",
                Objects.requireNonNull(propertyResults.get(first)).usage().didYouMean());
    }

    /** {@link WriteRule#USED_NAMES}. */
    void checkUsed() {
        if (write.chooses(WriteRule.USED_NAMES, Choice.REJECT)) {
            refuse(withoutSameValues().toList(), name -> {
                String why = whyUnused(name);
                return why == null ? null : ReasonCode.UNUSED_NAME.of(why);
            });
        }
    }

    private @Nullable String whyUnused(String name) {
        SortedMap<ApplicationBuild, PropertyCheckResult> propertyResults = checkResults.propertyResults(name);
        if (propertyResults.values().stream().anyMatch(propertyResult -> propertyResult.whyUnused() == null)) {
            return null;
        } else if (validator.values().isOfAnotherApplication(name)) {
            return propertyResults.isEmpty() || !propertyResults.keySet().containsAll(checkResults.withProfileOf(name))
                    ? "can't be checked: the application " + ParsedName.of(name).profile()
                            + " does not run, or has not said which "
                            + "names it uses. Import through a member while it runs"
                    : rejectedBy(propertyResults.firstKey(),
                            Objects.requireNonNull(propertyResults.values().iterator().next().whyUnused()));
        }
        String here = validator.values().whyUnused(name);
        if (here == null) {
            return null;
        }
        List<String> silent = Stream.concat(checkResults.unchecked().stream(), checkResults.partlyChecked().stream()).toList();
        String reason = propertyResults.entrySet().stream().filter(it -> it.getValue().usage().didYouMean() != null).findFirst()
                .map(it -> rejectedBy(it.getKey(), String.valueOf(it.getValue().whyUnused()))).orElse(here);
        return silent.isEmpty() ? reason
                : reason + " (" + PropertyName.shortened(silent, application -> application) + " could not check it)";
    }

    private static String rejectedBy(ApplicationBuild build, String reason) {
        return "is rejected by the application " + PropertyName.printable(build.application()) + ": it " + reason;
    }

    private static void refuse(List<Change> changes, Function<String, @Nullable CodedReason> problem) {
        List<CodedViolation> violations = new ArrayList<>();
        for (Change change : changes) {
            String name = RecordKind.propertyOf(change.name());
            CodedReason why = change.value() == null ? null : problem.apply(name);
            if (why != null) {
                violations.add(why.at(PropertyName.printable(name)));
            }
            if (violations.size() == WriteValidator.IMPORT_VIOLATIONS_MAX) {
                break;
            }
        }
        WriteErrors.refuse(violations);
    }

    /** Leaves out the changes that repeat a stored value. The values of secrets are not compared. */
    private Stream<Change> withoutSameValues() {
        return write.transaction().changes().stream()
                .filter(it -> context.secrets(write).isSecret(it.name())
                        || context.visible().get(it.name()).filter(stored -> stored.value().equals(it.value())).isEmpty());
    }

    /** The setting never blocks a repair, because a follower could not overrule it. */
    public boolean rejectsUnchecked() {
        boolean isDefault = validator.limits().rejectsUnchecked() && !write.goesBack();
        return write.requires(WriteRule.CHECKED) && !write.chooses(WriteRule.CHECKED, Choice.ACCEPT)
                && (write.chooses(WriteRule.CHECKED, Choice.REJECT) || isDefault);
    }

    /** An application gets a placeholder for a secret that it can't read, so it may have to leave out some checks. */
    boolean hasSecrets() {
        return write.concerned().stream().map(Change::name).anyMatch(context.secrets(write)::isSecret);
    }

    /** {@link WriteRule#CHECKED}. */
    public void requireChecks() {
        if (!rejectsUnchecked()) {
            return;
        }
        Predicate<String> secrets = context.secrets(write)::isSecret;
        Predicate<Change> isSecret = it -> secrets.test(it.name());
        boolean hasSecrets = hasSecrets();
        // Applications are not asked about a plan that is restored or ended. They check its value when it begins.
        SortedSet<String> missing = write.changes().stream().filter(it -> RecordKind.isProperty(it.name()))
                .filter(isSecret.negate()).map(Change::name)
                .flatMap(name -> (hasSecrets ? checkResults.silentAbout(name) : checkResults.incompleteFor(name)).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        if (missing.isEmpty()) {
            return;
        }
        CodedReason reason = ReasonCode.UNCHECKED.of(PropertyName.shortened(missing, application -> application));
        throw RejectedWrite.unchecked(missing, reason);
    }

    /** {@link WriteRule#TRIABLE}. */
    void checkTriable() {
        if (write.trial() == null || write.is(Write.Option.PROPOSED)) {
            return;
        }
        List<Change> changes = write.transaction().changes();
        Set<String> waiting = validator.values().namesThatWait(changes);
        if (changes.stream().allMatch(it -> needsRestart(it.name(), waiting))) {
            WriteErrors.refuse(changes.stream()
                    .map(it -> ReasonCode.TRIAL_NEEDS_RESTART.of().at(PropertyName.printable(it.name()))).toList());
        }
        if (!write.transaction().compares().isEmpty()) {
            throw WriteErrors.refused("trial",
                    ReasonCode.NOT_POSSIBLE.of("is not possible for a transaction with comparisons. Nothing was written"));
        }
    }

    /** The changes that instances try. The others are written with them. */
    public List<Change> tried() {
        Set<String> waiting = validator.values().namesThatWait(write.transaction().changes());
        // An import may have plans. There is nothing to try in them.
        return (write.kind().mayRepeatValues() ? withoutSameValues() : write.transaction().changes().stream())
                .filter(it -> RecordKind.isProperty(it.name()) && !needsRestart(it.name(), waiting)).toList();
    }

    /**
     * Whether no application could try the value. A check result can't lift a trial that the settings require.
     *
     * @param waiting as {@link ApplicationChecks#namesThatWait}
     */
    private boolean needsRestart(String name, Set<String> waiting) {
        ApplicationChecks localChecks = validator.values();
        List<PropertyCheckResult> users = checkResults.propertyResults(name).values().stream().filter(it -> it.usage().isUsed())
                .toList();
        if (!users.stream().allMatch(PropertyCheckResult::needsRestart)) {
            return false;
        } else if (waiting.contains(name) && !validator.needsTrial(name)) {
            return true;
        }
        return localChecks.needsRestart(name) || (!users.isEmpty() && checkResults.areComplete() && !validator.needsTrial(name)
                && (localChecks.isOfAnotherApplication(name) || localChecks.whyUnused(name) != null));
    }
}
