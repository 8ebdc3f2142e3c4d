package io.quarkiverse.raftconfig.raft;

import java.util.ArrayDeque;

/**
 * What a leader knows of one peer, and what is in flight to it.
 *
 * <pre>
 *   probing      it is unknown where the peer's log matches: one AppendEntries at a time, until one matches and the peer holds
 *                everything that was in flight before
 *   replicating  the log matches up to matchIndex: AppendEntries are sent without waiting, within the window
 *   snapshotting the peer lacks entries that the leader no longer has: nothing is sent until the snapshot transfer ends (§7)
 *
 *   1 ... matchIndex | in flight ... | nextIndex ... last
 * </pre>
 *
 * A rejection or a lost connection leads back to probing, a success to replicating. Both also end snapshotting, except for a
 * lost connection, which the sender of the snapshot handles.
 */
final class Progress {
    private final RaftSettings settings;
    /** Oldest first. */
    final ArrayDeque<InFlight> inFlight = new ArrayDeque<>();
    long inFlightBytes;
    private boolean probing = true;
    /** While probing: an AppendEntries is in flight, so that the next one has to wait. */
    private boolean probeSent;
    /** While probing: the last index of the latest AppendEntries. */
    private long probedTo;
    /** While probing: the last index that was in flight when an AppendEntries did not match. */
    private long sentBefore;
    private boolean checkDue;
    /** The last index of the snapshot that is being sent; {@link RaftLog#ABSENT} if none is. */
    private long snapshotIndex = RaftLog.ABSENT;
    private int snapshotsLost;
    /**
     * The peer needs the log after this index when it has its snapshot; {@link Long#MAX_VALUE} if none was sent, or the peer
     * has caught up. An interrupted transfer may continue although there is a newer snapshot.
     */
    private long neededFrom = Long.MAX_VALUE;
    private long nextIndex;
    private long matchIndex;
    private long commitSent;
    private long answeredAt;
    /** Long ago, until the peer reports what it holds. */
    private long advancedAt = Long.MIN_VALUE / 2;
    private long roundAnswered;
    private long lostAt = -1;
    private long unreadableIndex = RaftLog.ABSENT;

    /** @param now counts as the time of the first answer */
    Progress(RaftSettings settings, long nextIndex, long now) {
        this.settings = settings;
        this.nextIndex = nextIndex;
        answeredAt = now;
    }

    long nextIndex() {
        return nextIndex;
    }

    /** The last index that the peer is known to store durably. */
    long matchIndex() {
        return matchIndex;
    }

    /** The latest commit index that was sent to the peer; the message may be lost. */
    long commitSent() {
        return commitSent;
    }

    /** The peer can't read the entry at {@code index}: it stores nothing from there on until that entry is committed. */
    void unreadable(long index) {
        unreadableIndex = index;
    }

    /** The last index that the peer can store before more is committed. */
    long reachableIndex() {
        return unreadableIndex > matchIndex ? unreadableIndex - 1 : Long.MAX_VALUE;
    }

    /** When the peer last answered in this term. */
    long answeredAt() {
        return answeredAt;
    }

    /** When the peer was last unreachable; negative if it never was, in this term. */
    long lostAt() {
        return lostAt;
    }

    /** When the peer last reported that it stores more than before, in this term. */
    long advancedAt() {
        return advancedAt;
    }

    /** The latest round of heartbeats that the peer has answered; 0 for none. */
    long roundAnswered() {
        return roundAnswered;
    }

    /** Whether an AppendEntries can be sent now, and is of use. {@code last} is the end of the log. */
    boolean mayAppend(long last) {
        if (isSnapshotting()) {
            return false;
        }
        if (probing) {
            return !probeSent;
        }
        return nextIndex <= last && bytesLeft() > 0 && inFlight.size() < settings.inFlightMessagesMax();
    }

    /** How many bytes of entries the next AppendEntries may hold. */
    long appendBytesMax() {
        return Math.min(settings.appendBytesMax(), bytesLeft());
    }

    /** Whether an answer may be lost, so that an AppendEntries without entries has to check. */
    boolean checkDue() {
        return checkDue && !isSnapshotting();
    }

    boolean isSnapshotting() {
        return snapshotIndex != RaftLog.ABSENT;
    }

    /**
     * The peer needs the log after this index, until it has caught up with the newest snapshot or no longer answers. Without
     * it, the peer would need one snapshot after another.
     *
     * @param newest the last index of the leader's newest snapshot
     * @return {@link Long#MAX_VALUE} if the peer needs no snapshot
     */
    long neededFrom(long newest, long now) {
        boolean isHeard = now - answeredAt < settings.electionTimeoutMillis();
        if (!isSnapshotting() && (neededFrom >= newest || !isHeard)) {
            neededFrom = Long.MAX_VALUE;
        }
        return neededFrom;
    }

