package io.quarkiverse.raftconfig.it.quarkus4;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.compat.HttpInternals;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** We could not resolve Quarkus REST for Quarkus 4, so this is Vert.x alone. */
class HttpInternalsTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @Test
    void asksForABodyAndPassesItOn() throws Exception {
        String answer = answerTo(request -> {
            HttpInternals.writeContinue(request.response());
            HttpInternals.setBody(request, Buffer.buffer("read before"));
            request.next();
        });

        assertThat(answer).startsWith("HTTP/1.1 100 Continue").endsWith("read before");
    }

    @Test
    void disconnectsAClientBeforeTheResponseEnds() throws Exception {
        String answer = answerTo(request -> {
            request.response().setChunked(true).write("begun");
            HttpInternals.disconnect(request);
        });

        assertThat(answer).doesNotContain("\r\n0\r\n");
    }

    /** All that the server sends until it closes the connection. */
    private String answerTo(Handler<RoutingContext> first) throws Exception {
        Router router = Router.router(vertx);
        router.route().handler(first);
        router.route().handler(request -> request.response().end(request.body().buffer()));
        int port = vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").toCompletionStage()
                .toCompletableFuture().get(60, TimeUnit.SECONDS).actualPort();
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.setSoTimeout(60_000);
            client.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII));
            return new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
