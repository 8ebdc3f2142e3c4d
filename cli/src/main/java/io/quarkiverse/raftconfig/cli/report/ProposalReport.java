package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;

import io.quarkiverse.raftconfig.cli.client.Json;

/** Shows everything that the approval of a proposal would do. */
public final class ProposalReport {
    private ProposalReport() {
    }

    public static List<String> of(Json proposal) {
        List<String> lines = new ArrayList<>(ChangeLines.ofRevision("Proposal", proposal));
        add(lines, "It retires the application ", proposal.at("retires"));
        add(lines, "It is tried first, for ", proposal.at("trial"));
        add(lines, "It begins at or after ", proposal.at("begins"));
        add(lines, "It ends at or after ", proposal.at("ends"));
        add(lines, "Its last trial has failed: ", proposal.at("failedTrial").at("reason"));
        if (proposal.has("needsAdminFor")) {
            lines.add("! Only an administrator can approve it.");
        }
        if (proposal.isTrue("outdated")) {
            lines.add("! It can only be rejected, because one of its properties has changed since.");
        }
        return lines;
    }

    private static void add(List<String> lines, String words, Json detail) {
        if (!detail.isMissing()) {
            lines.add("! " + words + detail.text() + ".");
        }
    }
}
