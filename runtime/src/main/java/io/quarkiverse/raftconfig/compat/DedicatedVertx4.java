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
import io.vertx.core.impl.ContextInternal;
import io.vertx.core.impl.VertxBuilder;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.impl.transports.JDKTransport;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.SocketAddress;

/** {@link DedicatedVertx} for Vert.x 4.5, which Quarkus 3 uses. */
final class DedicatedVertx4 extends DedicatedVertx {
    private final VertxInternal vertx;
    private final ContextInternal context;

    DedicatedVertx4(VertxOptions options, NamedThreadFactory threads) {
        VertxBuilder builder = new VertxBuilder(options);
        builder.threadFactory(threads);
        builder.findTransport(new JDKTransport() {
            @Override
            public void configure(NetServerOptions options, boolean domainSocket, ServerBootstrap port) {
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
        return vertx.getInternalWorkerPool().executor();
    }

    @Override
    public AddressResolverGroup<InetSocketAddress> names() {
        return vertx.nettyAddressResolverGroup();
    }

    @Override
    public HttpClient client(HttpClientOptions options, PoolOptions pool) {
        return vertx.createHttpClient(options, pool);
    }

    @Override
    public RequestOptions requestTo(SocketAddress server) {
        return new RequestOptions().setServer(server);
    }
}
