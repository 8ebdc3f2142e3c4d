package io.quarkiverse.raftconfig.raft;

import org.jspecify.annotations.Nullable;

/**
 * What a node does in its role (§5.1, figure 4). A change of role replaces the object, so no old state remains.
 *
 * <pre>
 *              no leader heard          a majority would vote        a majority voted
 *   Follower ------------------> PreCandidate ------------> Candidate -----------> Leader
 *      ^  ^________________________|________________________|                       |
 *      |        a leader of the term is heard, or a later term begins               |
 *      |____________________________________________________________________________|
 *       a later term begins, no majority answers any more, or C_new does not contain it
 * </pre>
 *
 * A method that returns a role returns the next one, which is usually this one.
 */
abstract sealed class RoleState permits Follower, PreCandidate, Candidate, Leader {
    final RaftState state;

    RoleState(RaftState state) {
        this.state = state;
    }

    abstract Role role();

    /** The leader of the current term; null if this node knows none. */
    @Nullable
    ReplicaId leader() {
        return null;
    }

    /** §6: whether this node hears a leader, so that an election by another node would only disturb. */
    boolean hearsLeaderOtherThan(ReplicaId candidate) {
        return false;
    }

    /** When {@link #afterInput} has something to do even if nothing else happens. */
    long deadline() {
        return state.electionTimer.deadline();
    }

    /** Runs at the end of every step. A node that neither leads nor hears a leader in time starts an election (§5.2). */
    RoleState afterInput() {
        return state.now() < deadline() ? this : new PreCandidate(state);
    }

    /** The role begins. */
    RoleState enter() {
        return this;
    }

    /** The role ends. */
    void leave() {
    }

    /** This node has heard {@code leader} in the current term, which has no other leader, and follows it (§5.2). */
    Follower follow(ReplicaId leader) {
        return new Follower(state, leader);
    }

    /** A write of the current term is durable, and with it the log up to {@code index}. */
    RoleState onDurable(long index) {
        return this;
    }

    RoleState onUnreachable(ReplicaId peer) {
        return this;
    }

    void onPropose(Input.Propose propose) {
        for (Input.Proposal proposal : propose.proposals()) {
            state.answer(new Answer.Refused(proposal.ticket(), Answer.Refusal.NOT_LEADER));
        }
    }

    void onRead(Input.Read read) {
        state.answer(new Answer.Refused(read.ticket(), Answer.Refusal.NOT_LEADER));
    }

    void onChangeMembership(Input.ChangeMembership request) {
        state.answer(new Answer.Refused(request.ticket(), Answer.Refusal.NOT_LEADER));
    }

    void onTransfer(Input.Transfer request) {
        state.answer(new Answer.Refused(request.ticket(), Answer.Refusal.NOT_LEADER));
    }

    /** Called when this node grants a PreVote to {@code candidate} soon after the loss of the leader. */
    RoleState giveWayTo(ReplicaId candidate) {
        return this;
    }

    // By default a response is ignored: the role that asked for it has ended.

    RoleState onPreVoteResponse(Message.PreVoteResponse response) {
        return this;
    }

    RoleState onRequestVoteResponse(Message.RequestVoteResponse response) {
        return this;
    }

    /** {@code candidate} hears no leader, and asks whether it could win an election. */
    void onCampaignOf(ReplicaId candidate) {
    }

    /** {@code candidate} asks for this node's vote and can't get it, because its log is not up to date. */
    void onOutdatedCandidate(ReplicaId candidate) {
    }

    void onSnapshotSent(Input.SnapshotSent sent) {
    }

    void onAppendEntriesResponse(Message.AppendEntriesResponse response) {
    }

    void onHeartbeatResponse(Message.HeartbeatResponse response) {
    }

    void onEntryUnreadable(Message.EntryUnreadable unreadable) {
    }
}
