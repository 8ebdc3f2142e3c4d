package io.quarkiverse.raftconfig.raft;

import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node votes for a candidate: once per term (§5.2), only for a log at least as up to date as its own
 * (§5.4.1), and not while a leader is alive (§6). {@link RaftCore#step} records the vote and answers. For a request of a later
 * term it first checks the leader itself, unless that leader has asked for the election.
 */
final class Voting {
    private final RaftState state;

    Voting(RaftState state) {
        this.state = state;
    }

    /**
     * Why this node does not vote for {@code candidate} in {@code term}; null if it does. The candidate need not be a voter
     * here: it may be one by a membership that this node does not have yet (§6).
     */
    @Nullable
    String objectionTo(ReplicaId candidate, long term, Position lastLog, RoleState role) {
        ReplicaId votedFor = term == state.term() ? state.hard().votedFor() : null;
        if (term < state.term()) {
            return oldTerm();
        } else if (votedFor != null && !votedFor.equals(candidate)) {
            return "this node has voted for " + votedFor.node() + " in this term";
        } else if (role.hearsLeaderOtherThan(candidate)) {
            return aliveLeader(role);
        } else if (term == state.term() && votedFor == null && role.leader() != null) {
            return "this term has a leader, " + role.leader().node();
        } else if (!lastLog.isAtLeastAsUpToDateAs(state.log.last())) {
            return "its log, which ends at " + lastLog + ", is not as up to date as this one, which ends at "
                    + state.log.last();
        }
        return null;
    }

    String oldTerm() {
        return "its term is old: this node is in term " + state.term();
    }

    static String aliveLeader(RoleState role) {
        return "the leader is alive: " + role.leader();
    }
}
