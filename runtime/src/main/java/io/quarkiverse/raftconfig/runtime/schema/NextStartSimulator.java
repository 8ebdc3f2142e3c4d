package io.quarkiverse.raftconfig.runtime.schema;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.StorableSettings.Setting;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.ConfigValidator;

/**
 * Finds out whether the application on this node could still start after a write. It repeats the parts of the start that read
 * the written names, with the real libraries, the stored values and all other sources. The values that the application uses now
 * don't count: it may be in a trial, or have been started without some of them. Thread-safe.
 */
public final class NextStartSimulator {

    private static final int LOGGED_MAX = 100;

    /** The problems that exist without a write. Each is logged once. */
    private final Set<CodedViolation> logged = ConcurrentHashMap.newKeySet();
    private final Schema schema;
    private final PropertyDependents dependents;
    private final HypotheticalConfig config;
    private final DeclaredValueValidator values;
    private final ConfigValidator validator;
    private final Map<String, List<MappingGroup>> groupsByPrefix;
    private final Map<String, List<ConfigClass>> platformByPrefix;
    private final Map<String, List<PropertyDeclaration>> pointsByName;
    /** Each {@code Supplier}, {@code Provider} and {@code Instance} that needs a value, though the start does not. */
    private final List<PropertyDeclaration> readLater;
    private final DeclaredSettings settings;

    /** @param validator checks the constraints of mappings */
    public NextStartSimulator(Schema schema, PropertyDependents dependents, HypotheticalConfig config,
            DeclaredValueValidator values,
            ConfigValidator validator) {
        this.schema = schema;
        this.dependents = dependents;
        this.settings = new DeclaredSettings(schema);
        this.config = config;
        this.values = values;
        this.validator = validator;
        this.groupsByPrefix = MappingGroup.of(schema, values.validatesUnknown(), config.application()).stream()
                .collect(Collectors.groupingBy(MappingGroup::prefix));
        Set<String> own = schema.roots().stream().map(MappingRoot::declaredIn).collect(Collectors.toSet());
        this.platformByPrefix = config.builderSettings().mappings().stream().filter(it -> !own.contains(it.getType().getName()))
                .collect(Collectors.groupingBy(ConfigClass::getPrefix));
        this.pointsByName = schema.declarations().stream().filter(it -> it.has(DeclarationTrait.INJECTED))
                .collect(Collectors.groupingBy(PropertyDeclaration::name));
        this.readLater = schema.declarations().stream()
                .filter(it -> it.has(DeclarationTrait.INJECTED) && !it.required() && !it.optional()
                        && it.defaultValue() == null)
                .toList();
    }

    /**
     * Whether {@link #problems} or {@link #lostValues} could find one. Not if the value is fine with nothing else stored, and
     * no other stored value can change that: then a write does not have to read the state. Never blocks, because it is called
     * on event loops.
     */
    public boolean mayDependOn(Change change) {
        List<Change> alone = List.of(change);
        if (!dependents.areCurrent() || config.mayReplaceList(change)
                || readLater.stream().anyMatch(it -> removes(change, it))) {
            return true;
        }
        List<StartupCheck> checks = checksFor(alone);
        if (checks.isEmpty() || change.value() == null
                || checks.stream().anyMatch(
                        it -> it.combinesValues() || it instanceof PlatformMappingCheck || it instanceof ExtensionStepCheck)) {
            return !checks.isEmpty();
        }
        HypotheticalState state = DecryptedState.EMPTY.after(alone);
        return checks.stream().anyMatch(it -> !it.problems(state, true).isEmpty());
    }

    /**
     * What would keep the application from starting after {@code changes}; empty if it could start, or if they may be a step
     * of a repair. May block, because validators may.
     */
    public List<CodedViolation> problems(List<Change> changes, HypotheticalState before) {
        HypotheticalState after = before.after(changes);
        dependents.refresh();
        return checksFor(config.withReplacedLists(changes, before, after)).stream()
                .flatMap(check -> newProblems(check, changes, before, after).stream()).distinct().toList();
    }

