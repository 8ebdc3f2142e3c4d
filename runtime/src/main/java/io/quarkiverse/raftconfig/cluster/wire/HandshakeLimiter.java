package io.quarkiverse.raftconfig.cluster.wire;

import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsContexts;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsFailure;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/**
 * Limits the number of unidentified connections to a port and the time that each has to identify itself, from the moment TCP
 * accepts it. A server reports a connection only once it speaks its protocol, so it would miss one that sends nothing, or a
 * byte per second.
 * <p>
 * If there are too many of them, the oldest is closed for the newest. A peer needs only a moment to identify itself, so it
 * gets in, however many others occupy the port.
 * <p>
 * A TLS handshake costs milliseconds of CPU before the other end has proved anything. So handshakes begin one after another,
 * as a {@link HandshakePace} allows; a waiting connection costs only its socket and its first bytes. The
 * newest goes first: the oldest have little time left, and serving them first would end in serving none in time. Connections
 * from hosts of peers go before all others, and are closed last.
 */
public final class HandshakeLimiter {
    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".wire.Guard");

    /** A hello takes a few hundred bytes, with all of its HTTP/2 frames. */
    private static final int HANDSHAKE_BYTES_MAX = 64 << 10;

    private final VertxLoop loop;
    private final HandshakePace pace;
    private final int strangersMax;
    private final int handshakeMillisMax;
    private final UnidentifiedConnectionLog log;
    private final Predicate<String> isHostOfPeer;
    private final @Nullable TlsContexts tls;
    /** The unidentified connections, oldest first. On the loop only. */
    private final Map<java.net.SocketAddress, Stranger> strangers = new LinkedHashMap<>();
    private NodeEventLoop.@Nullable Timer nextHandshake;
    private boolean stopped;

    /**
     * @param tls null to speak in plain text only
     * @param isHostOfPeer whether a peer is or was connected from an address
     */
    public HandshakeLimiter(VertxLoop loop, HandshakePace pace, int strangersMax, int handshakeMillisMax,
            @Nullable TlsContexts tls,
            UnidentifiedConnectionLog log, Predicate<String> isHostOfPeer) {
        this.loop = loop;
        this.pace = pace;
        this.strangersMax = strangersMax;
        this.handshakeMillisMax = handshakeMillisMax;
        this.tls = tls;
        this.log = log;
        this.isHostOfPeer = isHostOfPeer;
    }

    /**
     * Watches a new connection until it is {@link #admitted}.
     *
     * @param protocol adds the handlers of the protocol to the pipeline, behind those of TLS. Runs when TLS is established, or
     *        when it is known that there is none
     */
    public void accept(Channel channel, Runnable protocol) {
        if (stopped) {
            // The pipeline is still empty.
            var _ = channel.close();
            return;
        }
        if (strangers.size() >= strangersMax) {
            cutOffOldest();
        }
        java.net.SocketAddress remote = channel.remoteAddress();
        Stranger stranger = new Stranger(channel);
        strangers.put(remote, stranger);
        channel.closeFuture().addListener(closed -> {
            stranger.deadline.cancel();
            strangers.remove(remote, stranger);
        });
        channel.pipeline().addFirst(stranger);
        if (tls == null) {
            protocol.run();
        } else {
            channel.pipeline().addLast(new FirstByte(tls, stranger, protocol));
        }
    }

    /** Closes the unidentified connections, and rejects new ones. Vert.x does not know those that wait for TLS yet. */
    public void stop() {
        stopped = true;
        if (nextHandshake != null) {
            nextHandshake.cancel();
        }
        List.copyOf(strangers.values()).forEach(stranger -> cutOff(stranger.channel, "this node stops"));
    }

    /** The connection from {@code remote} has identified itself, and can stay. */
    public void admitted(java.net.SocketAddress remote) {
        Stranger shown = strangers.remove(remote);
        if (shown != null) {
            shown.deadline.cancel();
        }
    }

    private void cutOffOldest() {
        strangers.values().stream().reduce((first, next) -> next.givesWayBefore(first) ? next : first).ifPresent(first -> {
            admitted(first.channel.remoteAddress());
            cutOff(first.channel, "too many connections have not shown a peer's identity yet");
            log.overloaded(loop.nowMillis(), strangersMax);
        });
    }

    /** Begins the TLS handshakes that are due. */
    private void beginHandshakes() {
        Stranger next = newestWaiting();
        while (next != null) {
            long now = loop.nowMillis();
            long waitMillis = pace.waitMillis(now, next.isPeer);
            if (waitMillis > 0) {
                if (nextHandshake != null) {
                    nextHandshake.cancel();
                }
                nextHandshake = loop.schedule(waitMillis, this::beginHandshakes);
                return;
            }
            pace.begun(now);
            next.begin();
            next = newestWaiting();
        }
    }

    private @Nullable Stranger newestWaiting() {
        return strangers.values().stream().filter(stranger -> stranger.handshake != null)
                .reduce((newest, next) -> next.isPeer || !newest.isPeer ? next : newest).orElse(null);
    }

    /**
     * A connection that has not identified itself. It limits the bytes that it receives, so that a flood ends before it
     * costs much.
     */
    private final class Stranger extends ChannelDuplexHandler {
        private final Channel channel;
        private final String host;
        private final boolean isPeer;
        private NodeEventLoop.Timer deadline;
        private int leftBytes = HANDSHAKE_BYTES_MAX;
        /** The handshake that waits for its turn; null if none does. */
        private @Nullable Runnable handshake;
        private boolean isRejected;

        Stranger(Channel channel) {
            this.channel = channel;
            this.host = ((InetSocketAddress) channel.remoteAddress()).getAddress().getHostAddress();
            this.isPeer = isHostOfPeer.test(host);
            this.deadline = cutOffAfter(handshakeMillisMax);
        }

        private NodeEventLoop.Timer cutOffAfter(long millis) {
            return loop.schedule(millis, () -> cutOff(channel, "its handshake took too long"));
        }

        private void extendDeadline(long millis) {
            if (pace.allowsWaiting()) {
                deadline.cancel();
                deadline = cutOffAfter(millis);
            }
        }

        /** @param other an older one */
        boolean givesWayBefore(Stranger other) {
            if (isPeer != other.isPeer) {
                return other.isPeer;
            }
            return handshake != null && other.handshake == null;
        }

        void await(Runnable turn) {
            handshake = turn;
            // The connection may wait for its turn for as long as the other end does.
            extendDeadline(2L * handshakeMillisMax);
            channel.config().setAutoRead(false);
            beginHandshakes();
        }

        void begin() {
            Runnable turn = handshake;
            handshake = null;
            if (turn != null && channel.isActive()) {
                extendDeadline(handshakeMillisMax);
                turn.run();
                channel.config().setAutoRead(true);
            }
        }

        /** TLS is about to close the connection. */
        void rejected(@Nullable String problem) {
            isRejected = true;
            LOG.debugf("Rejected the TLS handshake from %s: %s", channel.remoteAddress(), problem);
            if (problem != null) {
                log.rejected(loop.nowMillis(), host, problem);
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
            if (!strangers.containsKey(channel.remoteAddress())) {
                context.pipeline().remove(this);
            } else if (message instanceof ByteBuf bytes) {
                leftBytes -= bytes.readableBytes();
                if (leftBytes < 0) {
                    cutOff(channel, "it sent too much before its handshake was done");
                }
                if (leftBytes < 0 || isRejected) {
                    bytes.release();
                    return;
                }
            }
            context.fireChannelRead(message);
        }

        /**
         * A rejected peer should read the reason and then close the connection itself; if it does not, the deadline does. If
         * this end closed while there is something unread, the system would reset the connection, and the peer would lose
         * what it has not read.
         */
        @Override
        public void close(ChannelHandlerContext context, ChannelPromise promise) {
            boolean isToRead = isRejected && channel.isActive();
            var _ = isToRead && channel instanceof DuplexChannel duplex ? duplex.shutdownOutput(promise)
                    : context.close(promise);
        }
    }

    /** Distinguishes TLS from plain text by the first byte, and starts the protocol, which is the same in both. */
    private final class FirstByte extends ChannelInboundHandlerAdapter {
        private final TlsContexts tls;
        private final Stranger stranger;
        private final Runnable protocol;
        private @Nullable ByteBuf held;

        FirstByte(TlsContexts tls, Stranger stranger, Runnable protocol) {
            this.tls = tls;
            this.stranger = stranger;
            this.protocol = protocol;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (held != null && message instanceof ByteBuf more) {
                // Bytes that were read before reading stopped.
                held = Unpooled.wrappedBuffer(held, more);
            } else if (!(message instanceof ByteBuf bytes) || !bytes.isReadable()) {
                ReferenceCountUtil.release(message);
            } else if (bytes.getByte(bytes.readerIndex()) == TlsContexts.FIRST_BYTE) {
                held = bytes;
                stranger.await(() -> secure(context));
            } else if (tls.allowsPlainText()) {
                protocol.run();
                context.fireChannelRead(bytes);
                context.pipeline().remove(this);
            } else {
                bytes.release();
                cutOff(context.channel(), TlsFailure.IN_PLAIN_TEXT);
                log.rejected(loop.nowMillis(), stranger.host, TlsFailure.IN_PLAIN_TEXT);
            }
        }

        private void secure(ChannelHandlerContext context) {
            context.pipeline().addBefore(context.name(), null, tls.handler(false, pace.worker()));
            ByteBuf first = held;
            held = null;
            if (first != null) {
                ChannelHandlerContext beforeTls = context.pipeline().context(stranger);
                beforeTls.fireChannelRead(first);
                beforeTls.fireChannelReadComplete();
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake) {
                if (handshake.isSuccess()) {
                    context.pipeline().remove(this);
                    protocol.run();
                } else {
                    stranger.rejected(TlsFailure.words(handshake.cause()));
                }
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            // A broken connection closes by itself, and TLS closes it after a failure.
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            if (held != null) {
                held.release();
                held = null;
            }
        }
    }

    private static void cutOff(Channel channel, String reason) {
        LOG.debugf("Closed the connection from %s: %s", channel.remoteAddress(), reason);
        // Skip the handlers of HTTP/2, which would first wait for open streams. Nothing has to wait for the result: the channel
        // reports its end itself.
        var _ = channel.pipeline().firstContext().close();
    }
}
