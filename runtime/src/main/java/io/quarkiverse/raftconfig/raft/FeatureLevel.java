package io.quarkiverse.raftconfig.raft;

/**
 * The formats and rules that a cluster uses, as a number that only rises. Every version reads all levels up to its newest
 * and writes at the level of its cluster. So nodes of two versions work together, and an update can be rolled back. The
 * level is part of the {@link Membership}: it rises only when every member can read the next one.
 * The algorithm only carries the number, and does not know what a level brings.
 */
public final class FeatureLevel {
    /** The level of version 0.1.0. A node that reports no level reads only this one. */
    public static final int FIRST = 1;

    /** The newest level that this version reads and writes. */
    public static final int NEWEST = 9;

    private FeatureLevel() {
    }
}
