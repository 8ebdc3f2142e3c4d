package io.quarkiverse.raftconfig.cluster.node;

import java.util.ArrayDeque;
import java.util.Deque;

/** Closes what a start has opened, if the start fails. Not thread-safe. */
public final class Cleanups {
    private final Deque<Runnable> cleanups = new ArrayDeque<>();

    public void add(Runnable cleanup) {
        cleanups.push(cleanup);
    }

    /** @param cleanup closes everything that was added so far */
    public void replaceAllBy(Runnable cleanup) {
        cleanups.clear();
        add(cleanup);
    }

    /** Runs all, the last first. What they throw is added to {@code failure}, which stays the reason that the operator sees. */
    public void runAfter(Throwable failure) {
        while (!cleanups.isEmpty()) {
            try {
                cleanups.pop().run();
            } catch (RuntimeException | Error e) {
                // A store that has failed may throw the same exception again.
                if (!e.equals(failure)) {
                    failure.addSuppressed(e);
                }
            }
        }
    }
}
