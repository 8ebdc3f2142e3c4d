package io.quarkiverse.raftconfig.cluster.ports;

/**
 * Why a node has stopped participating, or rejects writes and linearizable reads.
 *
 * @param reason what is wrong, for people
 */
public record DegradedStatus(Cause cause, String reason) {
    public static final DegradedStatus SILENT_DISK = new DegradedStatus(Cause.SILENT_DISK, "the disk does not answer");
    public static final DegradedStatus OTHER_STATE = new DegradedStatus(Cause.OTHER_STATE,
            "the state of this node differs from that of a majority. It is replaced by a snapshot of the leader; if this happens "
                    + "again, run the same version on all nodes");

    public static final DegradedStatus OUT_OF_MEMORY = new DegradedStatus(Cause.FAILURE, "the process has run out of memory");
    public static final DegradedStatus DATA_DELETED = new DegradedStatus(Cause.DELETED,
            "its data directory, or a file in it, was deleted. If no other member has the data, run "
                    + "raft-config backup --local FILE before you restart it");

    /** What an operator can do depends on it. */
    public enum Cause {
        /** It may pass by itself. */
        SILENT_DISK,
        /** It passes when a snapshot has replaced the state. */
        OTHER_STATE,
        /** A later version has written what this one can't read. */
        LATER_VERSION,
        /** A restart would lose the data of this node. */
        DELETED,
        /** It lasts until a restart. */
        FAILURE
    }

    /** This version can't read the committed entry at {@code index}. */
    public static DegradedStatus unreadable(long index) {
        return new DegradedStatus(Cause.LATER_VERSION, "this version can't read the committed entry " + index
                + ", which a later one has written. Start this node with the version that the other nodes have");
    }
}