    /** Whether a snapshot can be sent now, if one is needed. */
    boolean maySendSnapshot() {
        return !isSnapshotting() && !(probing && probeSent);
    }

    /** The transfer of a snapshot up to {@code lastIndex} begins. */
    void snapshotting(long lastIndex) {
        probeFrom(nextIndex);
        snapshotIndex = lastIndex;
        neededFrom = Math.min(neededFrom, lastIndex);
    }

    /**
     * The transfer of a snapshot has ended.
     *
     * @param lastIndex of the snapshot that the peer now has; {@link RaftLog#ABSENT} if it has none: the snapshot is sent
     *        again once the peer answers
     * @param advanced whether the peer has received more of it than ever before
     */
    void snapshotSent(long lastIndex, boolean advanced) {
        if (isSnapshotting()) {
            snapshotIndex = RaftLog.ABSENT;
            probeFrom(Math.max(nextIndex, lastIndex + 1));
            probeSent = lastIndex == RaftLog.ABSENT;
            snapshotsLost += lastIndex == RaftLog.ABSENT && !advanced ? 1 : 0;
        }
    }

    /** How many snapshot transfers have failed without any progress. */
    int snapshotsLost() {
        return snapshotsLost;
    }

    /** An AppendEntries up to {@code lastIndex} was sent. */
    void sent(long lastIndex, long bytes) {
        checkDue = false;
        if (probing) {
            probeSent = true;
            probedTo = lastIndex;
        } else if (lastIndex >= nextIndex) {
            nextIndex = lastIndex + 1;
            inFlight.addLast(new InFlight(lastIndex, bytes));
            inFlightBytes += bytes;
        }
    }

    void commitSent(long commitIndex) {
        commitSent = Math.max(commitSent, commitIndex);
    }

    void answered(long now) {
        answeredAt = now;
    }

    /** The peer stores the leader's log up to {@code index}. */
    void matched(long index) {
        boolean advanced = index > matchIndex;
        if (advanced) {
            matchIndex = index;
            neededFrom = Math.max(neededFrom, index);
            advancedAt = answeredAt;
        }
        if (isSnapshotting() && matchIndex >= snapshotIndex) {
            snapshotIndex = RaftLog.ABSENT;
        }
        if (probing && (advanced || index == probedTo)) {
            // A late rejection of an earlier message must not count as the answer to a new one.
            probing = matchIndex < sentBefore;
            probeSent = false;
            nextIndex = matchIndex + 1;
        }
        nextIndex = Math.max(nextIndex, matchIndex + 1);
        while (!inFlight.isEmpty() && inFlight.getFirst().lastIndex <= matchIndex) {
            inFlightBytes -= inFlight.removeFirst().bytes;
        }
    }

    /**
     * The peer's log does not match at {@code prevIndex}. A late answer changes nothing.
     *
     * @param agreement the latest index before {@code prevIndex} at which it may match
     */
    void rejected(long prevIndex, long agreement) {
        boolean late = isSnapshotting() || (probing ? prevIndex != nextIndex - 1 : prevIndex <= matchIndex);
        if (late) {
            return;
        }
        long next = Math.max(matchIndex, agreement) + 1;
        // With nothing earlier to try, an immediate probe would only repeat the last one.
        boolean wait = probing && next >= nextIndex;
        probeFrom(Math.min(next, nextIndex));
        probeSent = wait;
    }

    /** Everything in flight is lost. */
    void unreachable(long now) {
        lostAt = now;
        if (isSnapshotting()) {
            return;
        }
        probeFrom(probing ? nextIndex : matchIndex + 1);
        probeSent = true;
    }

    /** The peer answers heartbeats, so an AppendEntries that it has not answered may be lost. */
    void heartbeatAnswered(long round) {
        roundAnswered = Math.max(roundAnswered, round);
        if (probing) {
            probeSent = false;
        }
        checkDue = probing || !inFlight.isEmpty();
    }

    private void probeFrom(long index) {
        if (!probing) {
            sentBefore = nextIndex - 1;
        }
        probing = true;
        probeSent = false;
        nextIndex = index;
        inFlight.clear();
        inFlightBytes = 0;
    }

    private long bytesLeft() {
        return settings.inFlightBytesMax() - inFlightBytes;
    }

    /** An AppendEntries with entries up to {@code lastIndex}. */
    record InFlight(long lastIndex, long bytes) {
    }
}
