package io.quarkiverse.raftconfig.cluster.node.host;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;

/**
 * Runs tasks on the thread that reads and writes snapshot files, and their results on the loop. When the node has stopped, both
 * are dropped: a snapshot that is not recorded, or not installed, has no effect.
 * <p>
 * If the disk does not answer for minutes, it has failed: without snapshots the log would grow until it is full.
 */
public final class FileThread {
    private static final int STANDSTILL_MINUTES_MAX = 10;

    private final Executor files;
    private final NodeEventLoop loop;
    private final Consumer<Throwable> onFailure;
    private final ReschedulableTimer minute;
    private long given;
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong steps = new AtomicLong();
    private long stepsBefore;
    private int minutesWithoutStep;

    /** @param onFailure called on the loop if the disk has failed */
    public FileThread(Executor files, NodeEventLoop loop, Consumer<Throwable> onFailure) {
        this.files = files;
        this.loop = loop;
        this.onFailure = onFailure;
        this.minute = new ReschedulableTimer(loop, this::minutePassed);
    }

    /** As {@link #run(Callable, Consumer)}; if the task throws, the disk has failed. */
    public void run(Callable<@Nullable Runnable> task) {
        run(task, onFailure);
    }

    /**
     * From the loop. Tasks run in the order given.
     *
     * @param task returns what runs on the loop afterwards; null for nothing
     * @param failed gets what the task throws, on the loop
     */
    public void run(Callable<@Nullable Runnable> task, Consumer<Throwable> failed) {
        given++;
        awaitMinute();
        execute(files, () -> {
            Runnable result;
            try {
                result = task.call();
            } catch (Throwable e) {
                result = () -> failed.accept(e);
            }
            done.incrementAndGet();
            progressed();
            if (result != null) {
                execute(loop::execute, result);
            }
        });
    }

    public void failed(Throwable cause) {
        onFailure.accept(cause);
    }

    /** From the file thread, during a long task: the disk answers. */
    public void progressed() {
        steps.incrementAndGet();
    }

    public void halt() {
        minute.cancel();
    }

    private void awaitMinute() {
        minute.setToEarlierOf(loop.nowMillis() + TimeUnit.MINUTES.toMillis(1));
    }

    /** Each minute counts once, however late this runs: while the whole process was paused, the disk was not used. */
    private void minutePassed() {
        long now = steps.get();
        minutesWithoutStep = now == stepsBefore ? minutesWithoutStep + 1 : 0;
        stepsBefore = now;
        if (done.get() == given) {
            minutesWithoutStep = 0;
        } else if (minutesWithoutStep > STANDSTILL_MINUTES_MAX) {
            onFailure.accept(new IOException(
                    "the disk has not responded to the writing or reading of a snapshot for " + STANDSTILL_MINUTES_MAX
                            + " minutes"));
        } else {
            awaitMinute();
        }
    }

    private static void execute(Executor executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException e) {
            // The node has stopped.
        }
    }
}