    /**
     * The places that the start does not read, and that would lose their only value by {@code changes}. A value that can't be
     * read anyway may be removed. May block.
     */
    public List<CodedViolation> lostValues(List<Change> changes, HypotheticalState before) {
        List<PropertyDeclaration> points = readLater.stream()
                .filter(it -> changes.stream().anyMatch(change -> removes(change, it)))
                .toList();
        if (points.isEmpty()) {
            return List.of();
        }
        HypotheticalState after = before.after(changes);
        AffectedNames affected = new AffectedNames(changes, dependents);
        return points.stream().map(it -> new InjectionCheck(it, affected, config))
                .filter(it -> it.failsForLackOfValue(after) && it.canBeRead(before)).map(InjectionCheck::point)
                .map(it -> affected.violation(it.name(), ReasonCode.REQUIRED_TO_READ.of(it.declaredBy()))).toList();
    }

    /** Whether the last check has lacked those of an extension, because they could not be set up. Never blocks. */
    public boolean skipsValidators() {
        return dependents.hasSkippedValidators();
    }

    /** What {@link #problems} and {@link #lostValues} rely on. */
    public CheckInputs inputsOf(List<Change> changes) {
        List<StartupCheck> checks = checksFor(changes);
        List<String> names = Stream.concat(checks.stream().flatMap(StartupCheck::namesRead),
                readLater.stream().filter(it -> changes.stream().anyMatch(change -> removes(change, it)))
                        .map(PropertyDeclaration::name))
                .toList();
        if (checks.isEmpty() && names.isEmpty()) {
            return CheckInputs.NONE;
        }
        CheckInputs direct = new CheckInputs(0, List.of(), Stream.concat(
                new AffectedNames(changes, dependents).names().stream(), checks.stream().flatMap(StartupCheck::valuesRead))
                .map(NextStartSimulator::beforeWildcard).toList(), names);
        List<String> read = Stream.concat(direct.values().stream(), direct.names().stream()).toList();
        return direct.and(new CheckInputs(0, List.of(),
                dependents.inputsBelow(read).map(NextStartSimulator::beforeWildcard).toList(), List.of()));
    }

    private static String beforeWildcard(String name) {
        int wildcard = name.indexOf('*');
        return wildcard < 0 ? name : name.substring(0, name.lastIndexOf('.', wildcard) + 1);
    }

    private static boolean removes(Change change, PropertyDeclaration point) {
        return change.value() == null && ParsedName.isBelow(point.name(), ParsedName.of(change.name()).withoutProfile());
    }

    /**
     * The declared properties that get exactly this value from {@code name}, by an expression or because {@code name} is their
     * former name. Never blocks, so it may miss a dependency that has not been recorded yet.
     */
    public List<String> propertiesTaking(String name, String value) {
        Set<String> properties = dependents.of(ParsedName.of(name).withoutProfile());
        List<String> declared = properties.isEmpty() ? List.of()
                : properties.stream().map(Schema::withoutWildcards)
                        .filter(it -> !schema.declarationsOf(it).isEmpty()).toList();
        return declared.isEmpty() ? declared
                : config.showing(DecryptedState.EMPTY.after(List.of(new Change(name, value, Expectation.none()))),
                        () -> declared.stream().filter(it -> value.equals(config.value(it).getValue())).toList());
    }

    private List<CodedViolation> newProblems(StartupCheck check, List<Change> changes, HypotheticalState before,
            HypotheticalState after) {
        List<CodedViolation> found = check.problems(after, true);
        if (found.isEmpty() || (!check.failsForValuesOf(changes) && !passes(check, before))) {
            return List.of();
        }
        return check.hasQuickCheck() ? check.problems(after, false) : found;
    }

    /** If it fails, the stored values are wrong already, or the check can't run here. A write may be a step of the repair. */
    private boolean passes(StartupCheck check, HypotheticalState before) {
        List<CodedViolation> problems = check.problems(before, false);
        problems.stream().findFirst().filter(it -> logged.size() < LOGGED_MAX && logged.add(it))
                .ifPresent(it -> RaftConfigLog.LOG.failsAlready(it.name(), it.message()));
        return problems.isEmpty();
    }

