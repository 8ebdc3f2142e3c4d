package io.quarkiverse.raftconfig.cluster.wire;

import java.net.InetSocketAddress;

import org.jspecify.annotations.Nullable;

import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;

/** An HTTP server with a {@link Guard}. Vert.x reports a connection only once it speaks HTTP. */
final class GuardedServer {
    private final VertxLoop loop;
    private final Guard guard;
    private final HttpServer http;
    /** The listening channel; known from the first connection on. */
    private @Nullable Channel acceptor;

    GuardedServer(VertxLoop loop, HttpServerOptions options, Guard guard) {
        this.loop = loop;
        this.guard = guard;
        this.http = loop.vertx().createHttpServer(options);
    }

    Future<HttpServer> listen(Handler<HttpConnection> connected, Handler<HttpServerRequest> requested) {
        loop.guard((channel, protocol) -> {
            acceptor = channel.parent();
            guard.accept(channel, protocol);
        });
        return http.connectionHandler(connected).requestHandler(requested).listen();
    }

    /**
     * Stops accepting, lets the loop handle what was accepted, and then closes. Vert.x alone would first remove its
     * connection handlers: a connection that arrives then makes Netty log a warning.
     */
    void closeInOrder(Runnable closed) {
        guard.stop();
        if (acceptor == null) {
            http.close().onComplete(ignored -> closed.run());
        } else {
            acceptor.close().addListener(ignored -> loop.execute(() -> http.close().onComplete(done -> closed.run())));
        }
    }

    /** See {@link Guard#admitted}. */
    void admitted(SocketAddress remote) {
        guard.admitted(new InetSocketAddress(remote.hostAddress(), remote.port()));
    }
}
