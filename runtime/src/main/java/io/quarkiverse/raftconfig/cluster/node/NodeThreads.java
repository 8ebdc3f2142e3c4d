package io.quarkiverse.raftconfig.cluster.node;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/**
 * The threads of a node beside its loop: three that always exist, and workers that end when they are idle. They are daemon
 * threads, so that a disk that does not answer can't keep a process alive: what was acknowledged is durable, whenever the
 * process ends.
 */
public final class NodeThreads {
    /** The most worker threads at a time. */
    public static final int WORKERS_MAX = 16;

    private final ExecutorService store = thread("raft-config-store");
    private final ExecutorService files = thread("raft-config-files");
    private final ExecutorService notifier = thread("raft-config-notifier");
    private final ThreadPoolExecutor workers = new ThreadPoolExecutor(WORKERS_MAX, WORKERS_MAX, 1, TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(), this::worker);
    private volatile ClassLoader application = Thread.currentThread().getContextClassLoader();
    private volatile boolean hasLostTask;

    public NodeThreads() {
        workers.allowCoreThreadTimeOut(true);
    }

    public NodeExecutors executors() {
        return new NodeExecutors(guarded(store), guarded(files), guarded(notifier), guarded(workers),
                () -> List.of(store, files, notifier).forEach(ExecutorService::shutdown));
    }

    /** New workers get this as their context class loader. */
    public void useClassLoader(ClassLoader ofApplication) {
        application = ofApplication;
    }

    /** Whether a task has ended with an {@link Error}, usually because the heap was full. Nothing repeats such a task. */
    public boolean hasLostTask() {
        return hasLostTask;
    }

    /** A failed task must not end its thread, because the process may be unable to create another one. */
    private Executor guarded(Executor threads) {
        return task -> threads.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                if (e instanceof Error) {
                    hasLostTask = true;
                }
                RaftConfigLog.LOG.taskFailed(Thread.currentThread().getName(), e);
            }
        });
    }

    /** Waits, after {@link NodeExecutors#close}, until the three have ended; returns false after the timeout. */
    public boolean awaitEnd(long timeoutMillis) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        for (ExecutorService thread : List.of(store, files, notifier)) {
            if (!thread.awaitTermination(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return false;
            }
        }
        return true;
    }

    /** It starts at once, so that no task depends on the creation of a thread. */
    private static ExecutorService thread(String name) {
        ThreadPoolExecutor one = new ThreadPoolExecutor(1, 1, 0, TimeUnit.NANOSECONDS, new LinkedBlockingQueue<>(),
                task -> daemon(name, task));
        one.prestartCoreThread();
        return one;
    }

    private Thread worker(Runnable task) {
        Thread thread = daemon("raft-config-worker", task);
        thread.setContextClassLoader(application);
        return thread;
    }

    /** A thread that does not keep the process from ending. It is not started yet. */
    public static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
