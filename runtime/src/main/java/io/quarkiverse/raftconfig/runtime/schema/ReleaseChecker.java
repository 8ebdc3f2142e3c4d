package io.quarkiverse.raftconfig.runtime.schema;

import static io.quarkiverse.raftconfig.runtime.schema.ReleaseFinding.Kind.INVALID;
import static io.quarkiverse.raftconfig.runtime.schema.ReleaseFinding.Kind.MISSING;
import static io.quarkiverse.raftconfig.runtime.schema.ReleaseFinding.Kind.UNCHECKED;
import static io.quarkiverse.raftconfig.runtime.schema.ReleaseFinding.Kind.UNREAD;
import static io.quarkiverse.raftconfig.runtime.schema.ReleaseFinding.Kind.WRONG_LATER;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.runtime.schema.ReleaseFinding.Kind;
import io.smallrye.config.SmallRyeConfig;

/**
 * Finds out what the start of this build would do with a whole state. It makes all checks of the {@link NextStartSimulator},
 * which gives the verdict, and checks each value by itself, which names the causes. For one use, on one thread.
 */
public final class ReleaseChecker {
    /** The value of each secret. Most types accept it, so the mappings around a secret can usually be created. */
    public static final String STAND_IN = "1";

    /** A node needs secrets and files of its machine for these settings, so only its start checks them. */
    private static final String OWN_SETTINGS = "quarkus.raft-config";

    private final Schema schema;
    private final PropertyDependents dependents;
    private final HypotheticalConfig config;
    private final DeclaredValueValidator values;
    private final NextStartSimulator simulator;
    private final Values given;
    private final Set<ReleaseFinding> findings = new LinkedHashSet<>();
    private final List<WrongValue> wrongValues = new ArrayList<>();
    /** The names of the {@link #wrongValues} that prevent the start. */
    private final Set<String> fatal = new HashSet<>();
    /** A step that fails after the start may repeat the one before it. */
    private final Set<FailedStep> failedSteps = new HashSet<>();

    /**
     * @param state has only names that the application may get
     * @param secrets the names in it, without profiles, that have {@link #STAND_IN} in place of their values
     * @param earlyPlaces the classes of the beans that were created before the store is read, and as {@code class#member} what
     *        was injected then
     */
    public record Values(HypotheticalState state, Set<String> secrets, Set<String> earlyPlaces) {
    }

    /** @param isSecret whether only the stand-in of a secret is wrong */
    private record WrongValue(String name, String value, CodedReason reason, boolean isSecret) {
    }

    private record FailedStep(String owner, String expected) {
    }

    /** @param converters the application's configuration */
    public ReleaseChecker(Schema schema, SmallRyeConfig converters, HypotheticalConfig config, PropertyDependents dependents,
            ConstraintsWithoutBeans constraints, Values given) {
        this.schema = schema;
        this.dependents = dependents;
        this.config = config;
        this.values = new DeclaredValueValidator(schema, converters, config.builderSettings(), constraints::broken,
                config.application());
        this.simulator = new NextStartSimulator(schema, dependents, config, values, constraints.ofMappings());
        this.given = given;
    }

    public List<ReleaseFinding> check() {
        return config.showing(given.state, () -> {
            SortedSet<String> names = namesInUse();
            names.forEach(this::checkValue);
            simulator.allChecks(names).forEach(this::judge);
            schema.declarations().forEach(this::checkEarlyInjection);
            wrongValues.stream().filter(it -> !it.isSecret)
                    .forEach(it -> add(fatal.contains(it.name) ? INVALID : WRONG_LATER,
                            described(it.name, it.reason.message())));
            checkUse(names);
            return List.copyOf(findings);
        });
    }

    /** Not all sources list their names, and environment variables are listed by other ones. */
    private SortedSet<String> namesInUse() {
        SortedSet<String> names = new TreeSet<>(config.listed(""));
        schema.declarations().forEach(it -> names.add(it.name()));
        names.removeIf(it -> NamePattern.isWild(it) || ParsedName.of(it).profile() != null
                || ParsedName.isBelow(OWN_SETTINGS, it) || !config.isSet(it));
        return names;
    }

