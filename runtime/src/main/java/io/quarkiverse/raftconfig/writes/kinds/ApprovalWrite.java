package io.quarkiverse.raftconfig.writes.kinds;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WritePolicy;

/** Makes the changes of a proposal, and removes it. */
public final class ApprovalWrite extends TransactionWrite {
    private final long proposalRevision;

    /** @param proposalRevision at which the proposal was made */
    public ApprovalWrite(long proposalRevision) {
        super(WritePolicy.APPROVE);
        this.proposalRevision = proposalRevision;
    }

    @Override
    public long approvedProposal() {
        return proposalRevision;
    }

    /** The proposal may be that of an import. */
    @Override
    public boolean mayRepeatValues() {
        return true;
    }

    @Override
    public Write withChanges(Write write, WriteContext context) {
        ClientVisibleState state = context.visible();
        Proposal proposal = state.proposal(proposalRevision);
        if (proposal == null || !state.holds(proposal)) {
            throw new RevisionMismatch(proposal == null ? Outcome.WHOLE_STATE : proposal.names().getFirst(), state.revision());
        }
        Cause intent = state.operationOf(proposal).approved(proposal.by());
        String retired = proposal.retires();
        if (retired != null) {
            return new RetirementWrite(retired).withChanges(write, context).intending(intent);
        }
        ValueDecrypter values = new ValueDecrypter(context.encryption());
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < proposal.changes().size(); i++) {
            Change change = proposal.changes().get(i);
            Property part = Objects.requireNonNull(context.stored().find(proposal.stored().get(i)));
            changes.add(new Change(change.name(), change.value() == null ? null : values.decrypt(part), Expectation.none()));
        }
        values.throwIfUnreadable();
        changes.addAll(proposal.removal());
        // An element may have been added since the proposal.
        return FormReplacement.completed(write.changing(changes).intending(intent), context);
    }

    /** An approved retirement also removes tokens and webhooks, which need no check. */
    @Override
    public Stream<Change> checkedInternal(Write write) {
        return write.internal().stream().filter(it -> RecordKind.of(it.name()).isAboutProperty());
    }

    @Override
    public Stream<Property> valueSources(PublishedState stored) {
        return stored.properties().values().stream().filter(it -> it.revision() == proposalRevision);
    }

    @Override
    public StampedCommand encode(Write write, WriteContext context) {
        return CommandEncoder.transactionIfUnchanged(write, context);
    }

    @Override
    public String describe(Write write) {
        return write.hasChanges() ? super.describe(write) : "approve proposal " + proposalRevision;
    }

    /** It is the same write if {@code revision} has ended the same proposal. */
    @Override
    public @Nullable CompletedWrite findInHistory(Write write, long revision, WriteContext context) {
        ClientVisibleState state = context.visible();
        Proposal proposal = state.endedProposals().filter(it -> it.end().revision() == revision).map(Proposal.Ended::proposal)
                .filter(it -> it.revision() == proposalRevision).findFirst().orElse(null);
        if (proposal == null) {
            return null;
        }
        Map<String, Outcome.Result> made = OutcomeDecoder.resultsInHistory(revision,
                state.narrowedTo(PropertyOwners.ofAll(proposal.names())));
        // The removal of an absent property is not in the history.
        return CompletedWrite.repeated(revision,
                proposal.changes().stream().map(Change::name).filter(RecordKind::isProperty)
                        .map(it -> made.getOrDefault(it, new Outcome.Result(it, null, false))).toList());
    }
}
