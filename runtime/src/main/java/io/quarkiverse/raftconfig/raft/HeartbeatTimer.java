package io.quarkiverse.raftconfig.raft;

/**
 * When a leader sends its next heartbeats. It sends them to prevent elections, and to repeat what may have been lost. While
 * nothing changes and every peer answers, there is nothing to repeat: then four in an election timeout are enough.
 *
 * <pre>
 * interval  |--|--|--|-----|-----|-----|--|--|--|-----|
 *                    all have answered,   an entry
 *                    and nothing is new   is appended
 * </pre>
 */
final class HeartbeatTimer {
    private static final int IN_ELECTION_TIMEOUT = 4;

    private final int intervalMillis;
    private final int quietIntervalMillis;
    private long dueAt;
    /** The last index of the log at the last heartbeats, if all peers had that entry and knew that it was committed. */
    private long settledIndex = RaftLog.ABSENT;

    HeartbeatTimer(RaftSettings settings, long now) {
        intervalMillis = settings.heartbeatIntervalMillis();
        quietIntervalMillis = Math.max(intervalMillis, settings.electionTimeoutMillis() / IN_ELECTION_TIMEOUT);
        dueAt = now + intervalMillis;
    }

    long dueAt() {
        return dueAt;
    }

    /** Something has changed, or may be lost. */
    void hurry(long now) {
        dueAt = Math.min(dueAt, now + intervalMillis);
    }

    /**
     * Heartbeats are being sent.
     *
     * @param answered whether all peers have answered the last ones
     * @param settled as {@link #settledIndex}, now
     */
    void sent(long now, boolean answered, long settled) {
        boolean isQuiet = answered && settled != RaftLog.ABSENT && settled == settledIndex;
        settledIndex = settled;
        dueAt = now + (isQuiet ? quietIntervalMillis : intervalMillis);
    }
}
