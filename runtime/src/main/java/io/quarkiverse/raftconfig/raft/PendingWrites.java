package io.quarkiverse.raftconfig.raft;

import java.util.ArrayDeque;

/** The writes that are not known to be durable yet, oldest first. */
final class PendingWrites {
    private final ArrayDeque<Pending> queue = new ArrayDeque<>();
    private long lastSequence;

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
    long persisted(Input.Persisted persisted, long currentTerm) {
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

    /** @param lastIndex the end of the log once this write is durable */
    private record Pending(long sequence, long term, long lastIndex, long since) {
    }
}
