package io.quarkiverse.raftconfig.raft;

import org.jspecify.annotations.Nullable;

/**
 * A transfer of the leadership to another voter (thesis §3.10).
 *
 * <pre>
 *   nothing new is accepted ---> the target holds the log ---> TimeoutNow ---> its election ends this leadership
 *            |________________________|________________________|
 *                 an election timeout has passed: given up, this leader continues
 * </pre>
 */
final class Transfer {
    private final RaftState state;
    private final @Nullable Long ticket;
    private final ReplicaId target;
    private final long term;
    private final long givenUpAt;
    private long askAt;

    /**
     * @param ticket of the request; null if the leader has decided this itself
     * @param target another voter
     */
    Transfer(RaftState state, @Nullable Long ticket, ReplicaId target) {
        this.state = state;
        this.ticket = ticket;
        this.target = target;
        term = state.term();
        givenUpAt = state.now() + state.settings.electionTimeoutMillis();
        askAt = state.now();
    }

    ReplicaId target() {
        return target;
    }

    long givenUpAt() {
        return givenUpAt;
    }

    boolean isGivenUp() {
        return state.now() >= givenUpAt || !state.otherVoters().contains(target);
    }

    /**
     * Asks the target to start an election, and repeats that in case the message was lost; but not before the target holds
     * the whole log, or it would lose the election.
     *
     * @param matchIndex what the target is known to store
     */
    void ask(long matchIndex) {
        if (matchIndex == state.log.last().index() && state.now() >= askAt) {
            askAt = state.now() + state.settings.heartbeatIntervalMillis();
            state.send(new Message.TimeoutNow(state.self, target, term));
        }
    }

    /** The transfer was given up, or the leadership has ended. */
    void end() {
        if (ticket == null) {
            return;
        }
        boolean succeeded = state.term() > term;
        state.answer(succeeded ? new Answer.Transferred(ticket) : new Answer.Refused(ticket, Answer.Refusal.TRANSFER_FAILED));
    }
}
