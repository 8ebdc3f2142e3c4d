package io.quarkiverse.raftconfig.rest.http;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import jakarta.ws.rs.core.Response;

import io.quarkiverse.raftconfig.rest.compat.HttpInternals;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;

/**
 * Sends large responses, which stay in memory until the client has received them. Their {@link MemoryClaim} must last as long,
 * but Quarkus REST does not report when a client has received a response. So this class writes the body itself, and closes
 * connections that accept nothing.
 */
public final class LargeResponseSender {
    /** Quarkus REST sends a response up to this size, so that it can compress it, and filters can add headers. */
    private static final int SMALL_BYTES_MAX = 1 << 20;
    private static final int PART_BYTES = 64 << 10;

    private final StreamIntervals intervals;

    public LargeResponseSender(StreamIntervals intervals) {
        this.intervals = intervals;
    }

    /** What Quarkus REST still has to send: {@code whole}, or nothing once its body is sent. Called on any thread. */
    public Uni<Response> sendIfLarge(RoutingContext request, Response whole) {
        if (!(whole.getEntity() instanceof byte[] bytes) || bytes.length <= SMALL_BYTES_MAX
                || request.request().method().equals(HttpMethod.HEAD)) {
            return Uni.createFrom().item(whole);
        }
        Context context = request.vertx().getOrCreateContext();
        return Uni.createFrom().completionStage(() -> write(request, whole, bytes))
                .runSubscriptionOn(task -> context.runOnContext(on -> task.run()))
                .map(sent -> Response.status(whole.getStatus()).build());
    }

    private CompletionStage<Void> write(RoutingContext request, Response whole, byte[] bytes) {
        HttpServerResponse response = request.response();
        if (response.closed()) {
            // The client disconnected before an end handler was registered.
            return CompletableFuture.allOf();
        }
        whole.getStringHeaders().forEach((String name, List<String> values) -> response.putHeader(name, values));
        response.setStatusCode(whole.getStatus()).putHeader("Content-Length", String.valueOf(bytes.length));
        return new Writing(request, bytes).begin(intervals);
    }

    /** Writes one body, on the event loop of the connection. */
    private static final class Writing {
        private final RoutingContext request;
        private final HttpServerResponse response;
        private final byte[] bytes;
        private final CompletableFuture<Void> end = new CompletableFuture<>();
        private int written;
        private boolean all;
        private int writtenBefore;

        Writing(RoutingContext request, byte[] bytes) {
            this.request = request;
            this.response = request.response();
            this.bytes = bytes;
        }

        CompletionStage<Void> begin(StreamIntervals intervals) {
            long timer = request.vertx().setPeriodic(intervals.stuck().toMillis(), id -> closeIfStuck());
            request.addEndHandler(ended -> end.complete(null));
            // Vert.x can call the drain handler during a write.
            response.drainHandler(drained -> request.vertx().runOnContext(later -> write()));
            write();
            return end.whenComplete((ended, never) -> request.vertx().cancelTimer(timer));
        }

        private void write() {
            while (!end.isDone() && !all && !response.writeQueueFull()) {
                int length = Math.min(PART_BYTES, bytes.length - written);
                var sent = response.write(Buffer.buffer(length).appendBytes(bytes, written, length));
                written += length;
                all = written == bytes.length;
                if (all) {
                    sent.onComplete(last -> end.complete(null));
                }
            }
        }

        private void closeIfStuck() {
            if (written == writtenBefore) {
                HttpInternals.disconnect(request);
                end.complete(null);
            }
            writtenBefore = written;
        }
    }
}