    /** A deployed value prevents the start only if a later check fails. The extension itself stops it for a stored one. */
    private void checkValue(String name) {
        if (schema.declarationsOf(name).isEmpty()) {
            return;
        }
        String value = config.value(name).getValue();
        boolean isStored = !config.storedInputs(name).isEmpty();
        if (value == null || (!isStored && schema.isOfPlatform(name))) {
            return;
        }
        List<CodedReason> problems = values.problemsWhereDeclared(name, value);
        if (problems.isEmpty()) {
            if (!values.uncheckedConstraints(name, value).isEmpty()) {
                add(UNCHECKED, described(name, "has a constraint that needs the running application"));
            }
        } else if (problems.stream().allMatch(it -> it.is(ReasonCode.TYPE_NOT_LOADABLE))) {
            add(UNCHECKED, described(name, problems.getFirst().message()));
        } else {
            wrongValues.add(new WrongValue(name, value, problems.getFirst(), dependsOnSecret(name)));
            if (isStored && values.isKnownToBeInvalid(name, value, it -> it.isNeededToServe() && !keepsEarlyValue(it))) {
                fatal.add(name);
            }
        }
    }

    private boolean keepsEarlyValue(PropertyDeclaration place) {
        return !place.live() && !place.mapped() && given.earlyPlaces.contains(place.declaredBy().split("\\(", -1)[0]);
    }

    /** Quarkus ends the start if a value is no longer the one that it has injected during static initialization. */
    private void checkEarlyInjection(PropertyDeclaration place) {
        String name = place.name();
        if (!place.has(DeclarationTrait.INJECTED) || !keepsEarlyValue(place) || config.storedInputs(name).isEmpty()) {
            return;
        }
        String deployed = config.textIn(HypotheticalState.EMPTY, name);
        if (!Objects.equals(config.value(name).getValue(), deployed == null ? place.defaultValue() : deployed)) {
            add(INVALID, described(name, "must be the deployed value, because Quarkus injects it into " + place.declaredBy()
                    + " before it reads the store"));
        }
    }

    private void judge(StartupCheck check) {
        switch (check) {
            case MappingCheck mappings -> judgeMappings(mappings);
            case InjectionCheck injection -> judgeInjection(injection);
            case PlatformMappingCheck platform -> judgePlatform(platform);
            case ExtensionStepCheck step -> judgeStep(step);
            case ExtensionValueCheck value when dependsOnSecret(value.setting()) -> {
            }
            default -> check.problems(given.state, false).forEach(it -> addInvalid(it.name(), it.message()));
        }
    }

    private void judgeMappings(MappingCheck check) {
        List<CodedViolation> problems = check.problems(given.state, false);
        if (problems.isEmpty()) {
            return;
        }
        MappingGroup group = check.group();
        List<WrongValue> causes = wrongAt(group::declares);
        // Quarkus keeps a mapping of static initialization, and does not create it again.
        wrongAt(it -> group.declares(it) && it.isNeededToServe()).forEach(it -> fatal.add(it.name));
        for (CodedViolation problem : problems) {
            if (problem.reason().is(ReasonCode.GROUP_INCOMPLETE)) {
                addMissing(problem.name(), group.owner(problem.name()));
            } else if (!problem.name().equals(group.prefix()) || (causes.isEmpty() && !comparesSecret(group))) {
                add(INVALID, problem.sentence().strip());
            } else if (causes.stream().allMatch(WrongValue::isSecret)) {
                addNeedsSecret(group.owner(group.prefix()));
            }
        }
    }

    /** Whether a constraint on several properties gets the stand-in of a secret. */
    private boolean comparesSecret(MappingGroup group) {
        return group.roots().stream().flatMap(it -> it.constrained().stream())
                .flatMap(part -> config.listed(part.replaceFirst("[.\\[]?\\*.*", "")).stream()).anyMatch(this::dependsOnSecret);
    }

    private void judgeInjection(InjectionCheck check) {
        PropertyDeclaration point = check.point();
        boolean isReadAtStart = !point.has(DeclarationTrait.UNCHECKED_AT_START);
        if (!isReadAtStart && check.failsForLackOfValue(given.state)) {
            add(WRONG_LATER, point.name() + " has no value, so " + point.declaredBy() + " fails when it reads one");
        }
        for (CodedViolation problem : check.problems(given.state, false)) {
            List<WrongValue> causes = wrongAt(it -> it.declaredBy().equals(point.declaredBy()));
            if (!causes.isEmpty()) {
                causes.stream().filter(_ -> isReadAtStart).forEach(it -> fatal.add(it.name));
            } else if (problem.reason().is(ReasonCode.REQUIRED_TO_START)
                    || (isReadAtStart && config.value(point.name()).hasProblems())) {
                addMissing(point.name(), point.declaredBy());
            } else {
                add(isReadAtStart ? INVALID : WRONG_LATER, problem.sentence());
            }
        }
    }

