package io.quarkiverse.raftconfig.raft;

/**
 * Decides when a learner is close enough to the leader to become a voter (§6, thesis §4.2.1).
 *
 * <pre>
 *   round 1              | round 2             | 3  | ...
 *   the log so far       | what was appended   | what was appended in round 2
 *                        | during round 1      |
 * </pre>
 *
 * Each round is shorter than the one before if the learner is faster than the writes. The first round that takes less than
 * an election timeout is the last: the entries that are still missing delay commits for no longer than an election would.
 * <p>
 * A learner fails if it needs more than {@link #ROUNDS_MAX} rounds, if it does not answer, or if it answers but stores
 * nothing, because its disk hangs or messages to it are lost. No other change can begin while the leader waits for it.
 */
final class CatchUp {
    static final int ROUNDS_MAX = 10;
    /** In election timeouts: a learner may restart meanwhile. */
    private static final int SILENCE_MAX = 3;
    /** In election timeouts without progress. */
    private static final int STANDSTILL_MAX = 10;
    /** The learner's matchIndex does not rise during a snapshot transfer, so failed transfers are counted instead. */
    static final int SNAPSHOTS_LOST_MAX = 5;

    private final RaftSettings settings;
    private int round = 1;
    private long roundBegan;
    private long roundEnd;
    private long held;
    private long advancedAt;
    private int snapshotsLostBefore;
    private boolean done;
    private boolean recentlyActive;
    private boolean failed;

    /** @param lastIndex the end of the leader's log, which includes the newest membership */
    CatchUp(RaftSettings settings, Progress learner, long lastIndex, long now) {
        this.settings = settings;
        this.roundEnd = lastIndex;
        this.roundBegan = now;
        advanced(learner, now);
    }

    /** Updates the rounds with what the learner holds now. */
    void update(Progress learner, long lastIndex, long now) {
        failed |= isLongerThan(SILENCE_MAX, now - learner.answeredAt()) || standsStill(learner, now);
        recentlyActive = !isLongerThan(1, now - Math.min(learner.answeredAt(), advancedAt));
        if (learner.matchIndex() < roundEnd) {
            return;
        } else if (done) {
            // Other learners may need more rounds: until then, this one has to keep up.
            roundEnd = lastIndex;
            return;
        }
        if (now - roundBegan < settings.electionTimeoutMillis()) {
            done = true;
        } else if (round == ROUNDS_MAX) {
            failed = true;
        } else {
            round++;
            roundBegan = now;
            roundEnd = lastIndex;
        }
    }

    private boolean standsStill(Progress learner, long now) {
        if (learner.matchIndex() > held || learner.matchIndex() >= roundEnd) {
            advanced(learner, now);
        } else if (learner.isSnapshotting()) {
            advancedAt = now;
        }
        return isLongerThan(STANDSTILL_MAX, now - advancedAt)
                || learner.snapshotsLost() - snapshotsLostBefore >= SNAPSHOTS_LOST_MAX;
    }

    private void advanced(Progress learner, long now) {
        held = learner.matchIndex();
        advancedAt = now;
        snapshotsLostBefore = learner.snapshotsLost();
    }

    private boolean isLongerThan(int electionTimeouts, long millis) {
        return millis >= (long) electionTimeouts * settings.electionTimeoutMillis();
    }

    int round() {
        return round;
    }

    /** Whether the learner is close enough and still active: as a voter, it may be needed for every commit. */
    boolean isDone() {
        return done && recentlyActive && !failed;
    }

    boolean hasFailed() {
        return failed;
    }
}
