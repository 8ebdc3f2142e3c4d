package io.quarkiverse.raftconfig.sim;

import io.quarkiverse.raftconfig.cluster.ports.RaftStore;

/** The storage of a store, across all crashes. */
public interface Medium {
    /** Opens the store as a process does when it starts. */
    RaftStore open();

    /**
     * The process or the power fails while the store writes {@code underWay}, which may be there afterwards, completely or
     * not at all.
     */
    void crash(Runnable underWay);

    /** The same, while nothing is being written. */
    void crash();

    /** The most entries that one call of {@link RaftStore#compact} drops. */
    int cutEntriesMax();

    /** Damages it, while no process uses it. */
    Damage damage();

    /** The damage. */
    enum Damage {
        NONE,
        /** A bit is another than was written. */
        BIT_FLIPPED,
        /** The next read fails, and no other. */
        READ_FAILS
    }
}
