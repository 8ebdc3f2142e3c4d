package io.quarkiverse.raftconfig.raft;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * The leader's part in membership changes (§6), one at a time. Each arrow is an entry. It is in force as soon as it is
 * appended; the next one is appended once it is committed.
 *
 * <pre>
 *           new voters that don't receive            all of them
 *           the log yet: as learners                 have caught up
 *   C_old ------------------------> C_old + learners --------------> C_old,new ---> C_new
 *     |  ^___________________________________|                       ^
 *     |           one of them does not                               |
 *     |______________________________________________________________|
 *                 all new voters are learners already, or there are none
 * </pre>
 *
 * Every leader takes the last step, even if another one began the change: a joint membership has exactly one C_new. A change
 * that has not reached C_old,new ends with the leadership, and leaves learners at most.
 */
final class MembershipChanges {
    private final RaftState state;
    private final ProgressTracker peers;
    private final Consumer<Payload> append;
    private final long ledSince;
    private @Nullable Change current;

    /** @param append appends to the leader's log, and updates {@code peers} */
    MembershipChanges(RaftState state, ProgressTracker peers, Consumer<Payload> append) {
        this.state = state;
        this.peers = peers;
        this.append = append;
        this.ledSince = state.now();
    }

    boolean isInProgress() {
        return current != null || state.membership().isJoint() || !state.isMembershipCommitted();
    }

    void begin(Input.ChangeMembership request) {
        Answer.Refusal refusal = refusal(request);
        if (refusal != null) {
            state.answer(new Answer.Refused(request.ticket(), refusal));
            return;
        }
        Membership latest = state.membership();
        current = new Change(request.ticket(), latest, request.target());
        SortedSet<ReplicaId> added = new TreeSet<>(current.newVoters());
        added.removeAll(latest.learners());
        if (!added.isEmpty()) {
            append(latest.withLearners(added, request.target().addresses()));
        }
        advance();
    }

    private Answer.@Nullable Refusal refusal(Input.ChangeMembership request) {
        if (!state.ownTermCommitted()) {
            return Answer.Refusal.NOT_READY;
        } else if (isInProgress()) {
            return Answer.Refusal.CHANGE_IN_PROGRESS;
        } else if (request.membershipIndex() != state.memberships.latestIndex()) {
            return Answer.Refusal.MEMBERSHIP_MISMATCH;
        } else if (!Quorum.hasMajority(request.target(), this::mayDecide)) {
            // A healthy voter answers a new leader within an election timeout.
            return isLately(ledSince) ? Answer.Refusal.NOT_READY : Answer.Refusal.NOT_HEARD;
        }
        return state.log.bytes() >= state.settings.logBytesMax() ? Answer.Refusal.LOG_FULL : null;
    }

    /**
     * From C_old,new on, nothing is committed without a majority of the new voters. So only a voter counts that answers and
     * whose disk works: it holds all committed entries, or has stored new ones recently. A node that is not a voter yet
     * proves that while it catches up.
     */
    private boolean mayDecide(ReplicaId voter) {
        if (voter.equals(state.self) || !state.membership().isVoter(voter)) {
            return true;
        }
        Progress progress = peers.of(voter);
        return isLately(progress.answeredAt())
                && (progress.matchIndex() >= state.commitIndex() || isLately(progress.advancedAt()));
    }

    private boolean isLately(long at) {
        return state.now() - at < state.settings.electionTimeoutMillis();
    }

    /** Called in every step without a transfer in progress, after the commits of the step. */
    void advance() {
        if (!state.ownTermCommitted() || !state.isMembershipCommitted()) {
            return;
        }
        Membership latest = state.membership();
        if (latest.isJoint()) {
            append(latest.withoutOldVoters());
        } else if (current != null) {
            advance(current, latest);
        }
    }

    private void advance(Change change, Membership latest) {
        if (latest.equals(change.target)) {
            answerDone(change);
            current = null;
        } else if (latest.voters().equals(change.target.voters())) {
            append(change.target);
        } else {
            if (change.givenUp == null) {
                change.givenUp = updateCatchUp(change);
            }
            if (change.givenUp == null && change.haveCaughtUp()) {
                append(latest.jointWith(change.target));
            } else if (change.givenUp != null && !latest.equals(change.before)) {
                append(change.before);
            } else if (change.givenUp != null) {
                state.answer(new Answer.Refused(change.ticket, change.givenUp));
                current = null;
            }
        }
    }

    /** Returns why the change must be given up; null if it goes on. */
    private Answer.@Nullable Refusal updateCatchUp(Change change) {
        long lastIndex = state.log.last().index();
        for (ReplicaId learner : change.newVoters()) {
            Progress progress = peers.of(learner);
            change.rounds.computeIfAbsent(learner, it -> new CatchUp(state.settings, progress, lastIndex, state.now()))
                    .update(progress, lastIndex, state.now());
        }
        if (change.rounds.values().stream().anyMatch(CatchUp::hasFailed)) {
            return Answer.Refusal.NOT_CAUGHT_UP;
        }
        // The new voters may take long to catch up, and other voters may have failed by then.
        return change.haveCaughtUp() && !Quorum.hasMajority(change.target, this::mayDecide) ? Answer.Refusal.NOT_HEARD : null;
    }

    private void answerDone(Change change) {
        state.answer(new Answer.MembershipChanged(change.ticket, state.memberships.latestIndex()));
    }

    /** The leadership has ended. Unless the change is done, the next leaders decide its outcome. */
    void leave() {
        if (current == null) {
            return;
        }
        if (state.isMembershipCommitted() && state.membership().equals(current.target)) {
            answerDone(current);
        } else {
            state.answer(new Answer.MembershipUnknown(current.ticket));
        }
        current = null;
    }

    SortedMap<ReplicaId, CatchUpProgress> catchUp() {
        SortedMap<ReplicaId, CatchUpProgress> all = new TreeMap<>();
        if (current != null && current.givenUp == null) {
            current.rounds.forEach((learner, rounds) -> all.put(learner, new CatchUpProgress(rounds.round(),
                    state.log.last().index() - peers.of(learner).matchIndex())));
        }
        return all;
    }

    private void append(Membership membership) {
        append.accept(new Payload.MembershipChange(membership));
    }

    /** A requested change and its progress. */
    private static final class Change {
        final long ticket;
        final Membership before;
        final Membership target;
        /** By new voter, from when it is at least a learner. */
        final SortedMap<ReplicaId, CatchUp> rounds = new TreeMap<>();
        Answer.@Nullable Refusal givenUp;

        Change(long ticket, Membership before, Membership target) {
            this.ticket = ticket;
            this.before = before;
            this.target = target;
        }

        SortedSet<ReplicaId> newVoters() {
            SortedSet<ReplicaId> newVoters = new TreeSet<>(target.voters());
            newVoters.removeAll(before.voters());
            return newVoters;
        }

        boolean haveCaughtUp() {
            return rounds.values().stream().allMatch(CatchUp::isDone);
        }
    }
}