    private List<StartupCheck> checksFor(List<Change> changes) {
        // Log levels have a check of their own, which is much quicker than the mapping of all log settings.
        List<Change> checked = new ArrayList<>(changes);
        checked.removeIf(it -> LogLevelNames.isSetBy(it.name()));
        AffectedNames affected = new AffectedNames(checked, dependents);
        List<StartupCheck> checks = new ArrayList<>();
        addChecksOfDependents(affected, checks);
        addChecksOfPlaces(affected, checks);
        addChecksOfExtensions(affected, checks);
        for (Change change : changes) {
            for (Setting setting : change.value() == null ? List.<Setting> of() : settings.settingsOf(change.name())) {
                if (setting.names().contains(change.name())) {
                    checks.add(new AliasConflictCheck(change.name(), setting.names()));
                }
            }
        }
        return checks;
    }

    /** The checks of a whole start, in which {@code names} have values. May block. */
    List<StartupCheck> allChecks(Set<String> names) {
        dependents.refresh();
        // A problem that has no single cause gets the first name below its place, which is the name of that place.
        AffectedNames all = AffectedNames.all(Stream.of(names, groupsByPrefix.keySet(), platformByPrefix.keySet(),
                pointsByName.keySet()).flatMap(Set::stream), dependents);
        List<StartupCheck> checks = new ArrayList<>();
        among(groupsByPrefix, groupsByPrefix.keySet())
                .forEach(it -> checks.add(new MappingCheck(it, all, schema, config, validator)));
        among(pointsByName, pointsByName.keySet()).forEach(it -> checks.add(new InjectionCheck(it, all, config)));
        among(platformByPrefix, platformByPrefix.keySet())
                .forEach(it -> checks.add(new PlatformMappingCheck(it, all, dependents, config)));
        for (String name : names) {
            dependents.rulesOf(name).forEach(it -> checks.add(new ExtensionValueCheck(name, it, all, config)));
        }
        dependents.steps().forEach(it -> checks.add(new ExtensionStepCheck(it, all, config)));
        return checks;
    }

    private void addChecksOfDependents(AffectedNames affected, List<StartupCheck> checks) {
        if (affected.indirect().isEmpty() && affected.revealed().isEmpty()) {
            return;
        }
        Stream.concat(affected.indirect().stream(), affected.revealed().stream()).map(Schema::withoutWildcards).distinct()
                .filter(it -> !schema.declarationsOf(it).isEmpty())
                .forEach(it -> checks
                        .add(new DependentPropertyCheck(it, affected, dependents.inputs(it), schema, values, config)));
    }

    /** For the mappings and injection points that contain one of the names. */
    private void addChecksOfPlaces(AffectedNames affected, List<StartupCheck> checks) {
        Set<String> around = new TreeSet<>();
        for (String name : affected.names()) {
            around.add("");
            ParsedName.of(name).segments().forEach(segment -> around.add(segment.upToHere()));
        }
        among(groupsByPrefix, around).forEach(it -> checks.add(new MappingCheck(it, affected, schema, config, validator)));
        for (PropertyDeclaration point : among(pointsByName, around)) {
            if (affected.concern(point)) {
                checks.add(new InjectionCheck(point, affected, config));
            }
        }
        among(platformByPrefix, around).forEach(it -> checks.add(new PlatformMappingCheck(it, affected, dependents, config)));
    }

    private void addChecksOfExtensions(AffectedNames affected, List<StartupCheck> checks) {
        for (String name : affected.names()) {
            dependents.rulesOf(name).forEach(it -> checks.add(new ExtensionValueCheck(name, it, affected, config)));
        }
        Set<PropertyDependents.RecordedStep> steps = new LinkedHashSet<>();
        for (String name : affected.names()) {
            if (affected.isWritten(name)) {
                if (isOpenedKeyOfMap(name)) {
                    checks.add(new KeyQuotingCheck(name, affected, config));
                }
                steps.addAll(dependents.stepsReading(name));
            }
        }
        steps.forEach(it -> checks.add(new ExtensionStepCheck(it, affected, config)));
    }

    private boolean isOpenedKeyOfMap(String name) {
        return schema.isOpened(name)
                && schema.declarationsOf(name).stream().anyMatch(place -> place.mapped() && NamePattern.isWild(place.name()));
    }

    private static <T> List<T> among(Map<String, List<T>> all, Set<String> keys) {
        List<T> found = new ArrayList<>();
        for (String key : keys) {
            found.addAll(all.getOrDefault(key, List.of()));
        }
        return found;
    }
}
