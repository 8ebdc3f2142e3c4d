package io.quarkiverse.raftconfig.cluster.wire;

import java.net.InetSocketAddress;

import org.jspecify.annotations.Nullable;

import io.netty.channel.Channel;
import io.quarkiverse.raftconfig.compat.DedicatedVertx;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;

/** An HTTP server with a {@link HandshakeLimiter}. Vert.x reports a connection only once it speaks HTTP. */
public final class HandshakeLimitedServer {
    private final VertxLoop loop;
    private final HandshakeLimiter limiter;
    private final HttpServer http;
    /** The listening channel; null until the port opens. */
    private volatile @Nullable Channel acceptor;

    public HandshakeLimitedServer(VertxLoop loop, HttpServerOptions options, HandshakeLimiter limiter) {
        this.loop = loop;
        this.limiter = limiter;
        this.http = loop.vertx().createHttpServer(options);
    }

    public Future<HttpServer> listen(Handler<HttpConnection> connected, Handler<HttpServerRequest> requested) {
        loop.guard(new DedicatedVertx.Door() {
            @Override
            public void opens(Channel port) {
                acceptor = port;
            }

            @Override
            public void accept(Channel channel, Runnable protocol) {
                limiter.accept(channel, protocol);
            }
        });
        return http.connectionHandler(connected).requestHandler(requested).listen();
    }

    /**
     * Stops accepting, lets the loop handle what was accepted, and then closes. Vert.x alone would first remove its
     * connection handlers: a connection that arrives then makes Netty log a warning.
     */
    public void closeInOrder(Runnable closed) {
        limiter.stop();
        if (acceptor == null) {
            http.close().onComplete(ignored -> closed.run());
        } else {
            acceptor.close().addListener(ignored -> loop.execute(() -> http.close().onComplete(done -> closed.run())));
        }
    }

    /** See {@link HandshakeLimiter#admitted}. */
    public void admitted(SocketAddress remote) {
        limiter.admitted(new InetSocketAddress(remote.hostAddress(), remote.port()));
    }
}
