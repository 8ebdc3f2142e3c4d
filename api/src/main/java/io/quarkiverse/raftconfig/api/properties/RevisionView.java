package io.quarkiverse.raftconfig.api.properties;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;

/** A revision in the history, or in a watch. */
public record RevisionView(
        @Inline Head head,
        List<ChangeView> changes,
        @IfAny boolean byLeader,
        @Nullable ProposalEvent proposal,
        @IfAny List<PlanEventView> plans) {

    public record Head(long revision, String by, String at, @EvenNull @Nullable String comment, CauseView cause) {
    }

    public record ProposalEvent(long revision, String by, String event, List<String> names) {
    }
}
