package io.quarkiverse.raftconfig.rest.http;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.writes.client.ResultDelivery;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;

/**
 * Runs the work of a request on the workers of the node. Those of the application may all be blocked, and that is when people
 * need this API. For long tasks, see {@link MemoryClaim#workers}. Call these methods on a thread of the request.
 */
public final class RequestWorkers {
    private RequestWorkers() {
    }

    /** For short tasks. */
    public static Executor of(Node node) {
        return inThisContext(node.workers());
    }

    /** The outcome of {@code stage}, on a thread that may block. */
    public static <T> Uni<T> outcomeOf(Node node, Supplier<CompletionStage<T>> stage) {
        return Uni.createFrom().completionStage(stage).plug(ResultDelivery.on(of(node)));
    }

    /** The Vert.x context has the event loop of the request, its trace and its fields for the log. */
    static Executor inThisContext(Executor workers) {
        Context context = Vertx.currentContext();
        return context == null ? workers : task -> workers.execute(() -> QuarkusCompat.CURRENT.runIn(context, task));
    }
}
