package io.quarkiverse.raftconfig.raft;

import java.util.NavigableSet;
import java.util.TreeSet;

/** Asks for votes in a new term (§5.2). */
final class Candidate extends RoleState {
    private final NavigableSet<ReplicaId> votes = new TreeSet<>();
    private final boolean transfer;

    /** @param transfer whether the leader has asked for this election (thesis §3.10) */
    Candidate(RaftState state, boolean transfer) {
        super(state);
        this.transfer = transfer;
    }

    @Override
    Role role() {
        return Role.CANDIDATE;
    }

    @Override
    RoleState enter() {
        state.electionTimer.restart(state.now());
        state.adoptTerm(state.term() + 1);
        state.voteFor(state.self);
        for (ReplicaId voter : state.otherVoters()) {
            state.sendWhenDurable(new Message.RequestVote(state.self, voter, state.term(), state.log.last(), transfer));
        }
        return this;
    }

    /** A node that is alone needs no other vote, so it has no timeout: it waits until its own vote is durable. */
    @Override
    long deadline() {
        return state.isAlone() ? Long.MAX_VALUE : super.deadline();
    }

    /** The first write of this term contains the node's vote for itself, which counts once it is durable. */
    @Override
    RoleState onDurable(long index) {
        votes.add(state.self);
        return leaderIfElected();
    }

    @Override
    RoleState onRequestVoteResponse(Message.RequestVoteResponse response) {
        if (response.granted()) {
            votes.add(response.from());
        }
        return leaderIfElected();
    }

    private RoleState leaderIfElected() {
        return Quorum.hasMajority(state.membership(), votes::contains) ? new Leader(state) : this;
    }
}