    private void judgePlatform(PlatformMappingCheck check) {
        String owner = check.mapping().getType().getName();
        List<CodedViolation> problems = check.mapping().getPrefix().equals(OWN_SETTINGS) ? List.of()
                : check.problems(given.state, false);
        if (problems.isEmpty()) {
            return;
        }
        Set<String> rejected = new TreeSet<>(check.rejectedNames());
        if (rejected.isEmpty()) {
            // The messages of some converters don't name the setting.
            wrongValues.stream().map(WrongValue::name).filter(it -> ParsedName.isBelow(check.mapping().getPrefix(), it))
                    .forEach(rejected::add);
        }
        if (rejected.isEmpty()) {
            problems.forEach(it -> add(INVALID, it.sentence()));
        }
        for (String name : rejected) {
            if (config.value(name).getValue() == null) {
                addMissing(name, owner);
            } else if (dependsOnSecret(name)) {
                addNeedsSecret(owner);
            } else {
                addInvalid(name, "can't be used by " + owner + ": it needs a value of the type that the reference of this "
                        + "setting gives");
            }
        }
    }

    private void judgeStep(ExtensionStepCheck check) {
        ExtensionConfigValidator.Step step = check.recorded().step();
        if (check.succeeds() || !failedSteps.add(new FailedStep(step.owner(), step.expected()))) {
            return;
        }
        List<String> stored = check.valuesRead().filter(it -> config.storedInputs(it).contains(it)).sorted().toList();
        List<String> wrong = wrongValues.stream().filter(it -> !it.isSecret).map(WrongValue::name).filter(stored::contains)
                .toList();
        if (!wrong.isEmpty()) {
            wrong.stream().filter(_ -> step.preventsStart()).forEach(fatal::add);
        } else if (stored.stream().anyMatch(this::dependsOnSecret)) {
            add(UNCHECKED, step.owner() + " needs the value of a secret");
        } else {
            add(step.preventsStart() ? INVALID : WRONG_LATER, stored.isEmpty() ? step.owner() + " needs " + step.expected()
                    : PropertyName.shortened(stored, it -> it) + " (stored) can't be used by " + step.owner()
                            + ", which needs " + step.expected());
        }
    }

    private List<WrongValue> wrongAt(Predicate<PropertyDeclaration> places) {
        return wrongValues.stream().filter(it -> values.isKnownToBeInvalid(it.name, it.value, places)).toList();
    }

    /** @param names that have a value. Their expressions may refer to stored names */
    private void checkUse(Set<String> names) {
        Set<String> referredTo = new HashSet<>();
        names.forEach(name -> config.storedInputs(name).stream().filter(it -> !it.equals(name)).forEach(referredTo::add));
        dependents.allInputs().forEach(referredTo::add);
        given.state.names().map(it -> ParsedName.of(it).withoutProfile()).distinct().forEach(name -> {
            if (schema.effect(name) == ChangeEffect.UNUSED && !referredTo.contains(name) && !schema.isReadByName(name)) {
                // Fault Tolerance and REST clients also read the names of MicroProfile, such as Retry/maxRetries.
                boolean mayBeOfExtension = name.contains("/");
                add(mayBeOfExtension ? UNCHECKED : UNREAD, mayBeOfExtension ? "whether an extension reads " + name : name);
            } else if (given.secrets.contains(name) && dependsOnSecret(name)) {
                add(UNCHECKED, name + " is secret");
            }
        });
    }

    private boolean dependsOnSecret(String name) {
        return config.storedInputs(name).stream()
                .anyMatch(it -> given.secrets.contains(it) && STAND_IN.equals(config.value(it).getValue()));
    }

    private void addMissing(String name, String requiredBy) {
        List<String> references = config.missingReferences(name);
        add(MISSING, references.isEmpty() ? name + " is required by " + requiredBy
                : PropertyName.shortened(references, it -> it) + " is required by the expression of " + name);
    }

    /** The check of the value by itself has the better message. */
    private void addInvalid(String name, String problem) {
        if (wrongValues.stream().anyMatch(it -> it.name.equals(name))) {
            fatal.add(name);
        } else {
            add(INVALID, described(name, problem));
        }
    }

    private void addNeedsSecret(String mapping) {
        add(UNCHECKED, mapping + " can't be created without the value of a secret. Only its single values were checked");
    }

    /** Says where to correct the value. */
    private String described(String name, String problem) {
        Set<String> inputs = config.storedInputs(name);
        String origin = inputs.isEmpty() ? "deployed"
                : inputs.contains(name) ? "stored" : "from the stored " + PropertyName.shortened(inputs, it -> it);
        return PropertyName.printable(name) + " (" + origin + ") " + problem;
    }

    private void add(Kind kind, String text) {
        findings.add(new ReleaseFinding(kind, text));
    }
}
