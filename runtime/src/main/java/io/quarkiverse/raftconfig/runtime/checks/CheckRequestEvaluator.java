package io.quarkiverse.raftconfig.runtime.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedReader;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyCheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyUsage;
import io.quarkiverse.raftconfig.fleet.checks.model.ReplacedValue;
import io.quarkiverse.raftconfig.fleet.checks.model.SchemaDescription;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.usage.DeployedValues;
import io.quarkiverse.raftconfig.runtime.usage.ReplacedValueFinder;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.writes.rules.NextStartRule;

/**
 * Runs the checks of one {@link CheckRequest} for the application on this node, with the same code as for its own writes. May
 * block.
 *
 * @param profiles that are active; the first one wins
 * @param hasName whether {@code quarkus.raft-config.application} is set
 * @param showsDeployed the setting {@code console.other-values}
 * @param live the parts in the setting {@code live}
 */
public record CheckRequestEvaluator(CheckRequest checkRequest, LocalValueChecks checks, UsageReporter usageReporter,
        List<String> profiles,
        boolean hasName,
        boolean showsDeployed, List<String> live) {

    private static final String PROTECTED = "is protected, so the application does not read it from the store. A setting of "
            + "Quarkus needs a build with quarkus.raft-config.live or quarkus.raft-config.open. Security settings and the "
            + "names in quarkus.raft-config.names.protected are always protected";
    private static final String NOT_OPENED = "is a setting that the application does not read from the store. Check the name. "
            + "If it is right, add its prefix to quarkus.raft-config.open and build the application again";

    /** By types and constraints. The placeholder of a secret may have a problem too. */
    public List<CodedViolation> problemsOfValues(DecryptedState state) {
        List<CodedViolation> problems = new ArrayList<>();
        for (List<Change> branch : List.of(checkRequest.changes(), checkRequest.otherwise())) {
            List<Change> changes = visible(branch);
            HypotheticalState after = state.after(changes);
            for (Change change : changes) {
                String name = change.name();
                if (change.value() != null && !isOverridden(name, after, state)) {
                    problemsOf(name, change.value(), state).forEach(it -> problems.add(it.at(name)));
                }
                if (change.value() != null && wouldBeRevealed(name)) {
                    problems.add(ReasonCode.MUST_BE_SECRET.of().at(name));
                }
            }
        }
        return problems;
    }

    private List<CodedReason> problemsOf(String name, String value, DecryptedState state) {
        List<CodedReason> problems = checks.problemsWhereDeclared(name, value);
        boolean isStored = state.get(name).filter(it -> it.value().equals(value)).isPresent();
        return problems.isEmpty() && checkRequest.topic() == CheckRequest.Topic.NEW_VALUES && !isStored
                ? checks.likelyMistakes(name, value)
                : problems;
    }

    /** Whether a permanent value of a stronger profile overrides the name. This value is checked when that one is removed. */
    private boolean isOverridden(String name, HypotheticalState after, DecryptedState before) {
        ParsedName parsed = ParsedName.of(name);
        return profiles.stream().takeWhile(profile -> !profile.equals(parsed.profile()))
                .map(profile -> ParsedName.withProfile(profile, parsed.withoutProfile()))
                .anyMatch(stronger -> after.find(stronger) != null && before.planOf(stronger) == null);
    }

    private boolean wouldBeRevealed(String name) {
        return checkRequest.topic().includes(CheckRequest.Topic.NEW_VALUES) && usageReporter.schema().isSecret(name)
                && !checkRequest.secrets().contains(name);
    }

    /** Whether the placeholder of a secret may be the cause. The real value may be fine. */
    boolean isOfPlaceholder(CodedViolation problem) {
        return Stream.concat(checkRequest.changes().stream(), checkRequest.otherwise().stream())
                .filter(it -> it.value() != null && isActive(it.name()) && checkRequest.hasPlaceholder(it.name()))
                .filter(it -> !(CheckRequest.NO_FLAG.equals(it.value()) && usageReporter.schema().isFlag(it.name())))
                .map(Change::name)
                .anyMatch(name -> name.equals(problem.name()) || ParsedName.of(name).withoutProfile().equals(problem.name()));
    }

    /** False if the write needs no check of the next start, and so no linearizable read. */
    boolean mayPreventNextStart() {
        return checkRequest.topic().includes(CheckRequest.Topic.NEXT_START)
                && visible(checkRequest.changes()).stream().anyMatch(checks::mayPreventNextStart);
    }

    /** Whether the check of the next start is incomplete for this write. */
    boolean skipsChecks() {
        return checkRequest.topic().includes(CheckRequest.Topic.NEXT_START)
                && checks.skipsChecksOf(visible(checkRequest.changes()));
    }

    /** @param ofPlaceholders the problems of placeholders. With these, a whole mapping would fail, so they are left out */
    public List<CodedViolation> problemsOfNextStart(DecryptedState state, List<CodedViolation> ofPlaceholders) {
        List<Change> changes = checkRequest.changes().stream()
                .filter(change -> ofPlaceholders.stream().noneMatch(problem -> problem.name().equals(change.name()))).toList();
        NextStartRule rule = new NextStartRule(checks);
        List<CodedViolation> problems = rule.problems(changes, checkRequest.isTemporary(), state);
        return problems.isEmpty() && checkRequest.topic() == CheckRequest.Topic.NEW_VALUES ? rule.lostValues(changes, state)
                : problems;
    }

    /** Of both branches, because another write can change which one runs. */
    CheckInputs inputsOfNextStart() {
        List<Change> all = visible(Stream.concat(checkRequest.changes().stream(), checkRequest.otherwise().stream()).toList());
        return checkRequest.topic().includes(CheckRequest.Topic.NEXT_START)
                && all.stream().anyMatch(checks::mayPreventNextStart)
                        ? checks.inputsOfNextStart(all)
                        : CheckInputs.NONE;
    }

    /** Whether the write approves a proposal of earlier values that had problems when it was made: it may be a rollback. */
    boolean mayBeRollback(DecryptedState state) {
        return checkRequest.proposal() > 0
                && visible(checkRequest.changes()).stream().allMatch(change -> wasStored(change, state))
                && new NextStartRule(checks).isProposedRollback(checkRequest.proposal(), checkRequest.changes(),
                        checkRequest.isTemporary(),
                        state);
    }

    private boolean wasStored(Change change, DecryptedState state) {
        return checkRequest.secrets().contains(change.name()) || state.historyOf(change.name()).stream()
                .map(revision -> revision.changes().getFirst().before())
                .anyMatch(before -> Objects.equals(change.value(), before == null ? null : before.value()));
    }

    RequestedRehearsal rehearsal() {
        return new RequestedRehearsal(checkRequest,
                visible(checkRequest.changes()).stream().filter(it -> RecordKind.isProperty(it.name())).toList(),
                checks.rehearsers());
    }

    SchemaDescription describe(PublishedState state) {
        Predicate<String> isSecret = deployedSecrets(state);
        return usageReporter.describe(checks.values())
                .with(showsDeployed ? new DeployedValues(usageReporter).forOtherNodes(isSecret) : null).withLive(live);
    }

    /** The names whose deployed values are secret. It reads the history once, and only if it is asked. */
    private Predicate<String> deployedSecrets(PublishedState state) {
        AtomicReference<@Nullable SecretClassifier> secrets = new AtomicReference<>();
        return name -> Objects
                .requireNonNull(secrets.updateAndGet(
                        known -> known != null ? known : SecretClassifier.withHistory(usageReporter.names(), state)))
                .isDeployedSecret(profiles, name, null);
    }

    /** How the application would use each name after the write. */
    public SortedMap<String, PropertyCheckResult> resultsAfterWrite(PublishedState state) {
        SortedMap<String, PropertyCheckResult> propertyResults = new TreeMap<>();
        for (List<Change> branch : List.of(checkRequest.otherwise(), checkRequest.changes())) {
            HypotheticalState after = usageReporter.outdatedValueFinder().after(visible(branch));
            Function<String, @Nullable ReplacedValue> replaced = replacedIn(after, state);
            Map<String, String> waiting = usageReporter.outdatedValueFinder().waiting().after(visible(branch));
            branch.stream().map(Change::name).filter(this::isActive).forEach(
                    name -> propertyResults.put(name,
                            propertyResult(name, after, false, List.of(), waiting.get(name)).replacing(replaced.apply(name))));
        }
        return propertyResults;
    }

    /** By name, the deployed value that the application no longer gets in {@code after}. */
    private Function<String, @Nullable ReplacedValue> replacedIn(HypotheticalState after, PublishedState state) {
        ReplacedValueFinder finder = new ReplacedValueFinder(usageReporter,
                usageReporter.outdatedValueFinder().after(List.of()), after,
                showsDeployed ? ReplacedValueFinder.Shown.PACKAGED : ReplacedValueFinder.Shown.NONE);
        Predicate<String> wasSecret = deployedSecrets(state);
        return name -> finder.replacedBy(name,
                () -> checkRequest.secrets().contains(name) || wasSecret.test(ParsedName.of(name).withoutProfile()));
    }

    /** How the application uses each name now, and what a new value would replace. */
    SortedMap<String, PropertyCheckResult> resultsNow(PublishedState state, List<RejectedValues> rejections) {
        SortedMap<String, PropertyCheckResult> propertyResults = new TreeMap<>();
        HypotheticalState stored = usageReporter.outdatedValueFinder().after(List.of());
        Function<String, @Nullable ReplacedValue> replaced = replacedIn(
                usageReporter.outdatedValueFinder().after(visible(checkRequest.changes())), state);
        Map<String, String> waiting = usageReporter.outdatedValueFinder().waiting().now();
        checkRequest.names().filter(this::isActive).forEach(
                name -> propertyResults.put(name,
                        propertyResult(name, stored, isSeen(name, state), rejections, waiting.get(name))
                                .replacing(replaced.apply(name))));
        return propertyResults;
    }

    /**
     * Whether the application sees the stored value of {@code name}. With {@code startup.values}, it does if that is old
     * enough.
     */
    private boolean isSeen(String name, PublishedState state) {
        long revision = usageReporter.getsChanges() ? checkRequest.revision()
                : state.visible().get(name).map(Property::revision).orElse(checkRequest.revision());
        return usageReporter.overrideResolver().reaches(revision);
    }

    /**
     * @param isSeen whether {@code stored} has the value that is stored now; false for a write
     * @param waitsIn the place in which the name waits for a held one; null if it does not wait
     */
    private PropertyCheckResult propertyResult(String name, HypotheticalState stored, boolean isSeen,
            List<RejectedValues> rejections,
            @Nullable String waitsIn) {
        if (usageReporter.names().isProtected(name)) {
            CodedReason specific = checks.whyProtected(name);
            String general = usageReporter.names().needsOpening(name) && !usageReporter.schema().isOpened(name) ? NOT_OPENED
                    : PROTECTED;
            String why = specific == null ? general : specific.message();
            return new PropertyCheckResult(PropertyUsage.UNUSED, false, hasName ? why : null, why, false, List.of());
        }
        Property property = stored.find(name);
        OverrideResolver.Winner winner = property == null ? null
                : usageReporter.overrideResolver().winnerIn(stored, property, ParsedName.of(name).withoutProfile());
        PropertyUsage usage = usageOf(name, stored, isSeen, winner).waitingIn(waitsIn);
        if (property != null && checkRequest.topic() == CheckRequest.Topic.NEW_VALUES && usageReporter.schema().isFlag(name)
                && checkRequest.changes().size() <= FeatureFlags.SUGGESTED_CHANGES_MAX) {
            usage = usage.suggesting(usageReporter.similarFlag(name, stored));
        }
        boolean isRead = isSeen && winner != null && winner.is(name)
                && !usageReporter.overrideResolver().isTried(name);
        List<FailedReader> rejectedBy = !isRead ? List.of()
                : rejections.stream().flatMap(it -> Stream.ofNullable(it.among(List.of(name))))
                        .map(it -> new FailedReader(it.place(), it.reason())).toList();
        String whyUnknown = hasName
                ? checks.values().problemsOfName(name).stream().map(CodedReason::message).findFirst().orElse(null)
                : null;
        return new PropertyCheckResult(usage, waitsIn != null || checks.needsRestart(name), whyUnknown, checks.whyUnused(name),
                isRead && rejectedBy.isEmpty() && (usage.isUsed() || usage.ignoredBy().isEmpty()), rejectedBy);
    }

    private PropertyUsage usageOf(String name, HypotheticalState stored, boolean isSeen,
            OverrideResolver.@Nullable Winner winner) {
        if (checkRequest.topic() != CheckRequest.Topic.USAGE) {
            return usageReporter.ofWrite(name, () -> stored, winner);
        }
        PropertyUsage usage = usageReporter.of(name, () -> stored, winner);
        return isSeen || usageReporter.getsChanges() ? usage : usage.hiddenByStartupValues(name);
    }

    private List<Change> visible(List<Change> changes) {
        return changes.stream().filter(it -> isActive(it.name()) && !usageReporter.names().isProtected(it.name())).toList();
    }

    /** Whether the name applies under the active profiles. False for the internal name of a plan. */
    private boolean isActive(String name) {
        return !usageReporter.usageAnalyzer().isOfInactiveProfile(name);
    }
}
