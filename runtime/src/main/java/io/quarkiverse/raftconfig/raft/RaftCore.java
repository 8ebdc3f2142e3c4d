package io.quarkiverse.raftconfig.raft;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

/**
 * One Raft node. Not thread-safe: the host calls {@link #step} from one thread.
 * <p>
 * This class contains the rules for all servers of figure 2: terms, votes, and which role handles which message. What a node
 * does in its role is in {@link Leader}, {@link Follower}, {@link PreCandidate} and {@link Candidate}; the state that
 * outlives a role is in {@link RaftState}.
 * <p>
 * An exception means that an invariant is broken, here or in a peer: the host must stop this node.
 */
public final class RaftCore {
    private final RaftState state;
    private final Voting voting;
    RoleState role;
    private boolean started;

    /**
     * @param recovered what the store remembers
     * @param random draws election timeouts, and nothing else
     * @param isReadable whether this version can apply a command; always the same for the same bytes
     * @param featureLevelMin to which this node raises its cluster when it becomes the leader
     * @throws IllegalArgumentException if {@code recovered} contradicts itself
     */
    public RaftCore(ReplicaId self, RaftSettings settings, Recovered recovered, RandomGenerator random,
            Predicate<Bytes> isReadable, int featureLevelMin) {
        state = new RaftState(self, settings, recovered, random, isReadable, featureLevelMin);
        voting = new Voting(state);
        role = new Follower(state, null);
    }

    /**
     * Handles {@code input}, and returns what the host has to do.
     *
     * @param now monotonic milliseconds, never less than in the step before; the host chooses the zero
     * @throws IllegalStateException if an invariant is broken; this node must not continue
     * @throws IllegalArgumentException the same, caused by what a peer or the host has passed
     */
    public Effects step(long now, Input input) {
        state.beginStep(now);
        if (!started) {
            started = true;
            state.electionTimer.restart(now);
            role.enter();
        }
        handle(input);
        become(role.afterInput());
        return state.finishStep(role.deadline());
    }

    public Role role() {
        return role.role();
    }

    public long term() {
        return state.term();
    }

    /** The leader of {@link #term}; null if this node knows none. */
    public @Nullable ReplicaId leader() {
        return role.leader();
    }

    public long commitIndex() {
        return state.commitIndex();
    }

    /** Whether an entry of the current term is known to be committed, and with it everything before (§5.4.2). */
    public boolean ownTermCommitted() {
        return state.ownTermCommitted();
    }

    public Position lastLog() {
        return state.log.last();
    }

    /** The entries after {@code index}, committed or not. */
    public List<Entry> entriesAfter(long index) {
        return state.log.after(index);
    }

    /** About how much memory the log uses. */
    public long logBytes() {
        return state.log.bytes();
    }

    /** The latest membership in the log, committed or not (§6). */
    public Membership membership() {
        return state.membership();
    }

    /** The index of the entry that contains {@link #membership}; 0 if blank. */
    public long membershipIndex() {
        return state.memberships.latestIndex();
    }

    /** The latest membership that is known to be committed. */
    public Membership committedMembership() {
        return state.committedMembership();
    }

    /** The index of the entry that contains {@link #committedMembership}; 0 if blank. */
    public long committedMembershipIndex() {
        return state.committedMembershipIndex();
    }

    /** Whether the log up to {@code index}, or its snapshot, shows that this node became a member. */
    public boolean wasMemberUpTo(long index) {
        return state.memberships.isMemberUpTo(index, state.self);
    }

    /** Whether the latest membership is joint, or not known to be committed, or learners are catching up. */
    public boolean isChangingMembership() {
        return state.membership().isJoint() || !state.isMembershipCommitted() || !catchUp().isEmpty();
    }

    /** By future voter of the current change, its progress; empty unless this node leads. */
    public SortedMap<ReplicaId, CatchUpProgress> catchUp() {
        return role instanceof Leader leader ? leader.catchUp() : new TreeMap<>();
    }

    /**
     * The latest committed membership at or before {@code index}, for a snapshot taken there.
     *
     * @throws IllegalArgumentException if {@code index} is not committed, or no longer in the log
     */
    public SnapshotPoint snapshotPoint(long index) {
        return state.snapshotPoint(index);
    }

    /** What the leader knows each member to store; empty on other nodes. */
    public SortedMap<ReplicaId, Long> matchIndexes() {
        return role instanceof Leader leader ? leader.matchIndexes() : new TreeMap<>();
    }

    /** How many reads are unanswered. */
    public int pendingReads() {
        return role instanceof Leader leader ? leader.pendingReads() : 0;
    }

    private void handle(Input input) {
        switch (input) {
            case Input.Received received -> {
                if (received.message().to().equals(state.self)) {
                    handle(received.message());
                } else {
                    state.reject(received.message(), "it is for " + received.message().to() + ", and this is " + state.self);
                }
            }
            case Input.Propose propose -> role.onPropose(propose);
            case Input.Persisted persisted -> onPersisted(persisted);
            case Input.Read read -> role.onRead(read);
            case Input.ChangeMembership request -> role.onChangeMembership(request);
            case Input.Transfer request -> role.onTransfer(request);
            case Input.Unreachable unreachable -> become(role.onUnreachable(unreachable.peer()));
            case Input.Snapshotted snapshotted -> state.snapshotted(snapshotted.point(), snapshotted.sizeBytes());
            case Input.SnapshotReceived received -> onSnapshotReceived(received);
            case Input.SnapshotSent sent -> role.onSnapshotSent(sent);
            case Input.TimePassed _ -> {
            }
        }
    }

