package io.quarkiverse.raftconfig.cluster.node.host;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;

/** The timeouts of all requests, with one timer. Lives on the loop. */
public final class RequestDeadlines {
    private final NodeEventLoop loop;
    private final ThresholdTaskQueue expirations = new ThresholdTaskQueue();
    private final ReschedulableTimer timer;
    private @Nullable Runnable onEmpty;

    public RequestDeadlines(NodeEventLoop loop) {
        this.loop = loop;
        this.timer = new ReschedulableTimer(loop, this::expire);
    }

    /** @param atMillis on the clock of {@link NodeEventLoop#nowMillis} */
    public ThresholdTaskQueue.Slot add(long atMillis, Runnable expired) {
        ThresholdTaskQueue.Slot slot = expirations.add(atMillis, expired);
        timer.setToEarlierOf(atMillis);
        return slot;
    }

    public void remove(ThresholdTaskQueue.Slot slot) {
        expirations.remove(slot);
        runIfEmpty();
    }

    /** Runs {@code task}, in a later turn, whenever no request is left; also if there is none now. */
    public void whenEmpty(Runnable task) {
        onEmpty = task;
        runIfEmpty();
    }

    public void cancel() {
        timer.cancel();
    }

    private void expire() {
        expirations.runThrough(loop.nowMillis());
        timer.setTo(expirations.first());
        runIfEmpty();
    }

    private void runIfEmpty() {
        if (onEmpty != null && expirations.isEmpty()) {
            loop.execute(onEmpty);
        }
    }
}
