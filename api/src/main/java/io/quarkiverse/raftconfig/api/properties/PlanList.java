package io.quarkiverse.raftconfig.api.properties;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.Inline;

/** The response of {@code GET /plans}. */
public record PlanList(long revision, List<PlanView> plans, List<Dropped> dropped) {

    public record Dropped(
            @Inline PlanView plan,
            @EvenNull @Nullable String reason,
            String droppedAt,
            long droppedRevision) {
    }
}
