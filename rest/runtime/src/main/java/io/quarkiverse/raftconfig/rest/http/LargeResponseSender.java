package io.quarkiverse.raftconfig.rest.http;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.rest.compat.HttpInternals;
import io.quarkiverse.raftconfig.writes.client.SharedPermits;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;

/**
 * Sends responses that may be as large as the store. Each of them stays in memory until the client has received it, so only a
 * few are sent at a time. Quarkus REST does not report when a client has received a response. So this class writes the body
 * itself, and closes connections that accept nothing.
 */
final class LargeResponseSender {
    private static final int AT_ONCE = 2;
    private static final int PART_BYTES = 64 << 10;

    private final SharedPermits permits = new SharedPermits(AT_ONCE);
    private final Function<ResponseBuilder, Response> withHeaders;
    private final StreamIntervals intervals;

    LargeResponseSender(Function<ResponseBuilder, Response> withHeaders, StreamIntervals intervals) {
        this.withHeaders = withHeaders;
        this.intervals = intervals;
    }

    /** Sends a body of bytes. Completes when it is sent; Quarkus REST then ends the response. Fails if nothing was sent. */
    Uni<ResponseBuilder> send(RoutingContext request, SharedPermits.Account account, Supplier<ResponseBuilder> response) {
        Context context = request.vertx().getOrCreateContext();
        return Uni.createFrom().deferred(() -> {
            if (!permits.tryAcquire(account)) {
                throw new LimitExceeded(LimitExceeded.Kind.TOO_MANY_REQUESTS,
                        "This node is sending too many large responses. Retry later");
            }
            // A client that disconnects cancels this. Memoizing keeps the permit until the response in memory is complete.
            return Uni.createFrom().item(response).runSubscriptionOn(Infrastructure.getDefaultWorkerPool())
                    .emitOn(task -> context.runOnContext(on -> task.run())).flatMap(made -> write(request, made))
                    .onTermination().invoke(() -> permits.release(account)).memoize().indefinitely();
        });
    }

    private Uni<ResponseBuilder> write(RoutingContext request, ResponseBuilder made) {
        HttpServerResponse response = request.response();
        if (request.request().method().equals(HttpMethod.HEAD)) {
            return Uni.createFrom().item(made);
        } else if (response.closed()) {
            // The client disconnected before an end handler was registered.
            return Uni.createFrom().item(Response.ok());
        }
        Response whole = withHeaders.apply(made);
        byte[] bytes = (byte[]) whole.getEntity();
        whole.getStringHeaders().forEach((String name, List<String> values) -> response.putHeader(name, values));
        response.putHeader("Content-Length", String.valueOf(bytes.length));
        return Uni.createFrom().completionStage(new Writing(request, bytes).begin(intervals)).map(ended -> Response.ok());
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
