package io.quarkiverse.raftconfig.writes.client;

import java.util.concurrent.Executor;
import java.util.function.Function;

import io.smallrye.mutiny.Uni;

/**
 * Replaces {@link Uni#emitOn} for a result that may be a rejection. If the subscriber cancels while a failure waits for the
 * executor, as it does when a client closes its connection, Mutiny logs that failure as an error. Mutiny discards an item
 * silently, so this class passes a failure to the executor as an item.
 */
public final class ResultDelivery {
    private ResultDelivery() {
    }

    /** For {@link Uni#plug}. */
    public static <T> Function<Uni<T>, Uni<T>> on(Executor executor) {
        return result -> result.onItemOrFailure()
                .<Uni<T>> transform(
                        (item, failure) -> failure == null ? Uni.createFrom().item(item) : Uni.createFrom().failure(failure))
                .emitOn(executor).flatMap(outcome -> outcome);
    }
}
