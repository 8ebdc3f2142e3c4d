package io.quarkiverse.raftconfig.cluster.node;

import java.util.ArrayDeque;
import java.util.Deque;

/** Closes what a start has opened, if the start fails. Not thread-safe. */
public final class FailedStartCleanup {
    private final Deque<Runnable> steps = new ArrayDeque<>();

    public void add(Runnable cleanup) {
        steps.push(cleanup);
    }

    /** @param cleanup closes everything that was added so far */
    public void replaceAllBy(Runnable cleanup) {
        steps.clear();
        add(cleanup);
    }

    /** Runs all, the last first. What they throw is added to {@code failure}, which stays the reason that the operator sees. */
    public void runAfter(Throwable failure) {
        while (!steps.isEmpty()) {
            try {
                steps.pop().run();
            } catch (RuntimeException | Error e) {
                // A store that has failed may throw the same exception again.
                if (!e.equals(failure)) {
                    failure.addSuppressed(e);
                }
            }
        }
    }
}
