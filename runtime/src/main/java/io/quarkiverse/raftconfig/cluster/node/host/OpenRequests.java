package io.quarkiverse.raftconfig.cluster.node.host;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Requests that are not answered yet. Each ends at its deadline at the latest. Lives on the loop. */
public final class OpenRequests {
    private final RequestDeadlines deadlines;
    private final Set<Consumer<String>> open = new LinkedHashSet<>();

    public OpenRequests(RequestDeadlines deadlines) {
        this.deadlines = deadlines;
    }

    /**
     * @param late why the request ends at the deadline
     * @param end completes {@code answer}, for this reason; another object for each request
     */
    public void add(CompletableFuture<?> answer, long deadlineMillis, String late, Consumer<String> end) {
        open.add(end);
        ThresholdTaskQueue.Slot deadline = deadlines.add(deadlineMillis, () -> end.accept(late));
        var _ = answer.whenComplete((done, failure) -> {
            open.remove(end);
            deadlines.remove(deadline);
        });
    }

    public int size() {
        return open.size();
    }

    public void endAll(String reason) {
        List.copyOf(open).forEach(end -> end.accept(reason));
    }
}
