package io.quarkiverse.raftconfig.cluster.node.host;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;

/** Queues tasks from any thread for the loop. All queued tasks run in one turn, so that their requests can be sent together. */
public final class LoopInbox {
    private final NodeEventLoop loop;
    private final Runnable afterwards;
    private final Queue<Runnable> calls = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean turnIsDue = new AtomicBoolean();

    /** @param afterwards runs on the loop after the calls of one turn */
    public LoopInbox(NodeEventLoop loop, Runnable afterwards) {
        this.loop = loop;
        this.afterwards = afterwards;
    }

    public void add(Runnable call) {
        calls.add(call);
        turn();
    }

    /** Schedules a turn, even if there is no call. */
    public void turn() {
        if (turnIsDue.compareAndSet(false, true)) {
            loop.execute(this::takeTurn);
        }
    }

    private void takeTurn() {
        turnIsDue.set(false);
        for (Runnable call = calls.poll(); call != null; call = calls.poll()) {
            call.run();
        }
        afterwards.run();
    }
}
