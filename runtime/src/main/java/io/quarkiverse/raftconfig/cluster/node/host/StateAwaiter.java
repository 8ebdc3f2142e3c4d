package io.quarkiverse.raftconfig.cluster.node.host;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Waits until the state of this node meets a condition, such as an applied entry or a revision. Each wait completes with null
 * on success, else with the reason why it ended. Lives on the loop.
 */
public final class StateAwaiter {
    private final OpenRequests open;
    private final ThresholdTaskQueue byIndex = new ThresholdTaskQueue();
    private final ThresholdTaskQueue byRevision = new ThresholdTaskQueue();
    private final Set<Runnable> checks = new LinkedHashSet<>();
    private long appliedIndex;
    private long revision;

    public StateAwaiter(RequestDeadlines deadlines) {
        this.open = new OpenRequests(deadlines);
    }

    public CompletableFuture<@Nullable String> untilIndex(long index, long deadlineMillis) {
        return until(index, appliedIndex, byIndex, deadlineMillis);
    }

    public CompletableFuture<@Nullable String> untilRevision(long wanted, long deadlineMillis) {
        return until(wanted, revision, byRevision, deadlineMillis);
    }

    private CompletableFuture<@Nullable String> until(long wanted, long reached, ThresholdTaskQueue tasks,
            long deadlineMillis) {
        if (reached >= wanted) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<@Nullable String> wait = begin(deadlineMillis);
        ThresholdTaskQueue.Slot slot = tasks.add(wanted, () -> wait.complete(null));
        var _ = wait.whenComplete((reason, failure) -> tasks.remove(slot));
        return wait;
    }

    /** @param condition checked now and after each step of the node */
    public CompletableFuture<@Nullable String> until(BooleanSupplier condition, long deadlineMillis) {
        if (condition.getAsBoolean()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<@Nullable String> wait = begin(deadlineMillis);
        Runnable check = () -> {
            if (condition.getAsBoolean()) {
                wait.complete(null);
            }
        };
        checks.add(check);
        var _ = wait.whenComplete((reason, failure) -> checks.remove(check));
        return wait;
    }

    private CompletableFuture<@Nullable String> begin(long deadlineMillis) {
        CompletableFuture<@Nullable String> wait = new CompletableFuture<>();
        open.add(wait, deadlineMillis, "the timeout expired", wait::complete);
        return wait;
    }

    public int open() {
        return open.size();
    }

    public void published(long lastApplied, long revision) {
        appliedIndex = lastApplied;
        this.revision = revision;
        endReached();
    }

    private void endReached() {
        byIndex.runThrough(appliedIndex);
        byRevision.runThrough(revision);
    }

    /** To be called after each step, when the status of the node is up to date. */
    public void checkConditions() {
        List.copyOf(checks).forEach(Runnable::run);
    }

    /** Ends all waits: what is not shown by now will not be. */
    public void endAll(String reason) {
        // A callback may call this before the other callbacks have run.
        endReached();
        open.endAll(reason);
    }
}
