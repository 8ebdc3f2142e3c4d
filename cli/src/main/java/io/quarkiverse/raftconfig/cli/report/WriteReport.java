package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.quarkiverse.raftconfig.cli.client.Json;

/** Shows the response to a write or a dry run. Warnings come before the changes, because a pipeline may cut a long text. */
public final class WriteReport {
    private WriteReport() {
    }

    public static List<String> of(Json response, Remedies remedies) {
        List<Json> changes = changes(response);
        SectionedReport report = new SectionedReport(summary(response, changes.size()));
        report.add("Changed by others", response.list("drift"), ChangeLines::drift);
        report.warn("Secrets that the store lacks", response.texts("missingSecrets"));
        report.warn("Applications that could not check the values", response.texts("unchecked"));
        report.warn("Applications that could not make all checks", response.texts("partlyChecked"));
        report.warnByReason("An application could no longer start", response.list("startProblems"), it -> it.text("name"),
                "message", remedies);
        report.warn("Not in use yet", notInUse(response));
        List<Json> remaining = changes.stream().filter(it -> it.has("remaining")).map(it -> it.at("remaining")).toList();
        List<String> kept = new ArrayList<>(
                remaining.stream().flatMap(it -> it.texts("elements").stream()).distinct().toList());
        remaining.stream().limit(1).forEach(it -> kept.add(it.text("advice") + "."));
        report.warn("Elements that the application keeps", kept);
        report.add("Cancelled plans", response.list("cancelled"), it -> "! " + ChangeLines.plan(it));
        report.add("Plans", response.list("plans"),
                it -> (it.text("event").equals("PLANNED") ? "+ " : "- ") + ChangeLines.plan(it));
        report.add("Changes", changes, ChangeLines::of);
        report.add("Tried on", response.at("trial").list("instances"),
                it -> "= " + it.text("application") + " on " + it.text("node") + ": " + it.text("text"));
        report.warnByReason("Left out", response.list("skipped"), it -> it.text("name"), "reason", remedies);
        report.add("Same value, written again to record the source", response.texts("confirmed"), it -> "= " + it);
        return report.lines();
    }

    private static List<Json> changes(Json response) {
        if (response.has("name")) {
            return List.of(response);
        }
        Set<String> confirmed = Set.copyOf(response.texts("confirmed"));
        return (response.has("proposal") ? response.at("proposal") : response).list("changes").stream()
                .filter(it -> !confirmed.contains(it.text("name"))).toList();
    }

    private static String summary(Json response, int count) {
        String changes = ValueFormat.count(count, "change");
        if (response.has("dryRun")) {
            return "Dry run: " + changes + "." + (response.has("needsApproval") ? " A second person must approve this." : "");
        } else if (response.has("proposal")) {
            String proposal = response.at("proposal").text("revision");
            return "Proposal " + proposal + ": " + changes
                    + ". Nothing changes until a second person runs: raft-config approve "
                    + proposal;
        }
        // The response to a repeated request may lack the changes.
        boolean isKnown = response.has("name") || response.has("changes");
        return "Revision " + response.text("revision") + (isKnown ? ": " + changes + "." : ".");
    }

    private static List<String> notInUse(Json response) {
        List<String> late = new ArrayList<>(response.texts("notYetOn").stream().map(it -> "The member " + it).toList());
        Json followers = response.at("followers");
        if (!followers.isMissing() && !followers.text("behind").equals("0")) {
            late.add(followers.text("behind") + " of " + followers.text("count") + " followers");
        }
        response.list("rejectedBy")
                .forEach(it -> late.add("On " + it.text("node") + ", " + it.text("place") + " fails: " + it.text("reason")));
        return late;
    }
}
