package io.quarkiverse.raftconfig.raft;

import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Asks whether it could win before it raises its term (thesis §9.6). So a node that can't win, because others hear a leader
 * or because its log is outdated, disturbs nobody.
 */
final class PreCandidate extends RoleState {
    private final NavigableSet<ReplicaId> supporters = new TreeSet<>();

    PreCandidate(RaftState state) {
        super(state);
    }

    @Override
    Role role() {
        return Role.CANDIDATE;
    }

    @Override
    RoleState enter() {
        state.electionTimer.restart(state.now());
        if (state.now() >= state.diskHungAt() && !state.isAlone()) {
            // A RequestVote would wait for the disk, and the new term would disturb the others meanwhile.
            return new Follower(state, null);
        }
        supporters.add(state.self);
        if (isSupported()) {
            return new Candidate(state, false);
        }
        for (ReplicaId voter : state.otherVoters()) {
            state.send(new Message.PreVote(state.self, voter, state.term() + 1, state.log.last()));
        }
        return this;
    }

    @Override
    RoleState onPreVoteResponse(Message.PreVoteResponse response) {
        if (response.granted() && response.requestedTerm() == state.term() + 1) {
            supporters.add(response.from());
        }
        return isSupported() ? new Candidate(state, false) : this;
    }

    /** Two nodes that support each other would both become candidates, and split the votes (§5.2). So one of them gives up. */
    @Override
    RoleState giveWayTo(ReplicaId candidate) {
        return state.electionTimer.isAhead(candidate, state.self) ? new Follower(state, null) : this;
    }

    private boolean isSupported() {
        return Quorum.hasMajority(state.membership(), supporters::contains);
    }
}
