package io.quarkiverse.raftconfig.rest.http;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.vertx.core.Context;
import io.vertx.core.Vertx;

/**
 * Gives each login a few worker threads at a time; its further tasks wait. With a thread for each of its requests, one login
 * could take nearly all processor time from the event loops and from Raft. A task must not wait for another one. Thread-safe.
 */
final class WorkerShares {
    private final Executor workers;
    private final int threadsOfEach;
    private final Map<String, Share> shares = new HashMap<>();

    private static final class Share {
        final Queue<Runnable> waiting = new ArrayDeque<>();
        int running;
    }

    WorkerShares(Executor workers, int threadsOfEach) {
        this.workers = workers;
        this.threadsOfEach = threadsOfEach;
    }

    void execute(String login, Runnable task) {
        Runnable start = () -> workers.execute(() -> {
            try {
                task.run();
            } finally {
                Runnable next = next(login);
                if (next != null) {
                    next.run();
                }
            }
        });
        // A worker of Quarkus gets the context of the thread that starts it, and that must be the one of this request.
        Context context = Vertx.currentContext();
        if (!mustWait(login, context == null ? start : () -> context.runOnContext(on -> start.run()))) {
            start.run();
        }
    }

    private synchronized boolean mustWait(String login, Runnable laterStart) {
        Share share = shares.computeIfAbsent(login, first -> new Share());
        if (share.running == threadsOfEach) {
            return share.waiting.add(laterStart);
        }
        share.running++;
        return false;
    }

    /** The start of the task that takes the place of one that has ended; null if none waits. */
    private synchronized @Nullable Runnable next(String login) {
        Share share = shares.getOrDefault(login, new Share());
        Runnable next = share.waiting.poll();
        if (next == null && --share.running == 0) {
            shares.remove(login);
        }
        return next;
    }
}
