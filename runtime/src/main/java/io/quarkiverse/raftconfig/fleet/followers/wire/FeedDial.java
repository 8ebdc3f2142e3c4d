package io.quarkiverse.raftconfig.fleet.followers.wire;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsContexts;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsFailure;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport.UnreachableException;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport.UnreachableException.Kind;

/**
 * Tries the addresses of one name in random order, one after another, until a node answers that this one can follow. Runs on
 * the loop.
 */
final class FeedDial {
    private static final int CONNECT_MILLIS_MAX = 3000;
    private static final String SECRET = "peer.secret";
    private static final String TOKENS = ". A follow token must be made from the secret of those nodes. With "
            + "quarkus.raft-config.followers.shared-token=false, they only accept tokens for one application";
    /** Most often an HTTP server has answered. */
    private static final String WITHOUT_TLS = "it answers without TLS, so the port is probably wrong. Use the "
            + "quarkus.raft-config.followers.port of the members, such as 7431, and not the port of their console. If the port is "
            + "right, the members run without TLS";

    private final VertxLoop loop;
    private final @Nullable TlsContexts tls;
    private final FeedSettings settings;
    private final ChannelGroup channels;
    private final Queue<InetSocketAddress> left;
    private final CompletableFuture<FeedLink> outcome;
    private String reason = "its host name can't be resolved";
    /** Why this node and the one at an address don't trust each other; null if that has not happened. */
    private @Nullable String rejection;
    private boolean hasConnected;

    FeedDial(VertxLoop loop, @Nullable TlsContexts tls, FeedSettings settings, ChannelGroup channels,
            List<InetSocketAddress> addresses, CompletableFuture<FeedLink> outcome) {
        this.loop = loop;
        this.tls = tls;
        this.settings = settings;
        this.channels = channels;
        List<InetSocketAddress> shuffled = new ArrayList<>(addresses);
        Collections.shuffle(shuffled);
        this.left = new ArrayDeque<>(shuffled);
        this.outcome = outcome;
    }

    void start() {
        InetSocketAddress next = left.poll();
        if (next == null) {
            outcome.completeExceptionally(rejection != null ? new UnreachableException(rejection, Kind.REJECTED)
                    : new UnreachableException(reason, hasConnected ? Kind.FAILED : Kind.DOWN));
        } else {
            connect(next, tls);
        }
    }

    private void failed(String why) {
        reason = why;
        start();
    }

    private void connect(InetSocketAddress address, @Nullable TlsContexts encryption) {
        Attempt attempt = new Attempt(address, encryption);
        new Bootstrap().group(loop.netty()).channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX).option(ChannelOption.TCP_NODELAY, true)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channels.add(channel);
                    }
                }).connect(address).addListener(connected -> {
                    if (connected.isSuccess()) {
                        hasConnected = true;
                        attempt.begin(((ChannelFuture) connected).channel());
                    } else {
                        failed("the connection attempt failed");
                    }
                });
    }

    private final class Attempt implements TcpFeedLink.Owner {
        private final InetSocketAddress address;
        private final @Nullable TlsContexts encryption;
        private NodeEventLoop.@Nullable Timer deadline;

        Attempt(InetSocketAddress address, @Nullable TlsContexts encryption) {
            this.address = address;
            this.encryption = encryption;
        }

        void begin(Channel channel) {
            if (encryption != null) {
                channel.pipeline().addLast(encryption.handler(true, loop.worker()));
            }
            TcpFeedLink link = TcpFeedLink.begin(channel, encryption, settings.silenceMillisMax(), this);
            // The other end has as much time, which begins a moment later there.
            deadline = loop.schedule(2L * settings.handshakeMillisMax(), () -> link.end("it does not answer", null));
        }

        @Override
        public void established(TcpFeedLink link) {
            end();
            if (!outcome.complete(link)) {
                link.close();
            }
        }

        @Override
        public void failed(@Nullable String why, @Nullable Throwable cause) {
            end();
            if (encryption != null && encryption.allowsPlainText() && cause != null
                    && TlsContexts.wasAnsweredInPlainText(cause)) {
                connect(address, null);
                return;
            }
            String ofTls = TlsFailure.words(cause);
            if (ofTls != null && ofTls.contains(SECRET)) {
                rejection = ofTls.equals(TlsFailure.IN_PLAIN_TEXT) ? WITHOUT_TLS : withAdviceOnTokens(ofTls);
                FeedDial.this.failed(rejection);
            } else if (ofTls != null) {
                // Such as an expired certificate of the member: that is an outage of the store.
                FeedDial.this.failed(ofTls);
            } else if (why != null) {
                FeedDial.this.failed(why);
            } else {
                FeedDial.this.failed(encryption == null ? TlsFailure.UNANSWERED : "it closed the connection without an answer");
            }
        }

        private void end() {
            if (deadline != null) {
                deadline.cancel();
            }
        }
    }

    /** Completes advice that was written for peers. */
    static String withAdviceOnTokens(String problem) {
        return problem.contains(SECRET) ? problem + TOKENS : problem;
    }
}
