package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.quarkiverse.raftconfig.cli.client.Json;

/** Shows everything that the approval of a proposal would do. */
public final class ProposalReport {
    private ProposalReport() {
    }

    public static List<String> of(Json proposal) {
        Set<String> confirmed = new TreeSet<>(proposal.texts("confirmed"));
        List<Json> changes = proposal.list("changes").stream().filter(it -> !confirmed.contains(it.text("name"))).toList();
        List<String> lines = new ArrayList<>(ChangeLines.ofRevision("Proposal", proposal.with("changes", changes)));
        confirmed.forEach(it -> lines.add("= " + it + " (same value, written again to record the source)"));
        add(lines, "It retires the application ", proposal.at("retires"));
        add(lines, "It is tried first, for ", proposal.at("trial"));
        addTime(lines, "It begins ", proposal.at("begins"));
        addTime(lines, "It ends ", proposal.at("ends"));
        add(lines, "Its last trial has failed: ", proposal.at("failedTrial").at("reason"));
        if (proposal.has("needsAdminFor")) {
            lines.add("! Its approver must be an administrator, unless a team only changes its own log levels.");
        }
        if (proposal.isTrue("outdated")) {
            lines.add("! It can only be rejected, because one of its properties has changed since.");
        }
        return lines;
    }

    /** @param time such as {@code 2026-12-27T00:00:00Z}, or a duration such as {@code 10m} */
    private static void addTime(List<String> lines, String words, Json time) {
        add(lines, words + (time.text().contains("T") ? "at " : "after "), time);
    }

    private static void add(List<String> lines, String words, Json detail) {
        if (!detail.isMissing()) {
            lines.add("! " + words + detail.text() + ".");
        }
    }
}
