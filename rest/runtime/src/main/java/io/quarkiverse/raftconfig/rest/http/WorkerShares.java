package io.quarkiverse.raftconfig.rest.http;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

/**
 * Gives each login a few worker threads at a time; its further tasks wait. With a thread for each of its requests, one login
 * could take nearly all processor time from the event loops and from Raft. All logins together leave some threads for plans and
 * short tasks, and take turns at the others. A task must not wait for another one. Thread-safe.
 */
final class WorkerShares {
    private final Executor workers;
    private final int threadsOfEach;
    private final int threadsOfAll;
    /** The login that has waited longest for its turn comes first. */
    private final Map<String, Share> shares = new LinkedHashMap<>();
    private int running;

    private static final class Share {
        final String login;
        final Queue<Runnable> waiting = new ArrayDeque<>();
        int running;

        Share(String login) {
            this.login = login;
        }
    }

    private record Turn(Share share, Runnable task) {
    }

    WorkerShares(Executor workers, int threadsOfEach, int threadsOfAll) {
        this.workers = workers;
        this.threadsOfEach = threadsOfEach;
        this.threadsOfAll = threadsOfAll;
    }

    void execute(String login, Runnable task) {
        synchronized (this) {
            shares.computeIfAbsent(login, Share::new).waiting.add(task);
        }
        startNext();
    }

    private void startNext() {
        Turn turn = nextTurn();
        if (turn != null) {
            workers.execute(() -> {
                try {
                    turn.task.run();
                } finally {
                    end(turn.share);
                    startNext();
                }
            });
        }
    }

    /** Null if no task may start now. */
    private synchronized @Nullable Turn nextTurn() {
        Share share = running == threadsOfAll ? null
                : shares.values().stream().filter(it -> !it.waiting.isEmpty() && it.running < threadsOfEach).findFirst()
                        .orElse(null);
        if (share == null) {
            return null;
        }
        running++;
        share.running++;
        shares.remove(share.login);
        shares.put(share.login, share);
        return new Turn(share, share.waiting.remove());
    }

    private synchronized void end(Share share) {
        running--;
        if (--share.running == 0 && share.waiting.isEmpty()) {
            shares.remove(share.login);
        }
    }
}
