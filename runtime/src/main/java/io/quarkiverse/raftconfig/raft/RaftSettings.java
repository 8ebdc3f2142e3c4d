package io.quarkiverse.raftconfig.raft;

/**
 * The numbers of the algorithm. Safety depends on none of them.
 *
 * @param electionTimeoutMillis T: election timeouts are drawn from [T, 2T)
 * @param heartbeatIntervalMillis how often a leader sends heartbeats
 * @param appendBytesMax payload bytes of one AppendEntries; a larger entry is sent alone
 * @param inFlightMessagesMax how many AppendEntries to one peer may be unanswered
 * @param inFlightBytesMax how many payload bytes to one peer may be unanswered
 * @param logBytesMax how much memory the log may use; a leader rejects proposals beyond it
 * @param tailEntriesMax how many entries that a snapshot covers are kept for members that lack them
 * @param applyBytesMax payload bytes that one step passes to the state machine; a larger entry is passed alone
 */
public record RaftSettings(int electionTimeoutMillis, int heartbeatIntervalMillis, int appendBytesMax,
        int inFlightMessagesMax, int inFlightBytesMax, long logBytesMax, int tailEntriesMax, int applyBytesMax) {

    private static final int TAIL_ENTRIES_MAX = 5000;
    private static final int APPLY_BYTES_MAX = 1 << 20;

    public static final RaftSettings DEFAULTS = new RaftSettings(1000, 100, 512 << 10, 64, 4 << 20, 256L << 20);

    /** With defaults for the last two components. */
    public RaftSettings(int electionTimeoutMillis, int heartbeatIntervalMillis, int appendBytesMax, int inFlightMessagesMax,
            int inFlightBytesMax, long logBytesMax) {
        this(electionTimeoutMillis, heartbeatIntervalMillis, appendBytesMax, inFlightMessagesMax, inFlightBytesMax,
                logBytesMax, TAIL_ENTRIES_MAX, APPLY_BYTES_MAX);
    }
}
