package io.quarkiverse.raftconfig.compat;

import java.net.InetSocketAddress;
import java.util.concurrent.Executor;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.EventLoop;
import io.netty.resolver.AddressResolverGroup;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TcpConfig;

/** {@link DedicatedVertx} for Vert.x 5.2, which Quarkus 4 uses. */
final class DedicatedVertx5 extends DedicatedVertx {
    private final VertxInternal vertx;
    private final ContextInternal context;

    DedicatedVertx5(VertxOptions options, NamedThreadFactory threads) {
        VertxBootstrap builder = VertxBootstrap.create().options(options);
        builder.threadFactory(threads);
        builder.transport(new NioTransport() {
            @Override
            public void configure(TcpConfig options, boolean domainSocket, ServerBootstrap port) {
                super.configure(options, domainSocket, port);
                opens(port);
            }
        });
        this.vertx = (VertxInternal) builder.init().vertx();
        this.context = vertx.getOrCreateContext();
    }

    @Override
    public Vertx vertx() {
        return vertx;
    }

    @Override
    public EventLoop eventLoop() {
        return context.nettyEventLoop();
    }

    @Override
    public void dispatch(Runnable task) {
        context.dispatch(task);
    }

    @Override
    public Executor worker() {
        return vertx.internalWorkerPool().executor();
    }

    @Override
    public AddressResolverGroup<InetSocketAddress> names() {
        return vertx.nameResolver().nettyAddressResolverGroup();
    }

    @Override
    public HttpClient client(HttpClientOptions options, PoolOptions pool) {
        return vertx.createHttpClient(options, pool);
    }

    @Override
    public RequestOptions requestTo(SocketAddress server) {
        // As a server, it accepts no IPv6 address (5.2.3); as a host in brackets, it does.
        return new RequestOptions();
    }
}
