package io.quarkiverse.raftconfig.raft;

import java.util.ArrayDeque;
import java.util.Iterator;

/** The writes that are not known to be durable yet, oldest first. */
final class PendingWrites {
    /**
     * A write waits for the commit in progress and then for its own. So of equal disks, one can take twice as long as the
     * others. This factor leaves room above that.
     */
    private static final int OUTPACED_FACTOR = 4;

    private final ArrayDeque<Pending> queue = new ArrayDeque<>();
    private long lastSequence;
    private long persistedAt = Long.MIN_VALUE;

    /** @return the sequence of the new write */
    long add(long term, long lastIndex, long now) {
        lastSequence++;
        queue.addLast(new Pending(lastSequence, term, lastIndex, now));
        return lastSequence;
    }

    /**
     * Removes the writes that are durable now.
     *
     * @return the end of the log as of the newest of these writes, if that was made in {@code currentTerm}; else
     *         {@link RaftLog#ABSENT}: a write of an earlier term proves nothing about the current log
     */
    long persisted(Input.Persisted persisted, long currentTerm, long now) {
        persistedAt = now;
        long durableIndex = RaftLog.ABSENT;
        while (!queue.isEmpty() && queue.getFirst().sequence <= persisted.sequence()) {
            Pending oldest = queue.removeFirst();
            if (oldest.term == currentTerm && persisted.term() == currentTerm) {
                durableIndex = oldest.lastIndex;
            }
        }
        return durableIndex;
    }

    /** When the oldest pending write will have taken {@code millis}; {@link Long#MAX_VALUE} if none is pending. */
    long overdueAt(long millis) {
        return queue.isEmpty() ? Long.MAX_VALUE : queue.getFirst().since + millis;
    }

    /** The last time at which the disk had nothing to do, or completed a write. */
    long diskAnsweredAt(long now) {
        return queue.isEmpty() ? now : Math.max(queue.getFirst().since, persistedAt);
    }

    /** This leader has committed the log up to {@code index}: for the writes that are still pending, by other disks. */
    void committed(long index, long now) {
        Iterator<Pending> newestFirst = queue.descendingIterator();
        while (newestFirst.hasNext()) {
            Pending write = newestFirst.next();
            if (write.committedAt != Long.MAX_VALUE) {
                return;
            } else if (write.lastIndex <= index) {
                write.committedAt = now;
            }
        }
    }

    /**
     * Whether the disks of the others are much faster than that of this leader: no pending write has waited for them for more
     * than a fraction of the time that the oldest has waited for this disk. Only for a write that is overdue.
     */
    boolean isOutpaced(long now) {
        long othersMillisMax = (now - queue.getFirst().since) / OUTPACED_FACTOR;
        return queue.stream().allMatch(write -> Math.min(write.committedAt, now) - write.since <= othersMillisMax);
    }

    private static final class Pending {
        final long sequence;
        final long term;
        /** The end of the log once this write is durable. */
        final long lastIndex;
        final long since;
        long committedAt = Long.MAX_VALUE;

        Pending(long sequence, long term, long lastIndex, long since) {
            this.sequence = sequence;
            this.term = term;
            this.lastIndex = lastIndex;
            this.since = since;
        }
    }
}
