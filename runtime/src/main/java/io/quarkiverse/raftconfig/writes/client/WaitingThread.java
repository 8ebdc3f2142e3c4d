package io.quarkiverse.raftconfig.writes.client;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A thread that waits for an answer, and does what is left to do for it. Its Vert.x context can't do that, because the thread
 * blocks it.
 */
final class WaitingThread implements Executor {
    private static final Runnable WAKE = WaitingThread::wake;

    private final Executor others;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private boolean isGone;

    /** @param others continue when this thread stops waiting */
    WaitingThread(Executor others) {
        this.others = others;
    }

    @Override
    public synchronized void execute(Runnable task) {
        if (isGone) {
            others.execute(task);
        } else {
            tasks.add(task);
        }
    }

    /** As {@link CompletableFuture#get(long, TimeUnit)}. Called once, on this thread. */
    <T> T await(CompletableFuture<T> answer, Duration timeout)
            throws InterruptedException, ExecutionException, TimeoutException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        // If another thread completes it, this one wakes.
        var _ = answer.whenComplete((result, failure) -> tasks.add(WAKE));
        try {
            while (!answer.isDone()) {
                Runnable task = tasks.poll();
                if (task == null) {
                    task = tasks.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                }
                if (task == null) {
                    throw new TimeoutException();
                }
                task.run();
            }
            return answer.get();
        } finally {
            leave();
        }
    }

    private static void wake() {
        // The thread looks at the answer.
    }

    @SuppressWarnings("ReferenceEquality")
    private synchronized void leave() {
        isGone = true;
        tasks.stream().filter(it -> it != WAKE).forEach(others::execute);
    }
}
