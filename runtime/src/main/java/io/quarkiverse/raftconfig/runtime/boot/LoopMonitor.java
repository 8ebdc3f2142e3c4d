package io.quarkiverse.raftconfig.runtime.boot;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;

/**
 * Checks whether an event loop still runs tasks, without blocking. Each check puts a task on the loop, unless one is waiting
 * there, and measures how long the oldest has waited.
 */
final class LoopMonitor {
    /** Nothing on the loop may block: a task takes microseconds, and a pause of the whole process some seconds at most. */
    private static final long SILENCE_MILLIS_MAX = 10_000;

    private final NodeEventLoop loop;
    private boolean asked;
    private long askedAtMillis;

    LoopMonitor(NodeEventLoop loop) {
        this.loop = loop;
    }

    synchronized boolean isResponding() {
        long nowMillis = loop.nowMillis();
        if (!asked) {
            asked = true;
            askedAtMillis = nowMillis;
            loop.execute(this::answered);
        }
        return !asked || nowMillis - askedAtMillis < SILENCE_MILLIS_MAX;
    }

    private synchronized void answered() {
        asked = false;
    }
}
