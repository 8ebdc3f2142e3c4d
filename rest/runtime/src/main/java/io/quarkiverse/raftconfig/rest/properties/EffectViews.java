package io.quarkiverse.raftconfig.rest.properties;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.api.properties.EffectView;
import io.quarkiverse.raftconfig.api.properties.NotesView;
import io.quarkiverse.raftconfig.api.properties.UsageView;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.checks.model.OverriddenNames;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyCheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyUsage;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.usage.ReplacedValueFinder;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.writes.rules.ApplicationChecks;

/**
 * Shows which applications use a property, and when.
 *
 * @param build of the application on this node
 * @param buildConstraints of all running builds
 */
public record EffectViews(UsageReporter usageReporter, ApplicationChecks values, ApplicationBuild build,
        Supplier<SortedMap<ApplicationBuild, BuildConstraints>> buildConstraints, ReplacedValueViews replacedValues) {

    private static final String HOW_TO_REPLACE = "The application merges the elements of the store with those that it was deployed "
            + "with. To replace a whole list, store it as one value with commas. Otherwise remove these elements from its file";
    /** Stands for the new value of a secret. Otherwise a dry run would show whether a guessed value is correct. */
    private static final String UNKNOWN = "\0unknown";
    /** The usage that says most about a change comes first. */
    private static final Comparator<PropertyUsage> SOONEST = Comparator.comparing((PropertyUsage usage) -> !usage.isUsed())
            .thenComparing(usage -> usage.shadowedBy() != null).thenComparing(PropertyUsage::effect)
            .thenComparing(usage -> usage.didYouMean() == null && usage.ignoredBy().isEmpty());

    public static UsageView usage(PropertyUsage usage, boolean isOfInactiveProfile) {
        PropertyUsage.Shadow shadow = usage.shadowedBy();
        return new UsageView(usage.effect().toString(), isOfInactiveProfile, usage.ignoredBy(), usage.didYouMean(),
                usage.keptBy(),
                usage.remaining().isEmpty() ? null : new UsageView.Remaining(HOW_TO_REPLACE, usage.remaining()),
                shadow == null ? null : new UsageView.Shadow(shadow.source(), shadow.ordinal(), shadow.name(), null, null));
    }

    static boolean needsAdmin(String name, NameRules rules) {
        return rules.haveApprovals() && rules.isForAdministrators(name);
    }

    /** Applications suggest a similar flag for each write of one. {@link OfWrite#similarFlag} decides whether one is shown. */
    static EffectView withoutSimilarFlags(EffectView view) {
        return view.with(withoutSimilarFlag(view.usage()), view.usedBy() == null ? null
                : view.usedBy().stream()
                        .map(it -> new EffectView.User(it.application(), it.build(), withoutSimilarFlag(it.usage()))).toList());
    }

    private static UsageView withoutSimilarFlag(UsageView usage) {
        return usage.didYouMean() != null && FeatureFlags.isName(usage.didYouMean()) && isLive(usage) ? usage.suggesting(null)
                : usage;
    }

    static boolean isLive(UsageView usage) {
        return usage.effect().equals(ChangeEffect.LIVE.toString());
    }

    /**
     * @param written the properties of one write or dry run, by name; null for a removal
     * @param existed the names among them that were stored before
     */
    OfWrite of(Map<String, @Nullable Property> written, Set<String> existed, CombinedCheckResults checkResults) {
        return new OfWrite(written, existed, checkResults);
    }

    /** The effects of the changes of one write. They are the same for its dry run. Not thread-safe. */
    final class OfWrite {
        private final Map<String, @Nullable Property> written;
        private final Set<String> existed;
        private final CombinedCheckResults checkResults;
        private final List<Map.Entry<ApplicationBuild, BuildConstraints>> overriding = buildConstraints.get().entrySet()
                .stream()
                .filter(it -> !it.getValue().overrides().isEmpty()).toList();
        private @Nullable HypotheticalState after;
        private @Nullable Map<String, String> waiting;
        private @Nullable ReplacedValueFinder replacedHere;

        private OfWrite(Map<String, @Nullable Property> written, Set<String> existed, CombinedCheckResults checkResults) {
            this.written = written;
            this.existed = existed;
            this.checkResults = checkResults;
        }

        /**
         * The usage by the application on this node. If that does not use the name, the soonest usage by another.
         *
         * @param winner as in {@code UsageReporter.ofWrite}. Not called for a name of another application
         */
        EffectView effectOf(String name, boolean needsTrial, Supplier<OverrideResolver.@Nullable Winner> winner) {
            SortedMap<ApplicationBuild, PropertyUsage> all = new TreeMap<>();
            checkResults.propertyResults(name)
                    .forEach((other, propertyResult) -> all.put(other, onAllInstances(other, name, propertyResult.usage())));
            PropertyUsage here = values.isOfAnotherApplication(name) ? PropertyUsage.UNUSED
                    : onAllInstances(build, name,
                            usageReporter.ofWrite(name, this::after, winner.get()).waitingIn(waiting().get(name)));
            PropertyUsage elsewhere = all.values().stream().min(SOONEST).orElse(here);
            UsageView shown;
            if (usageReporter.usageAnalyzer().isOfInactiveProfile(name)) {
                shown = usage(elsewhere, all.isEmpty() && checkResults.withProfileOf(name).isEmpty());
            } else {
                boolean isOnlyElsewhere = !here.isUsed()
                        && (elsewhere.isUsed() || (here.equals(PropertyUsage.UNUSED) && elsewhere.shadowedBy() == null));
                shown = usage(isOnlyElsewhere ? elsewhere : here, false);
                all.put(build, here);
            }
            if (shown.effect().equals(ChangeEffect.UNUSED.toString())
                    && (all.values().stream().anyMatch(it -> it.effect() == ChangeEffect.UNKNOWN)
                            || !checkResults.silentAbout(name).isEmpty())) {
                shown = shown.withEffect(ChangeEffect.UNKNOWN.toString());
            }
            NameRules names = usageReporter.names();
            return new EffectView(shown, checkResults.byBuild() == null ? null : users(all), overridingInstances(name),
                    names.needsApproval(name), needsAdmin(name, names), needsTrial);
        }

        /** Only one instance of each build was asked, and the others may have another environment or {@code startup.values}. */
        private List<EffectView.Instance> overridingInstances(String name) {
            return overriding.stream().filter(it -> it.getKey().mayReadOneOf(List.of(name)))
                    .flatMap(it -> nodesThatMiss(name, it.getValue())
                            .map(node -> new EffectView.Instance(it.getKey().application(), node)))
                    .toList();
        }

        private Stream<String> nodesThatMiss(String name, BuildConstraints announced) {
            OverriddenNames overrides = announced.overrides();
            List<String> withOtherValue = written.get(name) == null ? List.of() : overrides.nodesThatOverride(name);
            List<String> withoutChanges = announced.used().mayInclude(name) ? overrides.nodesWithoutChanges() : List.of();
            return Stream.concat(withOtherValue.stream(), withoutChanges.stream()).distinct();
        }

        /** The deployed values that {@code property} replaces. */
        List<NotesView.Replaced> replacedBy(Property property, Rights rights) {
            if (replacedHere == null) {
                // The write may have been made already. The values that it has overwritten don't matter.
                HypotheticalState before = usageReporter.outdatedValueFinder().after(written.keySet().stream()
                        .map(name -> new Change(name, existed.contains(name) ? UNKNOWN : null, Expectation.none())).toList());
                replacedHere = replacedValues.finder(before, after(), rights);
            }
            return replacedValues.of(property, replacedHere, checkResults, rights);
        }

        private PropertyUsage onAllInstances(ApplicationBuild of, String name, PropertyUsage ofOne) {
            BuildConstraints announced = buildConstraints.get().get(of);
            return announced == null ? ofOne : ofOne.heldBy(announced.placesThatHold(name));
        }

        /**
         * Null unless the write creates the flag, and the caller may read the similar one. The stored flags decide if no
         * running application knows the name.
         */
        @Nullable
        String similarFlag(String name, boolean isNew, Rights rights) {
            String similar = null;
            if (isNew && written.size() <= FeatureFlags.SUGGESTED_CHANGES_MAX) {
                List<PropertyUsage> users = checkResults.propertyResults(name).values().stream().map(PropertyCheckResult::usage)
                        .filter(PropertyUsage::isUsed)
                        .toList();
                if (usageReporter.schema().isFlag(name) && !usageReporter.usageAnalyzer().isOfInactiveProfile(name)) {
                    similar = usageReporter.similarFlag(name, after());
                } else {
                    similar = users.isEmpty() ? similarStoredFlag(name) : users.getFirst().didYouMean();
                }
            }
            return similar != null && rights.mayRead(similar) ? similar : null;
        }

        private @Nullable String similarStoredFlag(String name) {
            String profile = FeatureFlags.profileOf(name);
            return FeatureFlags.nearest(name, after().names().filter(it -> FeatureFlags.isName(it) && !it.equals(name))
                    .filter(it -> it.startsWith(FeatureFlags.PREFIX) || it.startsWith(profile + FeatureFlags.PREFIX)));
        }

        /** What the application on this node would get for {@code property} after the write. */
        OverrideResolver.Winner winner(Property property) {
            return usageReporter.overrideResolver().winnerIn(after(), property,
                    ParsedName.of(property.name()).withoutProfile());
        }

        List<ApplicationBuild> buildsWithProfileOf(String name) {
            return checkResults.withProfileOf(name);
        }

        /** Most writes never need it. */
        HypotheticalState after() {
            if (after == null) {
                after = usageReporter.outdatedValueFinder().after(changes());
            }
            return after;
        }

        private Map<String, String> waiting() {
            if (waiting == null) {
                waiting = usageReporter.outdatedValueFinder().waiting().after(changes());
            }
            return waiting;
        }

        private List<Change> changes() {
            List<Change> changes = new ArrayList<>();
            written.forEach((name, property) -> changes.add(new Change(name,
                    property == null ? null
                            : SecretClassifier.isStoredSecret(property, usageReporter.names()) ? UNKNOWN
                                    : property.value(),
                    Expectation.none())));
            return changes;
        }
    }

    /** One entry for each application, or for each of its builds if they differ. */
    private static List<EffectView.User> users(SortedMap<ApplicationBuild, PropertyUsage> all) {
        List<EffectView.User> users = new ArrayList<>();
        Map<String, Set<PropertyUsage>> byApplication = new HashMap<>();
        all.forEach((build, usage) -> byApplication.computeIfAbsent(build.application(), it -> new HashSet<>()).add(usage));
        Set<String> listed = new HashSet<>();
        all.forEach((build, usage) -> {
            boolean buildsDiffer = byApplication.getOrDefault(build.application(), Set.of()).size() > 1;
            if (usage.isUsed() && (buildsDiffer || listed.add(build.application()))) {
                users.add(new EffectView.User(build.application(), buildsDiffer ? build.id() : null, usage(usage, false)));
            }
        });
        return users;
    }
}
