package io.quarkiverse.raftconfig.api.properties;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;

/** What waits for approval, compared with the present values. */
public record ProposalView(
        long revision,
        String by,
        String at,
        @EvenNull @Nullable String comment,
        @EvenNull @Nullable String trial,
        @EvenNull @Nullable String begins,
        @EvenNull @Nullable String ends,
        boolean outdated,
        @Nullable String retires,
        @IfAny List<String> changedSince,
        @IfAny List<String> needsAdminFor,
        List<ChangeView> changes,
        @IfAny List<String> confirmed,
        @Nullable FailedTrial failedTrial) {

    public ProposalView with(List<ChangeView> newChanges, List<String> newConfirmed, @Nullable FailedTrial lastTrial) {
        return new ProposalView(revision, by, at, comment, trial, begins, ends, outdated, retires, changedSince, needsAdminFor,
                newChanges, newConfirmed, lastTrial);
    }

    public record FailedTrial(String at, String reason) {
    }
}
