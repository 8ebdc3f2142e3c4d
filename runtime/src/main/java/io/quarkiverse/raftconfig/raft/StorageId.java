package io.quarkiverse.raftconfig.raft;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * One incarnation of a node's disk: 128 random bits, generated with the empty store. A node that returns with an empty disk
 * has a new one, and no vote: it does not know what it promised before.
 */
public record StorageId(long high, long low) implements Comparable<StorageId> {
    @Override
    public int compareTo(StorageId other) {
        int byHigh = Long.compareUnsigned(high, other.high);
        return byHigh != 0 ? byHigh : Long.compareUnsigned(low, other.low);
    }

    /** See {@link ReplicaId#equals}. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StorageId that && high == that.high && low == that.low;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(high ^ low);
    }

    /** 32 hexadecimal digits. */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%016x%016x", high, low);
    }
}
