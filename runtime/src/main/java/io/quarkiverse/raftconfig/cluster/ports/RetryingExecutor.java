package io.quarkiverse.raftconfig.cluster.ports;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Gives a task to an executor again and again until that accepts it. An executor rejects tasks while its queue is full, and
 * throws an {@link OutOfMemoryError} while the process can't create a thread. Both pass, and a lost task would leave its flag
 * set for ever. Tasks may overtake each other. They are dropped only after the node has stopped.
 *
 * @param pause runs a task after a pause, on a thread of the node
 */
public record RetryingExecutor(Executor threads, Executor pause) implements Executor {
    public static final long PAUSE_MILLIS = 100;

    @Override
    public void execute(Runnable task) {
        // A pool that has failed to create a thread may have queued the task anyway.
        AtomicBoolean hasBegun = new AtomicBoolean();
        give(() -> {
            if (!hasBegun.getAndSet(true)) {
                task.run();
            }
        });
    }

    private void give(Runnable task) {
        try {
            threads.execute(task);
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            NodeEventLoop.unlessStopped(() -> pause.execute(() -> give(task)));
        }
    }
}