    /** §5.1: a later term turns every node into a follower; a message of an earlier term is ignored. */
    private void handle(Message message) {
        boolean hasOwnRulesForTerms = message instanceof Message.PreVote || message instanceof Message.PreVoteResponse
                || message instanceof Message.RequestVote;
        if (message.term() > state.term() && !hasOwnRulesForTerms) {
            adoptTerm(message.term());
        }
        boolean isOfEarlierTerm = message.term() < state.term();
        switch (message) {
            case Message.PreVote request -> onPreVote(request);
            case Message.PreVoteResponse response -> onPreVoteResponse(response);
            case Message.RequestVote request -> onRequestVote(request);
            case Message.AppendEntries _,Message.Heartbeat _ when isOfEarlierTerm -> rejectOldTerm(message);
            case Message _ when isOfEarlierTerm -> {
            }
            case Message.AppendEntries request -> follow(request.from()).onAppendEntries(request);
            case Message.AppendEntriesResponse response -> role.onAppendEntriesResponse(response);
            case Message.Heartbeat heartbeat -> follow(heartbeat.from()).onHeartbeat(heartbeat);
            case Message.HeartbeatResponse response -> role.onHeartbeatResponse(response);
            case Message.CommitAdvanced advanced -> follow(advanced.from()).onCommitAdvanced(advanced);
            case Message.RequestVoteResponse response -> become(role.onRequestVoteResponse(response));
            case Message.EntryUnreadable unreadable -> role.onEntryUnreadable(unreadable);
            case Message.TimeoutNow request -> become(follow(request.from()).onTimeoutNow(request));
        }
    }

    /** §7. A snapshot of an earlier leader is ignored: the current leader sends one if it is needed. */
    private void onSnapshotReceived(Input.SnapshotReceived received) {
        if (received.term() > state.term()) {
            adoptTerm(received.term());
        }
        if (received.term() == state.term()) {
            follow(received.from()).onSnapshotReceived(received.from(), received.point());
        }
    }

    /**
     * Returns the current term, or a deposed leader would never learn of it, and nothing else. The sender may lead again by
     * now, and would take anything more for an answer to its newer messages.
     */
    private void rejectOldTerm(Message request) {
        state.reject(request, voting.oldTerm());
        state.send(new Message.HeartbeatResponse(state.self, request.from(), state.term(), 0));
    }

    /** Thesis §9.6: grants the request if this node would give its vote. It promises nothing, and adopts no term. */
    private void onPreVote(Message.PreVote request) {
        // A removed node with a later term gets no log: its answers would depose the leader.
        if (request.term() <= state.term() + 1) {
            role.onCampaignOf(request.from());
        }
        String objection = voting.objectionTo(request.from(), request.term(), request.lastLog(), role);
        if (objection != null) {
            state.reject(request, objection);
        } else if (state.electionTimer.giveWay(state.now())) {
            become(role.giveWayTo(request.from()));
        }
        if (!request.lastLog().isAtLeastAsUpToDateAs(state.log.last())) {
            role.onOutdatedCandidate(request.from());
        }
        state.send(new Message.PreVoteResponse(state.self, request.from(), state.term(), request.term(), objection == null));
    }

    /** A pre-candidate with an earlier term adopts the later one, or it would be rejected forever. */
    private void onPreVoteResponse(Message.PreVoteResponse response) {
        if (!response.granted() && response.term() > state.term()) {
            adoptTerm(response.term());
        }
        become(role.onPreVoteResponse(response));
    }

    /**
     * §5.2 and §5.4.1: one vote per term, only for a log at least as up to date as this one, and sent only once it is
     * durable. A leader that is alive is protected (§6), unless it has asked for this election.
     */
    private void onRequestVote(Message.RequestVote request) {
        if (request.term() > state.term()) {
            if (!request.transfer() && role.hearsLeaderOtherThan(request.from())) {
                state.reject(request, Voting.aliveLeader(role));
                return;
            }
            adoptTerm(request.term());
        }
        String objection = voting.objectionTo(request.from(), request.term(), request.lastLog(), role);
        if (objection == null) {
            state.voteFor(request.from());
            state.electionTimer.restart(state.now());
            state.sendWhenDurable(new Message.RequestVoteResponse(state.self, request.from(), state.term(), true));
        } else {
            state.reject(request, objection);
            state.send(new Message.RequestVoteResponse(state.self, request.from(), state.term(), false));
        }
    }

    private void onPersisted(Input.Persisted persisted) {
        long durableIndex = state.pendingWrites.persisted(persisted, state.term(), state.now());
        if (durableIndex != RaftLog.ABSENT) {
            become(role.onDurable(durableIndex));
        }
    }

    private void adoptTerm(long term) {
        state.adoptTerm(term);
        become(new Follower(state, null));
    }

    private Follower follow(ReplicaId leader) {
        Follower follower = role.follow(leader);
        become(follower);
        return follower;
    }

    private void become(RoleState next) {
        while (next != role) {
            role.leave();
            role = next;
            next = role.enter();
        }
    }
}
