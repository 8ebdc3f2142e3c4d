package io.quarkiverse.raftconfig.api.properties;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;

/** A plan in the revision that has done something to it. */
public record PlanEventView(
        @Inline PlanView plan,
        String event,
        @Nullable String reason,
        @IfAny boolean needsApproval,
        @IfAny boolean needsAdmin) {
}
