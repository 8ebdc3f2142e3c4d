package io.quarkiverse.raftconfig.compat;

import java.net.InetSocketAddress;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.resolver.AddressResolverGroup;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;

/**
 * A Vert.x instance with one event loop, separate from that of the application. This class hides the differences between
 * Vert.x 4 and 5: some of their methods look the same, but call internal classes in other packages, or have another return
 * type.
 */
public abstract class DedicatedVertx {
    /** Decides when a new connection begins to speak its protocol. */
    @FunctionalInterface
    public interface Door {
        /**
         * Called on the event loop, for each connection that a port accepts.
         *
         * @param protocol adds the handlers of the protocol at the end of the pipeline
         */
        void accept(Channel channel, Runnable protocol);

        /** Called with the listening channel of a port, before that accepts a connection. */
        default void opens(Channel port) {
        }
    }

    private volatile @Nullable Door door;

    public abstract Vertx vertx();

    public abstract EventLoop eventLoop();

    /** Runs {@code task} as a task of Vert.x. Only on the event loop. */
    public abstract void dispatch(Runnable task);

    /** The worker thread on which Vert.x computes TLS handshakes. */
    public abstract Executor worker();

    /** Resolves host names as Vert.x does. */
    public abstract AddressResolverGroup<InetSocketAddress> names();

    public abstract HttpClient client(HttpClientOptions options, PoolOptions pool);

    /** The options of a request to {@code server}. The caller adds its host and port, as written in a URI. */
    public abstract RequestOptions requestTo(SocketAddress server);

    /** Lets {@code door} decide about the connections of all ports that are opened from now on. */
    public void guard(Door door) {
        this.door = door;
    }

    /** Called for each port before it is opened. */
    protected void opens(ServerBootstrap port) {
        Door guarded = door;
        ChannelHandler protocol = port.config().childHandler();
        if (guarded != null) {
            port.handler(new ChannelInitializer<>() {
                @Override
                protected void initChannel(Channel listening) {
                    guarded.opens(listening);
                }
            });
            port.childHandler(new ChannelInitializer<>() {
                @Override
                protected void initChannel(Channel channel) {
                    guarded.accept(channel, () -> channel.pipeline().addLast(protocol));
                }
            });
        }
    }
}
