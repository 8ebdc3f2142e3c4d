package io.quarkiverse.raftconfig.cluster.node.host;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;

/**
 * A timer for a deadline that moves often, and mostly to a later time. Moving it is cheap: the timer stays scheduled, and is
 * scheduled again if it fires too early. Lives on the loop.
 */
public final class ReschedulableTimer {
    private static final long NEVER = Long.MAX_VALUE;

    private final NodeEventLoop loop;
    private final Runnable task;
    private long dueMillis = NEVER;
    private long armedMillis = NEVER;
    private NodeEventLoop.@Nullable Timer timer;

    public ReschedulableTimer(NodeEventLoop loop, Runnable task) {
        this.loop = loop;
        this.task = task;
    }

    /** @param atMillis on the clock of {@link NodeEventLoop#nowMillis}; {@link Long#MAX_VALUE} for never */
    public void setTo(long atMillis) {
        dueMillis = atMillis;
        if (atMillis < armedMillis) {
            arm();
        }
    }

    public void setToEarlierOf(long atMillis) {
        setTo(Math.min(dueMillis, atMillis));
    }

    /** Also removes the timer from the loop. */
    public void cancel() {
        dueMillis = NEVER;
        armedMillis = NEVER;
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void arm() {
        if (timer != null) {
            timer.cancel();
        }
        armedMillis = dueMillis;
        timer = loop.schedule(dueMillis - loop.nowMillis(), this::ring);
    }

    private void ring() {
        timer = null;
        armedMillis = NEVER;
        if (dueMillis == NEVER) {
            return;
        }
        if (loop.nowMillis() < dueMillis) {
            arm();
        } else {
            dueMillis = NEVER;
            task.run();
        }
    }
}
