package io.quarkiverse.raftconfig.it.live.beans;

import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerResponse;

/** A bank on the loopback address. Each path before the operation is another branch of it. */
final class BankServer implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger connections = new AtomicInteger();
    private final BlockingQueue<HttpServerResponse> unanswered = new LinkedBlockingQueue<>();
    private final HttpServer server = vertx.createHttpServer().connectionHandler(it -> {
        connections.incrementAndGet();
        it.closeHandler(closed -> connections.decrementAndGet());
    }).requestHandler(request -> {
        if (request.path().endsWith("/echo") || request.path().endsWith("/level")) {
            request.response().end(request.path() + " " + request.getHeader("X-Tenant"));
        } else {
            unanswered.add(request.response().setChunked(true));
        }
    }).listen(0, "127.0.0.1").toCompletionStage().toCompletableFuture().join();

    String address(String branch) {
        return "http://127.0.0.1:" + server.actualPort() + "/" + branch;
    }

    int connections() {
        return connections.get();
    }

    /** The response to the next request that is not an echo. */
    HttpServerResponse nextResponse() {
        return Objects.requireNonNull(await().atMost(ONE_MINUTE).until(unanswered::poll, Objects::nonNull));
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
