package io.quarkiverse.raftconfig.api.properties;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.Inline;

/** The response of {@code GET /proposals}. */
public record ProposalList(long revision, List<ProposalView> proposals, List<Ended> ended) {

    public record Ended(
            long revision,
            String by,
            String at,
            @EvenNull @Nullable String comment,
            List<String> names,
            End end) {
    }

    public record End(@Inline RevisionView.Head head, String outcome) {
    }
}
