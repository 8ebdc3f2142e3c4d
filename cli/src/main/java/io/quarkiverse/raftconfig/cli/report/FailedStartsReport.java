package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.FailedStartsView;
import io.quarkiverse.raftconfig.api.cluster.StatusView;

/** Shows the failed starts of one application, what has changed since its last good start, and how to roll that back. */
public final class FailedStartsReport {
    private static final int CHANGES_MAX = 10;

    private FailedStartsReport() {
    }

    /**
     * @param ofMembers the application on the member that has answered
     * @param store the value of {@code --store}; null if it was not given
     */
    static List<String> of(FailedStartsView failed, StatusView.Application ofMembers, @Nullable String store) {
        List<FailedStartsView.Start> starts = failed.starts();
        String application = failed.application();
        FailedStartsView.GoodStart good = failed.lastGood();
        List<String> details = new ArrayList<>();
        details.add("The last one: " + latest(failed));
        if (failed.changedSinceFailure()) {
            details.add("Its stored values have changed since then. To test them, start one new instance.");
        }
        failed.missing().stream().limit(CHANGES_MAX).forEach(
                name -> details
                        .add("It had no value for " + name + ". To set one: " + set(failed, ofMembers, name, " VALUE", store)));
        if (!failed.missing().isEmpty()) {
            details.add("For a secret, write --secret in place of VALUE.");
        }
        failed.invalid().stream().limit(CHANGES_MAX).forEach(it -> details.add(invalid(it) + " To correct it: "
                + set(failed, ofMembers, it.name(), it.secret() ? " --stdin" : " VALUE", store)));
        if (good == null) {
            details.add((isOfNewBuild(failed) ? "" : "No good start is known. ")
                    + "Look for the cause in the log of that instance, and in the history.");
        } else {
            details.addAll(changes(good));
            details.addAll(rollbacks(failed, good, store));
        }
        String summary = "! " + (starts.size() == 1 ? "1 start of " + application + " has"
                : starts.size() + " starts of " + application + " have") + " failed"
                + (good == null ? "" : " since revision " + good.revision()) + ". Don't restart its other instances.";
        return Stream.concat(Stream.of(summary), details.stream().map(it -> "  " + it)).toList();
    }

    /** As {@link #of}, for the field {@code failedStart} of a restart. Empty if that is missing. */
    public static List<String> withRemedies(@Nullable FailedStartsView failed, StatusView.Application ofMembers,
            @Nullable String store) {
        return failed == null || failed.starts().isEmpty() ? List.of() : of(failed, ofMembers, store);
    }

    /** Only the instance, its outcome and the suspected properties, for a caller who knows the remedy. */
    public static List<String> cause(@Nullable FailedStartsView failed) {
        if (failed == null) {
            return List.of();
        }
        FailedStartsView.GoodStart good = failed.lastGood();
        List<String> lines = new ArrayList<>();
        failed.starts().stream().limit(1).forEach(it -> lines.add(latest(failed)));
        failed.invalid().stream().limit(CHANGES_MAX).forEach(it -> lines.add(invalid(it)));
        failed.missing().stream().limit(CHANGES_MAX).forEach(it -> lines.add("It had no value for " + it + "."));
        lines.addAll(good == null ? List.of() : changes(good));
        return lines.stream().map(it -> "  " + it).toList();
    }

    private static String latest(FailedStartsView failed) {
        FailedStartsView.Start start = failed.starts().getFirst();
        FailedStartsView.GoodStart good = failed.lastGood();
        String outcome = switch (start.outcome()) {
            case "exited" -> "ended by itself soon after its start";
            case "lost" -> "was killed during its start or soon after it";
            default -> "did not start";
        };
        String sentence = start.node() + " " + outcome + ", with revision " + start.revision() + ".";
        if (isOfNewBuild(failed)) {
            return sentence + " No good start of its build " + build(failed) + " is known, so the build may be the cause.";
        }
        boolean isOtherBuild = good != null && !good.build().equals(build(failed));
        return sentence + (isOtherBuild ? " Its build " + build(failed) + " is not the one that last started well." : "");
    }

