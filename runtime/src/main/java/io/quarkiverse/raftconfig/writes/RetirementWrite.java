package io.quarkiverse.raftconfig.writes;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.Features;
import io.quarkiverse.raftconfig.properties.state.Outcome;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.StoredWebhook;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;

/** Removes an application: its properties, plans, proposals, tokens and webhooks. Its history stays. */
public final class RetirementWrite extends WriteKind {
    private final String application;

    public RetirementWrite(String application) {
        super(WritePolicy.RETIRE);
        this.application = application;
    }

    /** A proposal that also has the names of others stays. */
    @Override
    Write withChanges(Write write, WriteContext context) {
        PublishedState state = context.stored();
        String prefix = ParsedName.withProfile(application, "");
        List<Change> changes = new ArrayList<>();
        state.properties().keySet().stream().filter(name -> Plans.nameOf(name).startsWith(prefix))
                .forEach(name -> changes.add(new Change(name, null, Expectation.none())));
        Proposal.in(state).stream().filter(it -> it.isBelow(prefix)).forEach(it -> changes.addAll(it.removal()));
        StoredToken.in(state).stream().filter(it -> it.scope().application().equals(application))
                .forEach(it -> changes.add(it.withdrawal()));
        StoredWebhook.in(state).stream().filter(it -> application.equals(it.application()))
                .forEach(it -> changes.addAll(it.removal()));
        if (changes.isEmpty()) {
            throw new RejectedWrite(RejectedWrite.Reason.NOT_FOUND, "The store has nothing of the application " + application);
        }
        return write.changing(changes);
    }

    /** The removal of tokens, webhooks and proposals needs no check or approval. */
    @Override
    Stream<Change> checkedInternal(Write write) {
        return write.internal().stream().filter(it -> Plans.isPlan(it.name()));
    }

    @Override
    Transaction encodeProposal(Write write) {
        return Proposal
                .retiring(write.transaction().with(Stream.concat(write.changes().stream(), checkedInternal(write)).toList(),
                        List.of()));
    }

    @Override
    int proposalFeatureLevel() {
        return Features.RETIREMENTS;
    }

    @Override
    String describe(Write write) {
        return "retire the application " + application;
    }

    @Override
    String describe(Write write, Outcome.Applied outcome) {
        return write.is(Write.Option.PROPOSED) ? super.describe(write, outcome) : describe(write);
    }
}
