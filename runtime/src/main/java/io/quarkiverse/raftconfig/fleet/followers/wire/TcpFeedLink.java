package io.quarkiverse.raftconfig.fleet.followers.wire;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.cluster.wire.tls.ApplicationToken;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerCredentials;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsContexts;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsFailure;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * One end of a link: frames with their length in front, over TLS or plain TCP. The first frame in each direction is the name
 * of the protocol. An empty frame only shows that its sender is alive.
 */
final class TcpFeedLink extends ChannelInboundHandlerAdapter implements FeedLink {
    /** What happens to a link before it has a listener. All calls on the loop. */
    interface Owner {
        /** The other end speaks the protocol. Its certificate was accepted before. */
        void established(TcpFeedLink link);

        /**
         * The connection ended before it was established.
         *
         * @param reason in plain words; null if the other end just closed it
         * @param cause null if there was no exception
         */
        void failed(@Nullable String reason, @Nullable Throwable cause);
    }

    /** Also for ALPN. A later version of the protocol has another name. */
    static final String PROTOCOL = "raft-config-follow/1";

    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".wire.TcpFeedLink");
    private static final byte[] GREETING = PROTOCOL.getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ALIVE = new byte[0];
    private static final int LENGTH_BYTES = 4;
    private static final String OTHER_PROTOCOL = "it does not speak the protocol of a followers' port. Perhaps the address "
            + "leads to another port, or the node has a later version";
    /** A link is checked so often within the time that the other end may be silent. */
    private static final int CHECKS = 3;

    private final Channel channel;
    private final @Nullable TlsContexts tls;
    private final Owner owner;
    private boolean isEstablished;
    /** The fields from here to {@link #port} are known once the link is established. */
    private boolean isEncrypted;
    private @Nullable String tokenKey;
    private boolean mayServe;
    private @Nullable String name;
    private String host = "";
    private int port;
    private boolean isClosed;
    /** Whether the last check has found nothing written, and has not sent a sign of life. */
    private boolean wasIdle;
    private int checksWithoutProgress;
    private @Nullable Listener listener;
    /** Why the link ended; null while that is unknown. */
    private @Nullable String reason;
    private @Nullable Throwable cause;

    private TcpFeedLink(Channel channel, @Nullable TlsContexts tls, Owner owner) {
        this.channel = channel;
        this.tls = tls;
        this.owner = owner;
    }

    /**
     * Lets {@code channel} speak the protocol.
     *
     * @param tls null if the channel is in plain text
     */
    static TcpFeedLink begin(Channel channel, @Nullable TlsContexts tls, int silenceMillisMax, Owner owner) {
        // Before TLS: what counts is whether the system takes the bytes, not whether they are encrypted.
        channel.pipeline().addFirst(new IdleStateHandler(true, silenceMillisMax, silenceMillisMax / CHECKS, 0,
                TimeUnit.MILLISECONDS));
        TcpFeedLink link = new TcpFeedLink(channel, tls, owner);
        // The frames of one turn of the loop share a TLS record and a system call, so a busy node does less for each.
        channel.pipeline()
                .addLast(new FlushConsolidationHandler(FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true));
        // FlowControlHandler keeps frames that arrive before the link has a listener.
        channel.pipeline().addLast(new LengthFieldBasedFrameDecoder(LENGTH_BYTES + FRAME_BYTES_MAX, 0, LENGTH_BYTES, 0,
                LENGTH_BYTES), new FlowControlHandler(), link);
        link.write(GREETING);
        return link;
    }

    private void write(byte[] frame) {
        // On the heap, where the JDK encrypts. A failure also closes the channel, which is reported.
        var _ = channel.writeAndFlush(
                channel.alloc().heapBuffer(LENGTH_BYTES + frame.length).writeInt(frame.length).writeBytes(frame));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf frame = (ByteBuf) message;
        try {
            if (!isClosed && !isEstablished) {
                greeted(ByteBufUtil.getBytes(frame));
            } else if (!isClosed && listener != null && frame.isReadable()) {
                listener.received(ByteBufUtil.getBytes(frame));
            }
        } finally {
            frame.release();
        }
    }

    private void greeted(byte[] greeting) {
        if (!Arrays.equals(greeting, GREETING)) {
            end(OTHER_PROTOCOL, null);
            return;
        }
        isEstablished = true;
        SslHandler encrypted = channel.pipeline().get(SslHandler.class);
        X509Certificate[] chain = encrypted == null ? null : TlsContexts.chain(encrypted.engine().getSession());
        List<String> names = chain == null ? List.of() : PeerCredentials.dnsNames(chain[0]);
        name = names.size() == 1 && NodeId.isValid(names.getFirst()) ? names.getFirst() : null;
        host = ((InetSocketAddress) channel.remoteAddress()).getAddress().getHostAddress();
        port = ((InetSocketAddress) channel.remoteAddress()).getPort();
        isEncrypted = chain != null;
        tokenKey = chain == null ? null : ApplicationToken.keyIn(chain[0]);
        mayServe = tls == null || chain == null || (tokenKey == null && tls.trustsAsServer(chain));
        channel.config().setAutoRead(false);
        owner.established(this);
    }

    @Override
    public void listen(Listener receiver) {
        if (listener != null) {
            throw new IllegalStateException("the link has a listener");
        }
        listener = receiver;
        channel.eventLoop().execute(() -> {
            if (channel.isActive()) {
                channel.config().setAutoRead(true);
            } else {
                reportEnd();
            }
        });
    }

    @Override
    public void send(byte[] frame) {
        if (frame.length == 0 || frame.length > FRAME_BYTES_MAX) {
            throw new IllegalArgumentException("a frame of " + frame.length + " bytes");
        }
        if (!isClosed && channel.isActive()) {
            write(frame);
        }
    }

    @Override
    public boolean isFull() {
        return !channel.isWritable();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        // Later: this is also called within send.
        channel.eventLoop().execute(() -> {
            if (!isClosed && listener != null && channel.isActive() && channel.isWritable()) {
                listener.hasRoom();
            }
        });
    }

    @Override
    public boolean mayServe() {
        return mayServe;
    }

    @Override
    public boolean isEncrypted() {
        return isEncrypted;
    }

    @Override
    public @Nullable String tokenKey() {
        return tokenKey;
    }

    @Override
    public @Nullable String name() {
        return name;
    }

    @Override
    public String host() {
        return host;
    }

    @Override
    public String address() {
        return new HostAndPort(host, port).toString();
    }

    /**
     * The other end should read what was sent, and then close the connection itself; if it does not, {@link #check} does. If
     * this end closed while there is something unread, the system would reset the connection, and the other end would lose
     * what it has not read.
     */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            channel.config().setAutoRead(true);
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> {
                var _ = ((DuplexChannel) channel).shutdownOutput();
            });
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent idle) {
            check(idle.state());
        } else if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
            note("the connection was broken", handshake.cause());
        }
    }

    /** Called when nothing was read for the longest time allowed, or nothing written for a part of it. */
    private void check(IdleState idle) {
        if (idle == IdleState.READER_IDLE) {
            end("nothing was heard of it", null);
        } else if (isClosed) {
            end("it did not close the connection", null);
        } else if (channel.unsafe().outboundBuffer().totalPendingWriteBytes() == 0) {
            checksWithoutProgress = 0;
            // Every other check is often enough, and halves the cost of a standby link.
            wasIdle = !wasIdle;
            if (!wasIdle) {
                write(ALIVE);
            }
        } else if (++checksWithoutProgress >= CHECKS) {
            end("it reads nothing", null);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (failure instanceof IOException || TlsFailure.words(failure) != null) {
            end("the connection was broken", failure);
        } else if (failure instanceof DecoderException) {
            end(isEstablished ? "it sent bytes that are not of the protocol" : OTHER_PROTOCOL, failure);
        } else {
            LOG.error("A frame of a link with a follower can't be processed", failure);
            end("this node can't process what it sent", failure);
        }
    }

    /** Closes the connection at once. */
    void end(String why, @Nullable Throwable failure) {
        note(why, failure);
        var _ = channel.close();
    }

    /** The first reason is the cause of all others. */
    private void note(String why, @Nullable Throwable failure) {
        if (reason == null) {
            reason = why;
            cause = failure;
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (!isEstablished) {
            owner.failed(reason, cause);
        } else {
            reportEnd();
        }
    }

    private void reportEnd() {
        if (!isClosed && listener != null) {
            isClosed = true;
            listener.ended(reason == null ? "it closed the connection" : reason);
        }
    }
}
