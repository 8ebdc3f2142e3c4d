package io.quarkiverse.raftconfig.compat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import io.vertx.core.impl.VertxThread;
import io.vertx.core.spi.VertxThreadFactory;

/** Gives the threads of Vert.x names that a reader of a thread dump recognizes. */
public final class NamedThreadFactory implements VertxThreadFactory {
    private final String loop;
    private final List<VertxThread> threads = new CopyOnWriteArrayList<>();

    /** @param loop the name of the event loop's thread */
    public NamedThreadFactory(String loop) {
        this.loop = loop;
    }

    @Override
    public VertxThread newVertxThread(Runnable target, String name, boolean worker, long maxExecTime, TimeUnit unit) {
        VertxThread thread = new VertxThread(target, ownName(name), worker, maxExecTime, unit);
        threads.add(thread);
        return thread;
    }

    /** Whether an event loop has ended. Nothing replaces it, unlike a worker thread. */
    public boolean hasLostLoop() {
        return threads.stream().anyMatch(it -> !it.isWorker() && it.getState() == Thread.State.TERMINATED);
    }

    /** Waits until all threads have ended, at most {@code timeout} for each. */
    public void join(Duration timeout) throws InterruptedException {
        for (Thread thread : threads) {
            thread.join(timeout.toMillis());
        }
    }

    private String ownName(String vertxName) {
        if (vertxName.startsWith("vert.x-eventloop")) {
            return loop;
        }
        return vertxName.startsWith("vert.x-acceptor") ? "raft-config-acceptor" : "raft-config-" + vertxName;
    }
}
