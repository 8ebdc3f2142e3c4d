package io.quarkiverse.raftconfig.runtime.checks;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.name.SecuritySettings;
import io.quarkiverse.raftconfig.properties.name.StorableSettings;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.FixedSettings;
import io.quarkiverse.raftconfig.runtime.schema.NextStartSimulator;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.usage.PropertyUsageAnalyzer;
import io.quarkiverse.raftconfig.runtime.usage.WaitingNames;
import io.quarkiverse.raftconfig.writes.rules.ApplicationChecks;
import io.quarkiverse.raftconfig.writes.rules.Rehearser;

/**
 * Checks whether the application on this node can use a value: by its declarations, its reads and its next start.
 *
 * @param isProfileOfAnother for a profile that is not active here, whether it stands for another application
 */
public record LocalValueChecks(Schema schema, FixedSettings fixed, PropertyUsageAnalyzer usageAnalyzer,
        DeclaredValueValidator values, NextStartSimulator nextStart, WaitingNames waiting,
        Predicate<String> isProfileOfAnother, boolean storesSettingsOfOthers,
        Rehearser.Both rehearsers) implements ApplicationChecks {
    @Override
    public boolean isOfAnotherApplication(String name) {
        String profile = possibleApplication(name);
        return profile != null && isProfileOfAnother.test(profile);
    }

    /** The profile of {@code name} if it can stand for another application; otherwise null. */
    private @Nullable String possibleApplication(String name) {
        String profile = ParsedName.of(name).profile();
        return profile != null && usageAnalyzer.isOfInactiveProfile(name) && PropertyName.canNameApplication(profile) ? profile
                : null;
    }

    @Override
    public List<CodedReason> problems(String name, String value) {
        return isOfAnotherApplication(name) ? List.of() : values.problems(name, value);
    }

    @Override
    public List<CodedReason> problemsWhereDeclared(String name, String value) {
        // The store has accepted it before, perhaps for an application that is down now.
        return possibleApplication(name) != null ? List.of() : values.problemsWhereDeclared(name, value);
    }

    @Override
    public List<CodedReason> likelyMistakes(String name, String value) {
        if (isOfAnotherApplication(name)) {
            return List.of();
        }
        Set<CodedReason> problems = new LinkedHashSet<>(values.problemsOfBooleans(name, value));
        nextStart.propertiesTaking(name, value).forEach(it -> problems.addAll(values.problemsOfBooleans(it, value)));
        problems.addAll(values.uncheckedConstraints(name, value));
        if (schema.isOnlyMappedMap(name) || values.isMapOfGroups(name)) {
            problems.add(entriesNeeded(name));
        }
        if (!usageAnalyzer.isOfInactiveProfile(name)) {
            usageAnalyzer.ignoredBy(name).stream().findFirst().map(ReasonCode.READ_BEFORE_STORE::of).ifPresent(problems::add);
        }
        return List.copyOf(problems);
    }

    private static CodedReason entriesNeeded(String map) {
        return ReasonCode.MAP_NEEDS_ENTRIES.of(PropertyName.printable(ParsedName.of(map).withoutProfile()));
    }

    @Override
    public @Nullable CodedReason problemOfFlag(String value) {
        return values.problemOfFlag(value);
    }

    @Override
    public @Nullable CodedReason whyProtected(String name) {
        if (!SecuritySettings.mayBeOpened(name)) {
            return null;
        } else if (schema.isFixed(name) || (!schema.isOpened(name) && fixed.include(name))) {
            return ReasonCode.FIXED_BY_BUILD.of();
        } else if (schema.isOpened(name)) {
            return usageAnalyzer.canBeOwn(name) ? ReasonCode.NEEDS_APPLICATION.of() : null;
        } else if (!schema.declarationsOf(name).isEmpty()) {
            return null;
        }
        String nearest = usageAnalyzer.nearest(name);
        if (nearest != null) {
            return ReasonCode.MISSPELLED_SETTING.of(nearest);
        }
        return schema.declaresSettings() && StorableSettings.haveFormOf(name)
                ? ReasonCode.NO_SUCH_COMPONENT.of()
                : null;
    }

    @Override
    public boolean isInjectedMap(String name) {
        return schema.isInjectedMap(name) && !isOfAnotherApplication(name);
    }

    @Override
    public boolean isSingle(String name) {
        return schema.isSingle(name) && !isOfAnotherApplication(name);
    }

    @Override
    public String elementAround(String name) {
        return schema.elementAround(name);
    }

    @Override
    public boolean mayPreventNextStart(Change change) {
        return !isOfAnotherApplication(change.name()) && nextStart.mayDependOn(change);
    }

    @Override
    public List<CodedViolation> problemsOfNextStart(List<Change> changes, HypotheticalState before) {
        return nextStart.problems(changes.stream().filter(it -> !isOfAnotherApplication(it.name())).toList(), before);
    }

    @Override
    public List<CodedViolation> lostValues(List<Change> changes, HypotheticalState before) {
        return nextStart.lostValues(changes.stream().filter(it -> !isOfAnotherApplication(it.name())).toList(), before);
    }

    @Override
    public CheckInputs inputsOfNextStart(List<Change> changes) {
        return nextStart.inputsOf(changes.stream().filter(it -> !usageAnalyzer.isOfInactiveProfile(it.name())).toList())
                .readWith(profiles());
    }

    /** If the checks of an extension can't be set up, the names that they concern are unknown. */
    @Override
    public boolean skipsChecksOf(List<Change> changes) {
        return nextStart.skipsValidators() && changes.stream().map(Change::name).anyMatch(
                it -> RecordKind.isProperty(it) && !usageAnalyzer.isOfInactiveProfile(it) && usageAnalyzer.mayUse(it));
    }

    @Override
    public List<String> profiles() {
        return usageAnalyzer.profiles();
    }

    @Override
    public @Nullable String whyUnused(String name) {
        if (schema.isOnlyMappedMap(name)) {
            return entriesNeeded(name).message();
        } else if (usageAnalyzer.isUseUnknown(name)) {
            String similar = usageAnalyzer.nearest(name);
            return "can't be checked: this instance has read more names than it records, and this one is not among them. "
                    + (similar == null ? "Import through another instance"
                            : "Did you mean " + similar + "?");
        } else if (usageAnalyzer.effect(name) != ChangeEffect.UNUSED) {
            return null;
        }
        SortedSet<String> early = usageAnalyzer.ignoredBy(name);
        if (!early.isEmpty()) {
            return "is only injected into " + early.first() + ", which is created before stored values are available. "
                    + "Inject a Supplier there, or remove the property";
        }
        String nearest = usageAnalyzer.nearest(name);
        return "is not used by this application. "
                + (nearest == null ? "Correct or remove it" : "Did you mean " + nearest + "?");
    }

    @Override
    public boolean needsRestart(String name) {
        return !isOfAnotherApplication(RecordKind.propertyOf(name)) && usageAnalyzer.needsRestart(name);
    }

    @Override
    public Set<String> namesThatWait(List<Change> changes) {
        return waiting.after(changes).keySet();
    }
}
