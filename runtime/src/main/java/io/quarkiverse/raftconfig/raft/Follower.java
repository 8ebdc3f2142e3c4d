package io.quarkiverse.raftconfig.raft;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Appends the leader's entries, and starts an election if it hears no leader in time (§5.2, §5.3). A learner is a follower
 * that starts no elections, except when other nodes need its vote and it can't give it.
 */
final class Follower extends RoleState {
    private @Nullable ReplicaId leader;
    /** Whether another node needs the vote of this one, which is not a voter by its own log. */
    private boolean isNeeded;

    /** @param leader null if unknown */
    Follower(RaftState state, @Nullable ReplicaId leader) {
        super(state);
        this.leader = leader;
    }

    @Override
    Role role() {
        Membership membership = state.membership();
        return membership.learners().contains(state.self) && !membership.isVoter(state.self) ? Role.LEARNER : Role.FOLLOWER;
    }

    @Override
    @Nullable
    ReplicaId leader() {
        return leader;
    }

    /** A leader that asks for votes has lost its leadership in a restart: it needs no protection from itself. */
    @Override
    boolean hearsLeaderOtherThan(ReplicaId candidate) {
        return leader != null && !leader.equals(candidate) && state.electionTimer.leaderHeardLately(state.now());
    }

    @Override
    Follower follow(ReplicaId heard) {
        if (leader != null && !leader.equals(heard)) {
            throw new IllegalStateException("two leaders in term " + state.term() + ": " + leader + " and " + heard);
        }
        leader = heard;
        isNeeded = false;
        return this;
    }

    @Override
    RoleState enter() {
        boolean nobodyElseCanLead = state.isAlone() || state.hasJustFounded();
        if (leader == null && nobodyElseCanLead) {
            state.electionTimer.expire(state.now());
        }
        return this;
    }

    @Override
    long deadline() {
        return campaigns() || leader != null ? state.electionTimer.deadline() : Long.MAX_VALUE;
    }

    /** A node that may not start an election only forgets the leader that it no longer hears. */
    @Override
    RoleState afterInput() {
        return state.now() < deadline() || campaigns() ? super.afterInput() : new Follower(state, null);
    }

    private boolean campaigns() {
        return state.mayCampaign() || isNeeded;
    }

    /**
     * §6: a learner that was about to become a voter may lack the joint membership that others hold, and yet hold a later
     * entry than they do. They need its vote, but their logs are too old to get it. So the learner stands for election
     * itself, and brings them that entry. Only nodes that do not know of a removal ask a removed node.
     */
    @Override
    void onOutdatedCandidate(ReplicaId candidate) {
        if (!campaigns() && state.mayBeMember() && !hearsLeaderOtherThan(candidate)) {
            isNeeded = true;
            state.electionTimer.restart(state.now());
        }
    }

    @Override
    RoleState onUnreachable(ReplicaId peer) {
        if (peer.equals(leader)) {
            state.electionTimer.leaderLost(state.now(), peer, state.self, state.otherVoters());
        }
        return this;
    }

    /** §5.3: appends the new entries if the entry before them matches. */
    void onAppendEntries(Message.AppendEntries request) {
        state.electionTimer.leaderHeard(state.now());
        state.heldByAll(request.heldByAll());
        requireGapless(request);
        if (!matches(request.prevLog())) {
            state.reject(request, "the entry before it, " + request.prevLog() + ", is not in this log, which ends at "
                    + state.log.last());
            state.send(new Message.AppendEntriesResponse(state.self, request.from(), state.term(), false,
                    request.prevLog().index(), state.log.positionAt(state.log.lastAtOrBefore(request.prevLog()))));
            return;
        }
        List<Entry> entries = acceptable(request);
        entries.forEach(this::appendIfNew);
        // Only up to the last entry of this request: the entries after it may be another leader's.
        long last = request.prevLog().index() + entries.size();
        state.commitTo(Math.min(request.leaderCommit(), last));
        state.sendWhenDurable(
                new Message.AppendEntriesResponse(state.self, request.from(), state.term(), true, last, Position.ZERO));
        if (last < request.lastIndex()) {
            state.reject(request, "this version can't read entry " + (last + 1));
            state.send(new Message.EntryUnreadable(state.self, request.from(), state.term(), last + 1));
        }
    }

    /**
     * The entries before the first one that this version can't read. An acknowledged entry may be committed, and this node
     * could not apply it. An entry that is already committed is accepted all the same.
     */
    private List<Entry> acceptable(Message.AppendEntries request) {
        List<Entry> entries = request.entries();
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            boolean isNew = entry.index() > request.leaderCommit() && state.log.termAt(entry.index()) != entry.term();
            if (isNew && !state.isReadable(entry)) {
                return entries.subList(0, i);
            }
        }
        return entries;
    }

    /**
     * §7, InstallSnapshot, 6 to 8. Everything that the snapshot covers is committed. If the log contains its last entry, the
     * log up to there is the leader's, and the entries after it are kept.
     */
    void onSnapshotReceived(ReplicaId from, SnapshotPoint point) {
        Position last = point.last();
        if (last.index() > state.commitIndex()) {
            if (state.log.termAt(last.index()) == last.term()) {
                state.commitTo(last.index());
            } else {
                state.install(point);
            }
        }
        // Acknowledge an unneeded snapshot too, or the leader would send it forever.
        state.sendWhenDurable(new Message.AppendEntriesResponse(state.self, from, state.term(), true, last.index(),
                Position.ZERO));
    }

    void onHeartbeat(Message.Heartbeat heartbeat) {
        state.electionTimer.leaderHeard(state.now());
        state.commitTo(heartbeat.leaderCommit());
        state.send(new Message.HeartbeatResponse(state.self, heartbeat.from(), state.term(), heartbeat.round()));
    }

    void onCommitAdvanced(Message.CommitAdvanced message) {
        state.electionTimer.leaderHeard(state.now());
        state.commitTo(message.commitIndex());
    }

    /** Starts an election at once (thesis §3.10). With a hung disk it would only leave the cluster without a leader. */
    RoleState onTimeoutNow(Message.TimeoutNow request) {
        if (state.mayCampaign() && state.now() < state.diskHungAt()) {
            return new Candidate(state, true);
        }
        state.reject(request, state.mayCampaign() ? "this node's disk does not respond" : "this node is not a voter");
        return this;
    }

    /** Entries before the base are committed, so the leader has them too, though their terms are no longer known here. */
    private boolean matches(Position prevLog) {
        return prevLog.index() < state.log.base().index() || state.log.termAt(prevLog.index()) == prevLog.term();
    }

    /** Figure 2, AppendEntries, 3 and 4: only a conflict truncates the log, because the request may be an old one. */
    private void appendIfNew(Entry entry) {
        long termHere = state.log.termAt(entry.index());
        if (termHere == entry.term() || entry.index() < state.log.base().index()) {
            return;
        }
        if (termHere != RaftLog.ABSENT) {
            state.truncateFrom(entry.index());
        }
        state.append(entry);
    }

    private static void requireGapless(Message.AppendEntries request) {
        Position before = request.prevLog();
        for (Entry entry : request.entries()) {
            if (entry.index() != before.index() + 1 || entry.term() < before.term() || entry.term() > request.term()) {
                throw new IllegalArgumentException(
                        "entry " + entry.position() + " can't follow " + before + " in term " + request.term());
            }
            before = entry.position();
        }
    }
}
