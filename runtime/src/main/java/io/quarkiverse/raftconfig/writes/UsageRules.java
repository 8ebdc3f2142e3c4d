package io.quarkiverse.raftconfig.writes;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.Refused.Violation;
import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.cluster.ask.model.Finding;
import io.quarkiverse.raftconfig.cluster.ask.model.Verdicts;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.InternalNames;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;

/** The rules that depend on how applications use a name: the one on this node, and the others by their verdicts. May block. */
record UsageRules(WriteValidator validator, Write write, WriteContext context, Verdicts verdicts) {
    /** {@link WriteRule#KNOWN_NAMES}. */
    void checkKnown() {
        // A follower checks its own names itself, and a new build may write them before it is announced.
        boolean isExempt = write.origin() == Write.Origin.FOLLOWER
                && (!verdicts.areComplete() || UndoWrite.isUndoOrRollback(write, context));
        if (!isExempt && !write.is(Write.Option.ACCEPTS_UNKNOWN)) {
            refuse(write.kind() instanceof ImportWrite ? withoutSameValues() : write.changes(), name -> {
                String unknown = verdicts.byBuild() == null ? null : whyUnknown(name);
                return unknown == null ? whyUnconfirmed(name) : unknown;
            });
        }
    }

    /** A setting that is stored already can be changed while its application is down, perhaps because of that value. */
    private @Nullable String whyUnconfirmed(String name) {
        boolean isConfirmed = !validator.needsConfirmation(name) || write.origin() == Write.Origin.FOLLOWER
                || context.visible().find(name) != null
                || verdicts.findings(name).values().stream().anyMatch(it -> it.whyUnknown() == null && it.usage().isUsed());
        return isConfirmed ? null
                : "is protected: no running instance has confirmed that quarkus.raft-config.open includes it. "
                        + "Write it while the application runs, or add unknown=accept";
    }

    /** Null unless all builds agree: during a rolling update, only the new one knows a new name. */
    private @Nullable String whyUnknown(String name) {
        List<Build> builds = verdicts.withProfileOf(name);
        if (builds.isEmpty() || !validator.values().isOfAnotherApplication(name)) {
            return null;
        }
        SortedMap<Build, Finding> findings = verdicts.findings(name);
        List<String> reasons = builds.stream().flatMap(build -> Stream.ofNullable(findings.get(build)))
                .flatMap(finding -> Stream.ofNullable(finding.whyUnknown())).toList();
        return reasons.size() < builds.size() ? null
                : rejectedBy(builds.get(0), reasons.get(0)) + (reasons.get(0).endsWith("?") ? "" : ".")
                        + " To store it for a later release, "
                        + (write.origin() == Write.Origin.FOLLOWER ? "send it to a member with" : "add") + " unknown=accept";
    }

    /** {@link WriteRule#USED_NAMES}. */
    void checkUsed() {
        if (write.importLimits().rejectsUnused()) {
            refuse(withoutSameValues(), this::whyUnused);
        }
    }

    private @Nullable String whyUnused(String name) {
        SortedMap<Build, Finding> findings = verdicts.findings(name);
        if (findings.values().stream().anyMatch(finding -> finding.whyUnused() == null)) {
            return null;
        } else if (validator.values().isOfAnotherApplication(name)) {
            return findings.isEmpty() || !findings.keySet().containsAll(verdicts.withProfileOf(name))
                    ? "can't be checked: the application " + ParsedName.of(name).profile()
                            + " does not run, or has not said which "
                            + "names it uses. Import through a member while it runs, or without unused=reject"
                    : rejectedBy(findings.firstKey(), Objects.requireNonNull(findings.values().iterator().next().whyUnused()));
        }
        String here = validator.values().whyUnused(name);
        if (here == null) {
            return null;
        }
        List<String> silent = Stream.concat(verdicts.unchecked().stream(), verdicts.partlyChecked().stream()).toList();
        String reason = findings.entrySet().stream().filter(it -> it.getValue().usage().didYouMean() != null).findFirst()
                .map(it -> rejectedBy(it.getKey(), String.valueOf(it.getValue().whyUnused()))).orElse(here);
        return silent.isEmpty() ? reason
                : reason + " (" + PropertyName.shortened(silent, application -> application) + " could not check it)";
    }

