package io.quarkiverse.raftconfig.fleet.followers.wire;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.Future;
import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.cluster.wire.HandshakeLimiter;
import io.quarkiverse.raftconfig.cluster.wire.HandshakePace;
import io.quarkiverse.raftconfig.cluster.wire.UnidentifiedConnectionLog;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.SecretCredentials;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsContexts;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Links over TLS 1.3 or plain TCP: see {@link TcpFeedLink} for the protocol, and {@link SecretCredentials} for who may
 * connect. It needs a loop of its own, so that followers delay no message of the algorithm.
 */
public final class TcpFeedTransport implements FeedTransport {
    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".wire.TcpFeedTransport");
    /** Many followers may come at once, for instance when another node stops. */
    private static final int BACKLOG = 4096;

    private final VertxLoop loop;
    private final FeedSettings settings;
    private final @Nullable TlsContexts tls;
    private final HandshakeLimiter limiter;
    private final Function<InetSocketAddress, Future<List<InetSocketAddress>>> resolver;
    /** The port and all connections. Those that come after {@link #close} are closed at once. */
    private final ChannelGroup channels;
    private @Nullable Channel listening;
    private int served;

    /**
     * @param loop which nothing else uses
     * @param security with {@link SecretCredentials}, or those from certificate files
     * @param self the name of this node, for the log
     */
    public TcpFeedTransport(VertxLoop loop, FeedSettings settings, PeerSecurity security, NodeId self) {
        this(loop, settings, security, self, address -> loop.names().resolveAll(address));
    }

    /** @param resolver finds all addresses of a host */
    TcpFeedTransport(VertxLoop loop, FeedSettings settings, PeerSecurity security, NodeId self,
            Function<InetSocketAddress, Future<List<InetSocketAddress>>> resolver) {
        this.loop = loop;
        this.settings = settings;
        this.tls = TlsContexts.of(security, TcpFeedLink.PROTOCOL);
        // Followers come from anywhere.
        this.limiter = new HandshakeLimiter(loop, new HandshakePace.ByWork(loop.nowMillis(), loop.worker(), System::nanoTime),
                settings.strangersMax(), settings.handshakeMillisMax(), tls,
                new UnidentifiedConnectionLog(self, "followers' port", "followers.port", FeedDial::withAdviceOnTokens),
                host -> false);
        this.resolver = resolver;
        this.channels = new DefaultChannelGroup(loop.netty(), true);
    }

    @Override
    public CompletionStage<Integer> open(Consumer<FeedLink> accepted) {
        CompletableFuture<Integer> opened = new CompletableFuture<>();
        ServerBootstrap port = new ServerBootstrap().group(loop.netty()).channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG).option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channels.add(channel);
                        limiter.accept(channel, () -> begin(channel, accepted));
                    }
                });
        // Without the brackets of IPv6.
        String host = new HostAndPort(settings.host(), settings.port()).host();
        ChannelFuture binding = port.bind(new InetSocketAddress(host, settings.port()));
        binding.addListener(done -> {
            if (done.isSuccess()) {
                listening = binding.channel();
                channels.add(binding.channel());
                opened.complete(((InetSocketAddress) binding.channel().localAddress()).getPort());
            } else {
                opened.completeExceptionally(RaftConfigLog.LOG.followersPortNotOpened(settings.port(), settings.host(),
                        String.valueOf(done.cause().getMessage()), done.cause()));
            }
        });
        return opened;
    }

    /** The other end may follow: it has shown a certificate, unless it speaks in plain text. */
    private void begin(Channel channel, Consumer<FeedLink> accepted) {
        if (served >= settings.linksMax()) {
            LOG.debugf("Closed the connection from %s: there are %d already", channel.remoteAddress(), served);
            var _ = channel.close();
            return;
        }
        served++;
        channel.closeFuture().addListener(closed -> served--);
        SocketAddress remote = channel.remoteAddress();
        TcpFeedLink.begin(channel, tls, settings.silenceMillisMax(), new TcpFeedLink.Owner() {
            @Override
            public void established(TcpFeedLink link) {
                limiter.admitted(remote);
                accepted.accept(link);
            }

            @Override
            public void failed(@Nullable String reason, @Nullable Throwable cause) {
                LOG.debugf(cause, "The connection from %s ended early: %s", remote, reason);
            }
        });
    }

    @Override
    public CompletionStage<FeedLink> dial(String address) {
        HostAndPort parsed = HostAndPort.parse(address);
        CompletableFuture<FeedLink> outcome = new CompletableFuture<>();
        resolver.apply(InetSocketAddress.createUnresolved(parsed.host(), parsed.port())).addListener(
                (Future<List<InetSocketAddress>> resolved) -> loop.execute(() -> {
                    if (resolved.isSuccess()) {
                        new FeedDial(loop, tls, settings, channels, resolved.getNow(), outcome).start();
                    } else {
                        outcome.completeExceptionally(
                                new UnreachableException("its host name can't be resolved", UnreachableException.Kind.DOWN));
                    }
                }));
        return outcome;
    }

    @Override
    public CompletionStage<List<String>> resolve(String address) {
        HostAndPort parsed;
        try {
            parsed = HostAndPort.parse(address);
        } catch (IllegalArgumentException e) {
            // Another node has referred this one to it.
            return CompletableFuture.completedFuture(List.of());
        }
        CompletableFuture<List<String>> numeric = new CompletableFuture<>();
        resolver.apply(InetSocketAddress.createUnresolved(parsed.host(), parsed.port()))
                .addListener((Future<List<InetSocketAddress>> resolved) -> numeric.complete(!resolved.isSuccess() ? List.of()
                        : resolved.getNow().stream()
                                .map(it -> new HostAndPort(it.getAddress().getHostAddress(), it.getPort()).toString())
                                .toList()));
        return numeric;
    }

    @Override
    public void closePort() {
        limiter.stop();
        if (listening != null) {
            var _ = listening.close();
        }
    }

    @Override
    public CompletionStage<Void> close() {
        limiter.stop();
        CompletableFuture<Void> closed = new CompletableFuture<>();
        channels.close().addListener(done -> closed.complete(null));
        return closed;
    }
}
