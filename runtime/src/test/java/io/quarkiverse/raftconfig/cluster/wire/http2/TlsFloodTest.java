package io.quarkiverse.raftconfig.cluster.wire.http2;

import static io.quarkiverse.raftconfig.cluster.wire.http2.PeerTransportTest.awaitConnected;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.wire.WireSettings;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.messages.Logged;

/** A TLS handshake costs milliseconds of CPU before a client has shown anything. */
class TlsFloodTest {
    private static final int PER_SECOND = 1000;
    private static final int HANDSHAKES_PER_SECOND = 50;
    private static final long FLOOD_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final List<TransportNode> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(TransportNode::close);
    }

    @Test
    void peersGoBeforeStrangers() throws Exception {
        // given two connected nodes that answer each other
        TransportNode a = node("a");
        TransportNode b = node("b");
        b.connectTo(a);
        awaitConnected(a, b);
        b.answers = (from, request) -> CompletableFuture.completedFuture(new PeerResponse.Done());

        // when strangers begin a thousand TLS connections a second with one of them, from another host
        try (Logged logged = Logged.forOperators()) {
            Flood flood = new Flood(a.port());
            long beginMillis = a.loop.nowMillis();
            flood.start();
            while (flood.isAlive()) {
                // then the peers still get answers
                for (int i = 0; i < 50; i++) {
                    a.request(b, new PeerRequest.ReadIndex(60_000), 60_000).get(60, TimeUnit.SECONDS);
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
                }

                // and a peer that has to connect anew goes before the strangers: no attempt fails
                b.call(() -> {
                    Objects.requireNonNull(b.transport.peers.connection(a.replica.node())).close("for this test");
                    return null;
                });
                awaitConnected(a, b);
            }
            assertThat(b.reasons).filteredOn(it -> it.startsWith("a: ")).containsOnly("a: for this test");

            // and few strangers got a handshake, or a line in the log
            long handshakesMax = 1 + (a.loop.nowMillis() - beginMillis) * HANDSHAKES_PER_SECOND / 1000;
            assertThat(flood.opened.get()).isGreaterThan(PER_SECOND);
            assertThat(flood.answered.get()).isLessThanOrEqualTo((int) handshakesMax);
            assertThat(logged.messages()).hasSizeLessThan(5);
        }
    }

    private TransportNode node(String id) {
        WireSettings settings = TransportNode.settings(Ports.free(), 60_000);
        TransportNode node = new TransportNode(id, 1, null, settings, TransportNode.tls(id)).open();
        nodes.add(node);
        return node;
    }

    /** Each sends the first message of a handshake, and nothing more. */
    static final class Flood extends Thread {
        private static final int OPEN_MAX = 1000;

        private final InetSocketAddress target;
        private final byte[] clientHello;
        private final Queue<SocketChannel> open = new ArrayDeque<>();
        final AtomicInteger opened = new AtomicInteger();
        final AtomicInteger answered = new AtomicInteger();

        Flood(int port) throws Exception {
            this.target = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            SSLEngine engine = SSLContext.getDefault().createSSLEngine();
            engine.setUseClientMode(true);
            ByteBuffer first = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), first);
            this.clientHello = new byte[first.flip().remaining()];
            first.get(clientHello);
            setDaemon(true);
        }

        @Override
        public void run() {
            long start = System.nanoTime();
            for (long now = start; now - start < FLOOD_NANOS || opened.get() <= PER_SECOND; now = System.nanoTime()) {
                if (opened.get() < (now - start) * PER_SECOND / 1_000_000_000L) {
                    open();
                } else {
                    LockSupport.parkNanos(200_000);
                }
            }
            open.forEach(this::end);
        }

        private void open() {
            opened.incrementAndGet();
            try {
                SocketChannel stranger = SocketChannel.open();
                open.add(stranger);
                stranger.setOption(StandardSocketOptions.SO_REUSEADDR, true);
                stranger.bind(new InetSocketAddress("127.0.0.2", 0));
                stranger.connect(target);
                stranger.configureBlocking(false);
                stranger.write(ByteBuffer.wrap(clientHello));
            } catch (IOException e) {
                // Cut off while it was still talking.
            }
            if (open.size() > OPEN_MAX) {
                end(open.remove());
            }
        }

        private void end(SocketChannel stranger) {
            try (stranger) {
                if (stranger.read(ByteBuffer.allocate(100)) > 0) {
                    answered.incrementAndGet();
                }
            } catch (IOException e) {
                // Reset.
            }
        }
    }
}