    private static String rejectedBy(Build build, String reason) {
        return "is rejected by the application " + PropertyName.printable(build.application()) + ": it " + reason;
    }

    private static void refuse(Stream<Change> changes, Function<String, @Nullable String> problem) {
        WriteErrors.refuse(changes.filter(it -> it.value() != null).map(Change::name).map(InternalNames::propertyOf)
                .flatMap(name -> Stream.ofNullable(problem.apply(name))
                        .map(why -> new Violation(PropertyName.printable(name), why)))
                .limit(WriteValidator.IMPORT_VIOLATIONS_MAX).toList());
    }

    /** An import from an {@link ImportSource} writes some values again, only to mark them. */
    private Stream<Change> withoutSameValues() {
        return write.transaction().changes().stream()
                .filter(it -> validator.names().isSecret(it.name(), Objects.requireNonNullElse(it.value(), ""))
                        || context.visible().get(it.name()).filter(stored -> stored.value().equals(it.value())).isEmpty());
    }

    boolean rejectsUnchecked() {
        return write.requires(WriteRule.CHECKED) && !write.is(Write.Option.ACCEPTS_UNCHECKED)
                && (write.is(Write.Option.REJECTS_UNCHECKED) || validator.limits().rejectsUnchecked());
    }

    /** {@link WriteRule#CHECKED}. */
    void requireChecks() {
        if (!rejectsUnchecked()) {
            return;
        }
        Predicate<String> secrets = context.secretsIn(write);
        Predicate<Change> isSecret = it -> secrets.test(it.name());
        // An application gets placeholders for secrets, so it may have to leave out some checks.
        boolean hasSecrets = write.concerned().anyMatch(isSecret);
        SortedSet<String> missing = write.concerned().filter(isSecret.negate()).map(Change::name)
                .flatMap(name -> (hasSecrets ? verdicts.silentAbout(name) : verdicts.incompleteFor(name)).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        if (missing.isEmpty()) {
            return;
        }
        String message = "Nothing was written, because these applications have not checked the values: "
                + PropertyName.shortened(missing, application -> application)
                + ". They are down, starting or too slow. Try again, or ";
        throw write.origin() == Write.Origin.HTTP
                ? RejectedWrite.unchecked(missing, message + "add unchecked=accept to store the values anyway")
                : new NoLeader(message + "send the write to the HTTP API of a member, with unchecked=accept");
    }

    /** {@link WriteRule#TRIABLE}. */
    void checkTriable() {
        if (write.trial() == null || write.is(Write.Option.PROPOSED)) {
            return;
        }
        List<Change> changes = write.transaction().changes();
        if (changes.stream().allMatch(it -> needsRestart(it.name()))) {
            WriteErrors.refuse(changes.stream().map(it -> new Violation(PropertyName.printable(it.name()),
                    "takes effect after a restart, so it can't be tried first. Write it without a trial")).toList());
        }
        if (!write.transaction().compares().isEmpty()) {
            throw WriteErrors.refused("trial", "is not possible for a transaction with comparisons");
        }
    }

    /** The changes that instances try. The others are written with them. */
    List<Change> tried() {
        boolean mayBeOfFile = write.kind() instanceof ImportWrite || write.kind() instanceof ApprovalWrite;
        // An import may have plans. There is nothing to try in them.
        return (mayBeOfFile ? withoutSameValues() : write.transaction().changes().stream())
                .filter(it -> !InternalNames.contain(it.name()) && !needsRestart(it.name())).toList();
    }

    /** Whether no application could try the value. A verdict can't lift a trial that the settings require. */
    private boolean needsRestart(String name) {
        ApplicationChecks localChecks = validator.values();
        List<Finding> users = verdicts.findings(name).values().stream().filter(it -> it.usage().isUsed()).toList();
        if (!users.stream().allMatch(Finding::needsRestart)) {
            return false;
        }
        return localChecks.needsRestart(name) || (!users.isEmpty() && verdicts.areComplete() && !validator.needsTrial(name)
                && (localChecks.isOfAnotherApplication(name) || localChecks.whyUnused(name) != null));
    }
}
