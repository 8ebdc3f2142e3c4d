package io.quarkiverse.raftconfig.fleet.followers;

/**
 * Notices when this node runs late, for example after a garbage collection. Its links then look silent, but their frames may
 * only be unread. So the node gets time to read them before it gives up a link. A new link would cost a handshake while the
 * CPU is overloaded. If the node is late all the time, the transport still closes a dead link.
 */
public final class OwnPauses {
    private static final long LATE_MILLIS = FeedTiming.TICK_MILLIS / 2;

    private long expectedAtMillis = Long.MAX_VALUE;
    private long readsUntilMillis = Long.MIN_VALUE;

    /** The node should run again at this time, or earlier. */
    public void expectAt(long millis) {
        expectedAtMillis = millis;
    }

    public void onRun(long now) {
        if (now - LATE_MILLIS > expectedAtMillis) {
            readsUntilMillis = now + FeedTiming.TICK_MILLIS;
        }
    }

    /** Whether the node must not give up a silent link yet. */
    public boolean isCatchingUp(long now) {
        return now < readsUntilMillis;
    }

    public long readsUntilMillis() {
        return readsUntilMillis;
    }
}
