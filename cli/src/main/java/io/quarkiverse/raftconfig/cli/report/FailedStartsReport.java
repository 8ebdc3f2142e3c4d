package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Json;

/** Shows the failed starts of one application, what has changed since its last good start, and how to roll that back. */
public final class FailedStartsReport {
    private static final int CHANGES_MAX = 10;

    private FailedStartsReport() {
    }

    /** @param store the value of {@code --store}; null if it was not given */
    static List<String> of(Json failed, @Nullable String store) {
        List<Json> starts = failed.list("starts");
        String application = failed.text("application");
        Json good = failed.at("lastGood");
        List<String> details = new ArrayList<>();
        details.add("The last one: " + latest(starts.get(0), good));
        if (failed.isTrue("changedSinceFailure")) {
            details.add("Its stored values have changed since then. To test them, start one new instance.");
        }
        failed.texts("missing").stream().limit(CHANGES_MAX)
                .forEach(name -> details
                        .add("It had no value for " + name + ". To set one: raft-config set " + Shell.quoted(name)
                                + " VALUE" + options(application, own(application), store)));
        if (good.isMissing()) {
            details.add("No good start is known. Look for the cause in the log of that instance, and in the history.");
        } else {
            details.addAll(changes(good));
            details.addAll(rollbacks(good, application, store));
        }
        String summary = "! " + (starts.size() == 1 ? "1 start of " + application + " has"
                : starts.size() + " starts of " + application + " have") + " failed"
                + (good.isMissing() ? "" : " since revision " + good.text("revision")) + ". Don't restart its other instances.";
        return Stream.concat(Stream.of(summary), details.stream().map(it -> "  " + it)).toList();
    }

    /** As {@link #of}, for the field {@code failedStart} of a restart. Empty if that is missing. */
    public static List<String> withRemedies(Json failed, @Nullable String store) {
        return failed.list("starts").isEmpty() ? List.of() : of(failed, store);
    }

    /** Only the instance, its outcome and the suspected properties, for a caller who knows the remedy. */
    public static List<String> cause(Json failed) {
        Json good = failed.at("lastGood");
        List<String> lines = new ArrayList<>();
        failed.list("starts").stream().limit(1).forEach(it -> lines.add(latest(it, good)));
        failed.texts("missing").stream().limit(CHANGES_MAX).forEach(it -> lines.add("It had no value for " + it + "."));
        lines.addAll(good.isMissing() ? List.of() : changes(good));
        return lines.stream().map(it -> "  " + it).toList();
    }

    private static String latest(Json start, Json good) {
        String outcome = switch (start.text("outcome")) {
            case "exited" -> "ended by itself soon after its start";
            case "lost" -> "was killed during its start or soon after it";
            default -> "did not start";
        };
        boolean isOtherBuild = !good.isMissing() && !good.text("build").equals(start.text("build"));
        return start.text("node") + " " + outcome + ", with revision " + start.text("revision") + "."
                + (isOtherBuild ? " Its build " + start.text("build") + " is not the one that last started well." : "");
    }

    private static List<String> changes(Json good) {
        List<Json> changes = good.list("changes");
        String revision = "revision " + good.text("revision");
        if (changes.isEmpty() && good.isTrue("complete")) {
            return List.of("No stored value that it reads differs from " + revision + ".");
        }
        List<String> lines = new ArrayList<>();
        changes.stream().limit(CHANGES_MAX).forEach(it -> lines.add("Changed: " + it.text("name") + " (revision "
                + it.text("revision") + (it.text("by").isEmpty() ? "" : " by " + it.text("by")) + notes(it) + ")"));
        if (changes.size() > CHANGES_MAX || !good.isTrue("complete")) {
            lines.add("Not all changes since " + revision + " can be shown here. See the history.");
        }
        return lines;
    }

    private static String notes(Json change) {
        return switch (change.text("evidence")) {
            case "missing" -> ", has no value";
            case "removed" -> ", removed";
            case "rejected" -> ", rejected by a running instance";
            case "restart" -> ", waits for a restart";
            default -> "";
        } + (change.isTrue("useUnknown") ? ", not known whether it is used" : "");
    }

    /** The store lists the smallest step first. */
    private static List<String> rollbacks(Json good, String application, @Nullable String store) {
        List<String> lines = new ArrayList<>();
        for (String prefix : good.texts("rollbackPrefixes").stream().limit(CHANGES_MAX).toList()) {
            String step = lines.isEmpty() ? "To roll back" : "If that does not help, roll back";
            lines.add(step + (prefix.equals(own(application)) ? " all its own properties" : "") + ": raft-config rollback "
                    + good.text("revision") + options(application, prefix, store));
        }
        return lines;
    }

    private static String own(String application) {
        return "%" + application + ".";
    }

    private static String options(String application, String prefix, @Nullable String store) {
        return (prefix.equals(own(application)) ? Shell.option("--app", application) : Shell.option("--prefix", prefix))
                + Shell.option("--store", store);
    }
}
