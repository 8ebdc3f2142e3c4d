package io.quarkiverse.raftconfig.writes.steps;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quarkiverse.raftconfig.writes.model.WriteContext;

/**
 * One step of the {@link Writer}. It passes the write to the next step, ends it with a result, or rejects it with an exception.
 *
 * @param <R> the result of the whole pipeline
 */
@FunctionalInterface
interface WriteStep<R> {
    /** @param next the steps after this one */
    CompletableFuture<R> run(PendingWrite pending, WriteContext context, Pipeline<R> next);

    /** Steps that are joined in their order. */
    @FunctionalInterface
    interface Pipeline<R> {
        CompletableFuture<R> run(PendingWrite pending, WriteContext context);
    }

    /** Runs {@code steps} in their order, and then {@code last}. */
    static <R> Pipeline<R> join(List<WriteStep<R>> steps, Pipeline<R> last) {
        if (steps.isEmpty()) {
            return last;
        }
        WriteStep<R> first = steps.get(0);
        Pipeline<R> next = join(steps.subList(1, steps.size()), last);
        return (pending, context) -> first.run(pending, context, next);
    }
}
