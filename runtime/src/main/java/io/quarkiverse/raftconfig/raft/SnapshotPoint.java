package io.quarkiverse.raftconfig.raft;

/**
 * What the algorithm needs to know about a snapshot (§7): the last entry that it covers, and the membership in force there.
 *
 * @param membership the latest membership at or before {@code last}; since a snapshot covers it, it is committed
 * @param membershipIndex the index of the entry that contains {@code membership}; 0 if blank
 */
public record SnapshotPoint(Position last, Membership membership, long membershipIndex) {
    /** No snapshot was taken yet. */
    public static final SnapshotPoint NONE = new SnapshotPoint(Position.ZERO, Membership.BLANK, 0);
}
