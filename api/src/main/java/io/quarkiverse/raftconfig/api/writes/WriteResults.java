package io.quarkiverse.raftconfig.api.writes;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.TokenView;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;
import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.PlanEventView;
import io.quarkiverse.raftconfig.api.properties.PlanView;
import io.quarkiverse.raftconfig.api.properties.ProposalView;

/**
 * The part of a {@link WriteView} that depends on the kind of write. The response to a repeated request may lack its changes.
 */
public interface WriteResults {

    record Changed(long revision, @Nullable List<ResultView> changes, @IfAny List<PlanEventView> plans) {
    }

    record Transacted(boolean succeeded, @Inline Changed changed) {
    }

    record Approved(@IfAny List<String> confirmed, @Inline Changed changed) {
    }

    record Undone(long undoneRevision, @IfAny boolean othersUnknown, @Inline Changed changed) {
    }

    record RolledBack(
            long revision,
            long toRevision,
            @Nullable List<ChangeView> changes,
            @IfAny List<PlanEventView> plans) {
    }

    record Imported(
            long revision,
            @Inline ImportNotes notes,
            @IfAny boolean needsApproval,
            @Nullable List<ChangeView> changes) {
    }

    /**
     * A write that waits for approval.
     *
     * @param subject the {@link ImportNotes} of an import, or the {@link Retirement}
     */
    record Proposed(@Inline @Nullable Record subject, ProposalView proposal, @Nullable Long replacedProposal) {
    }

    record Retirement(
            String application,
            List<ChangeView> changes,
            List<PlanView> plans,
            List<Long> proposals,
            List<TokenView> tokens,
            List<String> webhooks,
            @IfAny boolean needsApproval,
            boolean historyRemains,
            String note) {
    }

    record Retired(@Inline Retirement retirement, long revision) {
    }

    record Restored(
            long revision,
            long properties,
            String clusterId,
            String nodeId,
            String takenAt,
            @IfAny List<RestoredToken> tokens,
            @Nullable Integer pausedWebhooks) {
    }

    record RestoredToken(@Inline TokenView token, @IfAny boolean invalid) {
    }
}