    private static String build(FailedStartsView failed) {
        return failed.starts().getFirst().build();
    }

    private static boolean isOfNewBuild(FailedStartsView failed) {
        return !failed.runningBuilds().contains(build(failed))
                && (failed.lastGood() == null || !failed.lastGood().build().equals(build(failed)));
    }

    private static String invalid(FailedStartsView.Invalid property) {
        return "It can't use the stored value of " + property.name() + ".";
    }

    /**
     * An application with own properties gets one, because a shared value would also change the others. One that embeds the
     * store needs no option, and its running build may not have a name yet.
     */
    private static String set(FailedStartsView failed, StatusView.Application ofMembers, String name, String value,
            @Nullable String store) {
        String application = failed.application();
        boolean embedsStore = ofMembers.embedsStore() && ofMembers.name().equals(application);
        boolean hasOwn = !embedsStore && (failed.profiles().isEmpty() || failed.profiles().contains(application));
        // The name may be one that only the failing build knows.
        boolean runsOtherBuild = failed.runningBuilds().stream().anyMatch(it -> !it.equals(build(failed)));
        return "raft-config set " + Shell.quoted(hasOwn ? OwnNames.withoutProfile(name) : name) + value
                + Shell.option("--app", hasOwn ? application : null) + (runsOtherBuild ? " --accept unknown" : "")
                + ifNoneRuns(failed) + Shell.option("--store", store);
    }

    private static String ifNoneRuns(FailedStartsView failed) {
        return failed.runningBuilds().isEmpty() ? " --accept unchecked" : "";
    }

    private static List<String> changes(FailedStartsView.GoodStart good) {
        List<FailedStartsView.Change> changes = good.changes();
        String revision = "revision " + good.revision();
        if (changes.isEmpty() && good.complete()) {
            return List.of("No stored value that it reads differs from " + revision + ".");
        }
        List<String> lines = new ArrayList<>();
        changes.stream().limit(CHANGES_MAX).forEach(it -> lines.add("Changed: " + it.name() + " (revision "
                + it.revision() + (it.by().isEmpty() ? "" : " by " + it.by()) + notes(it) + ")"));
        if (changes.size() > CHANGES_MAX || !good.complete()) {
            lines.add("Not all changes since " + revision + " can be shown here. See the history.");
        }
        return List.copyOf(lines);
    }

    private static String notes(FailedStartsView.Change change) {
        return switch (change.evidence()) {
            case "missing" -> ", has no value";
            case "removed" -> ", removed";
            case "rejected" -> ", rejected by a running instance";
            case "restart" -> ", waits for a restart";
            default -> "";
        } + (change.useUnknown() ? ", not known whether it is used" : "");
    }

    /** The store lists the smallest step first. */
    private static List<String> rollbacks(FailedStartsView failed, FailedStartsView.GoodStart good, @Nullable String store) {
        String application = failed.application();
        List<String> lines = new ArrayList<>();
        for (String prefix : good.rollbackPrefixes().stream().limit(CHANGES_MAX).toList()) {
            String step = lines.isEmpty() ? "To roll back" : "If that does not help, roll back";
            boolean isGuess = !good.build().equals(build(failed))
                    && !hasEvidence(failed, good, prefix);
            boolean isAllOwn = prefix.equals("%" + application + ".");
            lines.add((isGuess ? "Only as a guess, roll back" : step) + (isAllOwn ? " all its own properties" : "")
                    + ": raft-config rollback " + good.revision()
                    + (isAllOwn ? Shell.option("--app", application) : Shell.option("--prefix", prefix)) + ifNoneRuns(failed)
                    + Shell.option("--store", store));
        }
        return lines;
    }

    private static boolean hasEvidence(FailedStartsView failed, FailedStartsView.GoodStart good, String name) {
        return failed.invalid().stream().anyMatch(it -> it.name().equals(name))
                || good.changes().stream().anyMatch(it -> it.name().equals(name) && !it.evidence().isEmpty());
    }
}
