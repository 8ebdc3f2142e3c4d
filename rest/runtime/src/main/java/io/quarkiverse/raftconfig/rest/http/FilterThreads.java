package io.quarkiverse.raftconfig.rest.http;

import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.NodeThreads;
import io.quarkiverse.raftconfig.writes.client.SharedPermits;

/**
 * The threads on which the REST filters of the application run for requests to this API. A filter may block for any time, also
 * after its client has left. So no request waits for a thread, and the node does none of its own work here. Reads and writes
 * are counted separately, so that a client that polls can't lock out a write. Thread-safe.
 */
public final class FilterThreads {
    /** For reads, and again for writes. This is the default size of the application's own pool. */
    private static final int THREADS = 200;

    private final SharedPermits reads = new SharedPermits(THREADS);
    private final SharedPermits writes = new SharedPermits(THREADS);
    private final ClassLoader application = Thread.currentThread().getContextClassLoader();
    private final Executor threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS,
            new SynchronousQueue<>(), this::newThread);

    /**
     * Returns the executor for one request, or null if the caller's share is used up. The caller must give it a task. It also
     * accepts later tasks, because the filters of the response can't be left out.
     */
    public @Nullable Executor admit(SharedPermits.Account caller, boolean isRead) {
        SharedPermits permits = isRead ? reads : writes;
        if (!permits.tryAcquire(caller, 1)) {
            return null;
        }
        AtomicBoolean hasPermit = new AtomicBoolean(true);
        return RequestWorkers.inThisContext(task -> {
            if (!hasPermit.getAndSet(false)) {
                permits.acquire(caller, 1);
            }
            threads.execute(() -> {
                try {
                    task.run();
                } finally {
                    permits.release(caller, 1);
                }
            });
        });
    }

    private Thread newThread(Runnable task) {
        Thread thread = NodeThreads.daemon("raft-config-filter", task);
        thread.setContextClassLoader(application);
        return thread;
    }
}
