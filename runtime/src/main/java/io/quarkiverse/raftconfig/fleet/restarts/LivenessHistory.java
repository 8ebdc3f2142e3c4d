package io.quarkiverse.raftconfig.fleet.restarts;

/**
 * The samples of the liveness checks of one process. One sample that is down proves nothing, because a check may be down for a
 * moment, or during a long warm-up. The process has failed only if the checks stay down. Thread-safe.
 */
public final class LivenessHistory {

    private static final int PATIENCE_IN_GOOD_STARTS = 4;

    private final long goodStartMillis;
    private boolean isDown;
    private long sampledAtMillis;
    private long downMillis;

    public LivenessHistory(long goodStartMillis) {
        this.goodStartMillis = goodStartMillis;
    }

    /** How long the checks may be down without a break. */
    static long patienceMillis(long goodStartMillis) {
        return PATIENCE_IN_GOOD_STARTS * goodStartMillis;
    }

    /** Whether a process of this age may still be on its first probation. */
    public static boolean isNew(long uptimeMillis, long goodStartMillis) {
        return uptimeMillis <= goodStartMillis + patienceMillis(goodStartMillis);
    }

    /** @param now monotonic milliseconds */
    public synchronized void add(long now, boolean isUp) {
        // The checks may have been up for most of a long gap between two samples.
        downMillis = isDown && !isUp ? downMillis + Math.min(now - sampledAtMillis, goodStartMillis) : 0;
        isDown = !isUp;
        sampledAtMillis = now;
    }

    /** Whether the last sample was down. */
    public synchronized boolean isDown() {
        return isDown;
    }

    /** Whether more than one sample in a row was down, so that a supervisor may end the process. */
    public synchronized boolean staysDown() {
        return downMillis > 0;
    }

    public synchronized boolean hasFailed() {
        return isDown && downMillis >= patienceMillis(goodStartMillis);
    }

    /** As {@link InstanceDetails#probationMillis}, for a process whose ports have been open for {@code uptimeMillis}. */
    public synchronized long probationMillis(long uptimeMillis) {
        long patienceLeft = isDown ? patienceMillis(goodStartMillis) - downMillis : 0;
        return Math.max(0, Math.max(goodStartMillis - uptimeMillis, patienceLeft));
    }
}
