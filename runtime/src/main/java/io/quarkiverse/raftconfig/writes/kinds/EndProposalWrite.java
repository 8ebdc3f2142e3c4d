package io.quarkiverse.raftconfig.writes.kinds;

import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WritePolicy;

/** Rejects or withdraws a proposal. No property changes, so it has no rules. */
public final class EndProposalWrite extends TransactionWrite {
    private final long proposalRevision;

    /** @param proposalRevision at which the proposal was made */
    public EndProposalWrite(long proposalRevision) {
        super(WritePolicy.NO_RULES);
        this.proposalRevision = proposalRevision;
    }

    @Override
    public Write withChanges(Write write, WriteContext context) {
        ClientVisibleState state = context.visible();
        Proposal proposal = state.proposal(proposalRevision);
        if (proposal == null) {
            throw new RevisionMismatch(Outcome.WHOLE_STATE, state.revision());
        }
        return write.changing(proposal.removal());
    }

    @Override
    public String describe(Write write) {
        return write.hasChanges() ? super.describe(write) : "end proposal " + proposalRevision;
    }
}
