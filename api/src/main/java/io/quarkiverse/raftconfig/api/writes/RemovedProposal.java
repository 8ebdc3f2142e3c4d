package io.quarkiverse.raftconfig.api.writes;

import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.properties.ProposalView;

/** The response of {@code DELETE /proposals/{revision}}. */
public record RemovedProposal(ProposalView proposal, @IfAny boolean dryRun) {
}
