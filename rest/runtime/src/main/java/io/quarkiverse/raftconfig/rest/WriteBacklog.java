package io.quarkiverse.raftconfig.rest;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/**
 * The writes that the HTTP API of one node has begun and not ended yet. The node is <i>overloaded</i> while many of them
 * are late, whatever they wait for. Then it admits a write only if its caller has less than an equal share in progress. That
 * limits the work that competes with heartbeats and health checks (docs/design/http-api.md). Thread-safe.
 */
final class WriteBacklog {
    /** A single caller with at most so many connections is never rejected. */
    static final int LATE_WRITES_MAX = 64;

    private static final long WARNING_INTERVAL_MILLIS = 60_000;

    private final LongSupplier clockMillis;
    private final long lateAfterMillis;
    /** The writes that were not late at the last admission, the oldest first. */
    private final Set<Admission> recent = new LinkedHashSet<>();
    private final Map<Set<String>, Integer> writesByCaller = new HashMap<>();
    private int lateWrites;
    private long nextWarningMillis;

    WriteBacklog(LongSupplier clockMillis, long lateAfterMillis) {
        this.clockMillis = clockMillis;
        this.lateAfterMillis = lateAfterMillis;
        this.nextWarningMillis = clockMillis.getAsLong();
    }

    /** One write in progress. */
    final class Admission {
        private final Set<String> caller;
        private final long lateAtMillis;

        private Admission(Set<String> caller, long lateAtMillis) {
            this.caller = caller;
            this.lateAtMillis = lateAtMillis;
        }

        /** Call this exactly once, when the operation has ended. */
        void end() {
            remove(this);
        }
    }

    /** @param caller the names of its account */
    synchronized boolean admits(Set<String> caller) {
        long nowMillis = clockMillis.getAsLong();
        countLateWrites(nowMillis);
        boolean hasItsShare = writesByCaller.getOrDefault(caller, 0) * writesByCaller.size() >= LATE_WRITES_MAX;
        boolean isRejected = lateWrites >= LATE_WRITES_MAX && hasItsShare;
        if (isRejected) {
            warn(nowMillis);
        }
        return !isRejected;
    }

    /** Counts a write that {@link #admits} has allowed. One that a filter of the application rejects never comes here. */
    synchronized Admission begin(Set<String> caller) {
        Admission admission = new Admission(caller, clockMillis.getAsLong() + lateAfterMillis);
        recent.add(admission);
        writesByCaller.merge(caller, 1, Integer::sum);
        return admission;
    }

    private void countLateWrites(long nowMillis) {
        for (Iterator<Admission> oldest = recent.iterator(); oldest.hasNext() && oldest.next().lateAtMillis <= nowMillis;) {
            oldest.remove();
            lateWrites++;
        }
    }

    private void warn(long nowMillis) {
        if (nowMillis >= nextWarningMillis) {
            nextWarningMillis = nowMillis + WARNING_INTERVAL_MILLIS;
            RaftConfigLog.LOG.overloaded(lateWrites, lateAfterMillis);
        }
    }

    private synchronized void remove(Admission admission) {
        if (!recent.remove(admission)) {
            lateWrites--;
        }
        writesByCaller.computeIfPresent(admission.caller, (same, count) -> count == 1 ? null : count - 1);
    }
}
