package io.quarkiverse.raftconfig.rest.applications;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.api.applications.FailedStartsView;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts.Suspect;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;

/**
 * Shows one caller the failed starts of an application, the properties that may have caused them, and the steps that may help.
 *
 * @param running the instances of all applications
 */
record FailedStartViews(ClientVisibleState state, Map<ApplicationBuild, BuildInstances> running, NameRules names,
        Rights rights) {

    private static final int CHANGES_MAX = 100;
    /** How many properties get a rollback of their own. */
    private static final int SINGLE_ROLLBACKS_MAX = 5;

    /** What points to a property as the cause. The strongest is the first. */
    private enum Evidence {
        /** The start has found no value for it. */
        MISSING,
        /** A running instance can't use its value. */
        REJECTED,
        /** It was removed, and the instance has not reported whether it needs a value. */
        REMOVED,
        /** The running instances still have its old value. */
        RESTART,
        NONE
    }

    FailedStartsView view(FailedStarts failed) {
        InstanceStart latest = failed.latest();
        ApplicationBuild build = latest.build();
        List<FailedStartsView.Start> starts = failed.failures().stream()
                .map(start -> new FailedStartsView.Start(start.node(), start.build().id(), start.revision(),
                        Instant.ofEpochMilli(start.beganAtMillis()).toString(),
                        start.outcome().name().toLowerCase(Locale.ROOT)))
                .toList();
        List<FailedStartsView.Invalid> invalid = failed.invalid(state).stream().filter(it -> rights.mayRead(it.name()))
                .map(it -> new FailedStartsView.Invalid(it.name(), SecretClassifier.isStoredSecret(it, names))).toList();
        List<String> runningBuilds = running.keySet().stream().filter(it -> it.application().equals(build.application()))
                .map(ApplicationBuild::id).toList();
        InstanceStart good = failed.lastGood();
        return new FailedStartsView(build.application(), build.profiles(), starts, hasChangedSince(latest, state),
                List.copyOf(failed.missing()), invalid, runningBuilds, good == null ? null : goodStart(failed, good));
    }

    /** Names that are protected on this node count too, because the application may have opened them. */
    private static boolean hasChangedSince(InstanceStart start, ClientVisibleState state) {
        return !stateFor(start.build(), state)
                .differingFrom(start.revision(), name -> start.build().mayRead(ParsedName.of(name).profile())).isEmpty();
    }

    /** A build whose profiles are unknown may read all names. */
    private static ClientVisibleState stateFor(ApplicationBuild build, ClientVisibleState state) {
        return build.profiles().isEmpty() ? state : state.narrowedTo(PropertyOwners.readWith(build.profiles().stream()));
    }

    private FailedStartsView.GoodStart goodStart(FailedStarts failed, InstanceStart good) {
        long goodRevision = good.revision();
        ClientVisibleState history = stateFor(failed.latest().build(), state);
        String own = ParsedName.withProfile(failed.latest().build().application(), "");
        List<Suspect> all = failed.suspects(history);
        Set<String> invalid = failed.invalid(state).stream().map(Property::name).collect(Collectors.toSet());
        // With equal evidence, the step that can do less harm is the first.
        List<Suspect> shown = all.stream().filter(it -> rights.mayRead(it.name()))
                .sorted(Comparator.<Suspect, Boolean> comparing(it -> !invalid.contains(it.name()))
                        .thenComparing(it -> evidence(it, failed))
                        .thenComparing(it -> !it.name().startsWith(own)).thenComparing(this::isSecret))
                .limit(CHANGES_MAX).toList();
        boolean isInHistory = goodRevision <= state.revision() && history.reaches(goodRevision);
        List<String> prefixes = !isInHistory ? List.of()
                : rollbackPrefixes(shown, failed, invalid, own, history.differingFrom(goodRevision, name -> true).keySet())
                        .stream()
                        .filter(prefix -> rights.coverAll(Right.WRITE, prefix)).toList();
        return new FailedStartsView.GoodStart(goodRevision, good.build().id(),
                shown.stream().map(it -> change(it, evidence(it, failed))).toList(), isInHistory && shown.size() == all.size(),
                prefixes);
    }

    private static FailedStartsView.Change change(Suspect suspect, Evidence evidence) {
        return new FailedStartsView.Change(suspect.name(), suspect.lastChange().revision(), suspect.lastChange().by(),
                suspect.lastChange().at().toString(), evidence == Evidence.NONE ? "" : evidence.name().toLowerCase(Locale.ROOT),
                suspect.isUseUnknown());
    }

    private Evidence evidence(Suspect suspect, FailedStarts failed) {
        String plain = ParsedName.of(suspect.name()).withoutProfile();
        ApplicationBuild build = failed.latest().build();
        List<BuildInstances> instances = running.entrySet().stream()
                .filter(it -> it.getKey().application().equals(build.application())
                        && it.getKey().profiles().equals(build.profiles()))
                .map(Map.Entry::getValue).toList();
        if (failed.missing().contains(plain)) {
            return Evidence.MISSING;
        } else if (instances.stream().flatMap(it -> it.rejectedNames().values().stream()).anyMatch(it -> it.contains(plain))) {
            return Evidence.REJECTED;
        } else if (suspect.isUseUnknown() && state.find(suspect.name()) == null) {
            return Evidence.REMOVED;
        }
        return instances.stream().anyMatch(it -> it.outdated().byName().containsKey(plain)) ? Evidence.RESTART : Evidence.NONE;
    }

    /**
     * Single properties first. All own properties are the last step, and only if the single steps leave out one of them. If a
     * value is missing, no change matters yet that is not known to be invalid.
     *
     * @param differing all names that a rollback could change
     */
    private List<String> rollbackPrefixes(List<Suspect> suspects, FailedStarts failed, Set<String> invalid, String own,
            Set<String> differing) {
        boolean lacksValue = !failed.missing().isEmpty();
        List<String> prefixes = new ArrayList<>(suspects.stream()
                .filter(it -> !lacksValue || invalid.contains(it.name()) || evidence(it, failed) == Evidence.MISSING)
                .filter(it -> mayGoBackAlone(it, it.name().startsWith(own), failed, suspects)).map(Suspect::name)
                // A rollback takes a prefix, so db.url would also take db.url-password.
                .filter(name -> differing.stream().noneMatch(it -> it.startsWith(name) && !it.equals(name)))
                .limit(SINGLE_ROLLBACKS_MAX).toList());
        if (!lacksValue && suspects.stream().map(Suspect::name).anyMatch(it -> it.startsWith(own) && !prefixes.contains(it))) {
            prefixes.add(own);
        }
        return prefixes;
    }

    /**
     * A shared property also changes other applications, and a shared secret may have been withdrawn. A property that was
     * written together with a secret may be the other half of a login, unless the evidence points to this property alone.
     */
    private boolean mayGoBackAlone(Suspect suspect, boolean isOwn, FailedStarts failed, List<Suspect> all) {
        List<PropertyChange> together = suspect.lastChange().changes();
        boolean hasSecret = together.stream().anyMatch(this::isSecret);
        if (!isOwn) {
            return !suspect.isUseUnknown() && !hasSecret;
        }
        return together.size() == 1 || !hasSecret || evidence(suspect, failed) == Evidence.MISSING
                || all.stream().filter(it -> it.lastChange().revision() == suspect.lastChange().revision())
                        .filter(it -> evidence(it, failed) != Evidence.NONE).toList().equals(List.of(suspect));
    }

    private boolean isSecret(Suspect suspect) {
        return suspect.lastChange().changes().stream().anyMatch(it -> it.name().equals(suspect.name()) && isSecret(it));
    }

    private boolean isSecret(PropertyChange change) {
        return SecretClassifier.isStoredSecret(change.before(), names)
                || SecretClassifier.isStoredSecret(change.after(), names);
    }
}
