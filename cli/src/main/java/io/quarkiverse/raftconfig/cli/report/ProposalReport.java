package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.ProposalView;

/** Shows everything that the approval of a proposal would do. */
public final class ProposalReport {
    private ProposalReport() {
    }

    public static List<String> of(ProposalView proposal) {
        Set<String> confirmed = new TreeSet<>(proposal.confirmed());
        List<String> lines = new ArrayList<>();
        lines.add(ChangeLines.head("Proposal " + proposal.revision(), proposal.by(), proposal.at(), proposal.comment()));
        proposal.changes().stream().filter(it -> !confirmed.contains(it.name())).forEach(it -> lines.add(ChangeLines.of(it)));
        confirmed.forEach(it -> lines.add("= " + it + " (same value, written again to record the source)"));
        add(lines, "It retires the application ", proposal.retires());
        add(lines, "It is tried first, for ", proposal.trial());
        addTime(lines, "It begins ", proposal.begins());
        addTime(lines, "It ends ", proposal.ends());
        add(lines, "Its last trial has failed: ", proposal.failedTrial() == null ? null : proposal.failedTrial().reason());
        if (!proposal.needsAdminFor().isEmpty()) {
            lines.add("! Its approver must be an administrator, unless a team only changes its own log levels.");
        }
        if (proposal.outdated()) {
            lines.add("! It can only be rejected, because one of its properties has changed since.");
        }
        return lines;
    }

    /** @param time such as {@code 2026-12-27T00:00:00Z}, or a duration such as {@code 10m} */
    private static void addTime(List<String> lines, String words, @Nullable String time) {
        add(lines, words + (time != null && time.contains("T") ? "at " : "after "), time);
    }

    private static void add(List<String> lines, String words, @Nullable String detail) {
        if (detail != null) {
            lines.add("! " + words + detail + ".");
        }
    }
}
