package io.quarkiverse.raftconfig.cluster.node;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;

/**
 * The three threads of a node beside its loop. They are daemon threads, so that a disk that does not answer can't keep a
 * process alive: what was acknowledged is durable, whenever the process ends.
 */
public final class NodeThreads {
    private final ExecutorService store = thread("raft-config-store");
    private final ExecutorService files = thread("raft-config-files");
    private final ExecutorService notifier = thread("raft-config-notifier");

    public NodeExecutors executors() {
        return new NodeExecutors(store, files, notifier,
                () -> List.of(store, files, notifier).forEach(ExecutorService::shutdown));
    }

    /** Waits, after {@link NodeExecutors#close}, until all three have ended; returns false after the timeout. */
    public boolean awaitEnd(long timeoutMillis) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        for (ExecutorService thread : List.of(store, files, notifier)) {
            if (!thread.awaitTermination(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return false;
            }
        }
        return true;
    }

    private static ExecutorService thread(String name) {
        return new ThreadPoolExecutor(1, 1, 0, TimeUnit.NANOSECONDS, new LinkedBlockingQueue<>(),
                task -> daemon(name, task));
    }

    /** A thread that does not keep the process from ending. It is not started yet. */
    public static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
