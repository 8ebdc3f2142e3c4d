package io.quarkiverse.raftconfig.sim;

import java.util.Arrays;
import java.util.List;

import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;

/**
 * What a disk is known to contain of the log: for each entry its term, and a hash of it and everything before. Two logs are
 * equal up to an index if their hashes there are equal: Log Matching with a single comparison.
 */
final class DurableLog {
    private long baseIndex;
    private long baseTerm;
    private long baseHash;
    private long[] terms = new long[64];
    private long[] hashes = new long[64];
    private int size;

    DurableLog() {
    }

    DurableLog(DurableLog other) {
        baseIndex = other.baseIndex;
        baseTerm = other.baseTerm;
        baseHash = other.baseHash;
        terms = other.terms.clone();
        hashes = other.hashes.clone();
        size = other.size;
    }

    long baseIndex() {
        return baseIndex;
    }

    long lastIndex() {
        return baseIndex + size;
    }

    long lastTerm() {
        return termAt(lastIndex());
    }

    /** Whether the entry at {@code index} is there, or is the last one before the log. */
    boolean holds(long index) {
        return index >= baseIndex && index <= lastIndex();
    }

    long termAt(long index) {
        return index == baseIndex ? baseTerm : terms[(int) (index - baseIndex - 1)];
    }

    long hashAt(long index) {
        return index == baseIndex ? baseHash : hashes[(int) (index - baseIndex - 1)];
    }

    /** Replaces everything from the first of {@code entries} on. */
    void append(List<Entry> entries) {
        if (!entries.isEmpty()) {
            size = (int) (entries.getFirst().index() - baseIndex - 1);
            entries.forEach(this::append);
        }
    }

    private void append(Entry entry) {
        if (size == terms.length) {
            terms = Arrays.copyOf(terms, size * 2);
            hashes = Arrays.copyOf(hashes, size * 2);
        }
        long before = hashAt(lastIndex());
        terms[size] = entry.term();
        hashes[size] = hash(before, entry);
        size++;
    }

    /** A snapshot has replaced the log. {@code hash} is that of the replaced log at the end of the snapshot. */
    void installed(Position base, long hash) {
        size = 0;
        baseIndex = base.index();
        baseTerm = base.term();
        baseHash = hash;
    }

    void compactTo(Position base) {
        long hash = hashAt(base.index());
        int dropped = (int) (base.index() - baseIndex);
        System.arraycopy(terms, dropped, terms, 0, size - dropped);
        System.arraycopy(hashes, dropped, hashes, 0, size - dropped);
        size -= dropped;
        baseIndex = base.index();
        baseTerm = base.term();
        baseHash = hash;
    }

    /** Whether a log that was read from the disk is this one, except for a slightly different beginning. */
    boolean isFoundAs(Position base, List<Entry> entries) {
        if (base.index() < baseIndex || !holds(base.index()) || base.index() + entries.size() != lastIndex()) {
            return false;
        }
        long hash = hashAt(base.index());
        for (Entry entry : entries) {
            hash = hash(hash, entry);
        }
        return termAt(base.index()) == base.term() && hash == hashAt(lastIndex());
    }

    static long hash(long before, Entry entry) {
        long hash = Hashes.mix(before, entry.index(), entry.term());
        return switch (entry.payload()) {
            case Payload.Command command -> Hashes.mix(hash, 1, Hashes.of(command.bytes()));
            case Payload.MembershipChange change -> Hashes.mix(hash, 2, change.membership().hashCode());
            case Payload.NoOp _ -> Hashes.mix(hash, 3, 0);
        };
    }
}
