package io.quarkiverse.raftconfig.api.writes;

import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;
import io.quarkiverse.raftconfig.api.properties.PlanView;

/** The response of {@code DELETE /plans/{name}}. */
public record CancelledPlan(@Inline PlanView plan, @IfAny boolean dryRun) {
}
