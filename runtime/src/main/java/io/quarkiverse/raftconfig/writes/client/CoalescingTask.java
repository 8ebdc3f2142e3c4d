package io.quarkiverse.raftconfig.writes.client;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A task that runs on a worker thread when it is requested, never twice at the same time. After requests during a run, it runs
 * once more.
 */
public final class CoalescingTask {
    private final Runnable task;
    private final Executor workers;
    private final AtomicInteger requested = new AtomicInteger();

    /** @param workers must not reject a task while the node runs */
    public CoalescingTask(Runnable task, Executor workers) {
        this.task = task;
        this.workers = workers;
    }

    public void request() {
        if (requested.getAndIncrement() == 0) {
            workers.execute(this::run);
        }
    }

    private void run() {
        int answered = requested.get();
        while (answered > 0) {
            try {
                task.run();
            } catch (Throwable e) {
                // The next request starts a new run.
                requested.set(0);
                throw e;
            }
            answered = requested.addAndGet(-answered);
        }
    }
}
