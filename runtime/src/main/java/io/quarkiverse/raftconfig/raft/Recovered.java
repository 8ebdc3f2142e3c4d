package io.quarkiverse.raftconfig.raft;

import java.util.List;

/**
 * What a node remembers at boot.
 *
 * @param snapshot the newest durable snapshot, or {@link SnapshotPoint#NONE}
 * @param base the position just before the first of {@code entries}; at or before {@code snapshot.last()}, because a tail of
 *        covered entries is kept for peers that still need them
 * @param entries the log, without a gap from {@code base.index() + 1} at least to {@code snapshot.last()}
 * @param commitIndex a committed index that was recorded: a lower bound, from {@code snapshot.last().index()} to the last entry
 */
public record Recovered(HardState hardState, SnapshotPoint snapshot, Position base, List<Entry> entries, long commitIndex) {

    /** A node that has never participated. */
    public static final Recovered BLANK = new Recovered(HardState.BLANK, SnapshotPoint.NONE, Position.ZERO, List.of(), 0);

    public Recovered {
        entries = List.copyOf(entries);
    }

    /**
     * What the founder of a cluster starts with, once it is durable: a log with one entry, which contains the membership
     * (LogCabin's bootstrap). All other nodes start blank and receive that entry from the founder.
     *
     * @param term later than any that the founder has seen; 1, unless it has heard a leader before
     */
    public static Recovered founded(long term, Membership membership) {
        Entry entry = new Entry(new Position(1, term), new Payload.MembershipChange(membership));
        return new Recovered(new HardState(term, null), SnapshotPoint.NONE, Position.ZERO, List.of(entry), 0);
    }
}
