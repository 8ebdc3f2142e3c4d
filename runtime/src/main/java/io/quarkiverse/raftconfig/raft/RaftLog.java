package io.quarkiverse.raftconfig.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * The part of the log that is kept: the entries after {@link #base}. A snapshot covers everything up to the base; of that
 * part, only the position of the base is still known.
 *
 * <pre>
 *     compacted        kept
 *   1 ... base.index | base.index + 1 ... last.index
 * </pre>
 */
final class RaftLog {
    /** The term of an entry that is compacted or not there yet. Not 0, so that nothing matches it. */
    static final long ABSENT = -1;

    private final ArrayList<Entry> entries = new ArrayList<>();
    private Position base;
    private long bytes;

    RaftLog(Position base) {
        this.base = base;
    }

    /** The position just before the first entry that is kept. */
    Position base() {
        return base;
    }

    /** The end of the log; the base if no entry is kept. */
    Position last() {
        return entries.isEmpty() ? base : entries.getLast().position();
    }

    /** How many entries are kept. */
    int size() {
        return entries.size();
    }

    /** About how much memory the entries use. */
    long bytes() {
        return bytes;
    }

    /** The term at {@code index}, the base included; {@link #ABSENT} if it is compacted or beyond the end. */
    long termAt(long index) {
        if (index == base.index()) {
            return base.term();
        }
        return holds(index) ? entry(index).term() : ABSENT;
    }

    /** The position at {@code index}, which must be that of the base or of an entry that is kept. */
    Position positionAt(long index) {
        return index == base.index() ? base : entry(index).position();
    }

    Entry entry(long index) {
        if (!holds(index)) {
            throw new IllegalArgumentException("no entry " + index + " in the log from " + base + " to " + last());
        }
        return entries.get(offset(index));
    }

    /** The entries from {@code first} to {@code last}, both included, or what {@code bytesMax} allows, but at least one. */
    List<Entry> slice(long first, long last, long bytesMax) {
        int start = offset(first);
        int end = start;
        long sliceBytes = 0;
        while (end <= offset(last)) {
            sliceBytes += entries.get(end).sizeBytes();
            if (sliceBytes > bytesMax && end > start) {
                break;
            }
            end++;
        }
        return List.copyOf(entries.subList(start, end));
    }

    /** All entries after {@code index}, or after the base if that is later. */
    List<Entry> after(long index) {
        int start = Math.max(0, offset(index) + 1);
        return List.copyOf(entries.subList(Math.min(start, entries.size()), entries.size()));
    }

    /** @throws IllegalArgumentException if {@code entry} leaves a gap, or its term is lower than that of the one before */
    void append(Entry entry) {
        Position last = last();
        if (entry.index() != last.index() + 1 || entry.term() < last.term()) {
            throw new IllegalArgumentException("entry " + entry.position() + " can't follow " + last);
        }
        entries.add(entry);
        bytes += entry.sizeBytes();
    }

    /** Drops the entry at {@code index} and all after it. */
    void truncateFrom(long index) {
        List<Entry> dropped = entries.subList(offset(index), entries.size());
        bytes -= sizeBytes(dropped);
        dropped.clear();
    }

    /** Drops all entries: a snapshot up to {@code newBase} has replaced them. */
    void installed(Position newBase) {
        entries.clear();
        bytes = 0;
        base = newBase;
    }

    /**
     * The index just before the longest tail that ends at {@code end} and has at most {@code entriesMax} entries and
     * {@code bytesMax} bytes.
     */
    long tailStart(long end, int entriesMax, long bytesMax) {
        long start = end;
        long tailBytes = 0;
        while (start > base.index() && end - start < entriesMax) {
            tailBytes += entry(start).sizeBytes();
            if (tailBytes > bytesMax) {
                break;
            }
            start--;
        }
        return start;
    }

    /** Drops all entries up to {@code index}, which becomes the base. */
    void compactTo(long index) {
        Position newBase = positionAt(index);
        List<Entry> dropped = entries.subList(0, offset(index) + 1);
        bytes -= sizeBytes(dropped);
        dropped.clear();
        base = newBase;
    }

    /**
     * The index of the last entry, or of the base, that is at or before {@code limit.index()} and has a term of at most
     * {@code limit.term()}: the latest place at which a log that ends in {@code limit} may agree with this one. The index of
     * the base if no such place is kept: see {@link #mayAgreeAt}.
     */
    long lastAtOrBefore(Position limit) {
        // Terms never fall along a log, so a binary search works.
        long low = base.index();
        long high = Math.clamp(limit.index(), low, last().index());
        while (low < high) {
            long middle = high - (high - low) / 2;
            if (termAt(middle) <= limit.term()) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Whether a log that ends in {@code limit} may agree with this one at {@code index}. */
    boolean mayAgreeAt(long index, Position limit) {
        return index <= limit.index() && termAt(index) <= limit.term();
    }

    private boolean holds(long index) {
        return index > base.index() && index <= base.index() + entries.size();
    }

    private int offset(long index) {
        return Math.toIntExact(index - base.index() - 1);
    }

    static long sizeBytes(List<Entry> entries) {
        return entries.stream().mapToLong(Entry::sizeBytes).sum();
    }
}
