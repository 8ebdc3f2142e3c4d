package io.quarkiverse.raftconfig.fleet.followers.wire;

import static io.quarkiverse.raftconfig.cluster.wire.http2.PeerTransportTest.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.cluster.wire.WireSettings;
import io.quarkiverse.raftconfig.cluster.wire.http2.TransportNode;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.SecretCredentials;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsContexts;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.smallrye.mutiny.unchecked.Unchecked;

/** What the links between followers and the nodes that serve them carry, and how they end: over real sockets on loopback. */
@Tag("slow")
class FeedTransportTest {
    private static final PeerSecurity TLS = new PeerSecurity(
            SecretCredentials.withFollowers("the secret of all nodes in these tests", null, new NodeId("a")), false);

    private final List<FeedNode> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(FeedNode::close);
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void carriesFramesInOrderInBothDirections(boolean encrypted) {
        // given a follower
        FeedNode source = node(encrypted ? TLS : PeerSecurity.NONE).open();
        FeedNode.End there = node(encrypted ? TLS : PeerSecurity.NONE).follow(source);
        FeedNode.End here = accepted(source);

        // when both ends send frames of all sizes
        Random random = new Random(7);
        List<byte[]> frames = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            byte[] frame = new byte[i == 0 ? FeedLink.FRAME_BYTES_MAX : 1 + random.nextInt(1 << random.nextInt(17))];
            random.nextBytes(frame);
            frames.add(frame);
        }
        here.run(() -> frames.forEach(here.link::send));
        there.run(() -> frames.forEach(there.link::send));

        // then each receives them as they were sent
        soon().until(() -> there.frames.size() == frames.size() && here.frames.size() == frames.size());
        assertThat(there.frames).usingElementComparator(Arrays::compare).isEqualTo(frames);
        assertThat(here.frames).usingElementComparator(Arrays::compare).isEqualTo(frames);
    }

    @Test
    void sendsNoFrameThatTheOtherEndWouldReject() {
        FeedNode source = node(PeerSecurity.NONE).open();
        FeedNode.End end = node(PeerSecurity.NONE).follow(source);

        for (int length : new int[] { 0, FeedLink.FRAME_BYTES_MAX + 1 }) {
            assertThatThrownBy(() -> end.send(new byte[length])).hasRootCauseInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void sendsTheFramesOfOneTurnTogether() throws IOException {
        FeedNode source = node(PeerSecurity.NONE).open();
        try (Socket socket = greeted(source)) {
            FeedNode.End end = accepted(source);
            InputStream in = socket.getInputStream();

            int arrivedDuringTurn = end.call(Unchecked.supplier(() -> {
                end.link.send(new byte[] { 7 });
                end.link.send(new byte[] { 8 });
                return in.available();
            }));

            assertThat(arrivedDuringTurn).isZero();
            assertThat(in.readNBytes(10)).containsExactly(0, 0, 0, 1, 7, 0, 0, 0, 1, 8);
        }
    }

    @Test
    void reportsWhenASlowFollowerHasRoomAgain() throws IOException {
        // given a follower that reads nothing
        FeedNode source = node(PeerSecurity.NONE).open();
        try (Socket socket = greeted(source)) {
            FeedNode.End end = accepted(source);

            // when more is sent than the buffers of the system hold, then the link stays full
            int sent = 100;
            end.run(() -> Collections.nCopies(sent, new byte[FeedLink.FRAME_BYTES_MAX]).forEach(end.link::send));
            assertThat(end.call(end.link::isFull)).isTrue();
            assertThat(end.events).isEmpty();

            // and it has room once the follower has read, and nothing is lost
            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (int i = 0; i < sent; i++) {
                assertThat(in.readInt()).isEqualTo(FeedLink.FRAME_BYTES_MAX);
                in.readFully(new byte[FeedLink.FRAME_BYTES_MAX]);
            }
            soon().untilAsserted(() -> assertThat(end.events).containsExactly("room"));
            assertThat(end.call(end.link::isFull)).isFalse();
        }
    }

    @Test
    void bothEndsKnowThatALinkHasEnded() {
        // given two links to one node
        FeedNode source = node(TLS).open();
        FeedNode follower = node(TLS);
        FeedNode.End one = follower.follow(source);
        FeedNode.End first = accepted(source);
        FeedNode.End other = follower.follow(source);

        // when this node sends a last frame and closes the first
        first.run(() -> {
            first.link.send(new byte[] { 1 });
            first.link.close();
        });

        // then the follower gets the frame, and then the end
        soon().untilAsserted(() -> assertThat(one.events).containsExactly("it closed the connection"));
        assertThat(one.frames).containsExactly(new byte[] { 1 });

        // and the other link lasts until the node stops
        assertThat(other.events).isEmpty();
        source.onLoop(source.transport::close);
        soon().untilAsserted(() -> assertThat(other.events).containsExactly("it closed the connection"));
        assertThat(first.events).isEmpty();
    }

    @Test
    void endsLinksWhoseOtherEndIsSilentOrReadsNothing() throws IOException {
        // given links that may be silent for 18 seconds, with a silent follower, one that only sends, and a good one.
        // That one sends a sign of life after 12 seconds, so the machine may stall for six
        FeedSettings impatient = FeedNode.settings(0, 18_000);
        FeedNode source = node("a", impatient).open();
        FeedNode follower = node("b", impatient);
        try (Socket silent = greeted(source)) {
            FeedNode.End toSilent = accepted(source);
            try (Socket deaf = greeted(source)) {
                soon().until(() -> source.accepted.size() == 2);
                FeedNode.End toDeaf = source.accepted.get(1);
                FeedNode.End good = follower.follow(source);
                toDeaf.run(() -> {
                    for (int i = 0; i < 100; i++) {
                        toDeaf.link.send(new byte[FeedLink.FRAME_BYTES_MAX]);
                    }
                });

                // when time passes, then the first two are closed
                DataOutputStream out = new DataOutputStream(deaf.getOutputStream());
                soon().until(() -> {
                    try {
                        out.writeInt(0);
                    } catch (SocketException e) {
                        return true;
                    }
                    return !toDeaf.events.isEmpty();
                });
                soon().untilAsserted(() -> assertThat(toDeaf.events).containsExactly("it reads nothing"));
                soon().untilAsserted(() -> assertThat(toSilent.events).containsExactly("nothing was heard of it"));
                assertThat(silent.getInputStream().readAllBytes()).as("signs of life").containsOnly(0);

                // and the good one stays, although nothing is sent
                assertThat(good.events).isEmpty();
            }
        }
    }

    @Test
    void isNotHarmedByGarbage() throws IOException {
        // given a follower
        FeedNode source = node(TLS).open();
        FeedNode.End follower = node(TLS).follow(source);
        FeedNode plain = node(PeerSecurity.NONE).open();
        FeedNode.End inPlainText = node(PeerSecurity.NONE).follow(plain);

        // when garbage arrives, some of it behind a proper greeting or the first byte of TLS
        Random random = new Random(3);
        for (int i = 0; i < 40; i++) {
            byte[] garbage = new byte[1 + random.nextInt(4000)];
            random.nextBytes(garbage);
            garbage[0] = i % 4 == 0 ? TlsContexts.FIRST_BYTE : garbage[0];
            try (Socket socket = i % 2 == 0 ? new Socket(InetAddress.getLoopbackAddress(), source.port()) : greeted(plain)) {
                socket.getOutputStream().write(garbage);
            } catch (IOException e) {
                // Closed while it was still being written.
            }
        }

        // then the links still work
        for (FeedNode.End end : List.of(follower, inPlainText)) {
            FeedNode at = end == follower ? source : plain;
            FeedNode.End first = accepted(at);
            first.send(new byte[] { 5 });
            soon().untilAsserted(() -> assertThat(end.frames).containsExactly(new byte[] { 5 }));
            assertThat(end.events).isEmpty();
        }
        assertThat(source.accepted).hasSize(1);
    }

    @Test
    void acceptsOnlySoManyFollowers() {
        // given a node with room for 2
        FeedNode source = node("a", new FeedSettings("127.0.0.1", 0, 2, 100, 30_000, 30_000)).open();
        FeedNode follower = node(PeerSecurity.NONE);
        FeedNode.End first = follower.follow(source);
        follower.follow(source);

        // when a third one comes, then it is rejected
        assertThat(follower.failureAt(source.address())).contains("closed the connection without an answer");

        // until another one leaves
        first.run(first.link::close);
        soon().ignoreExceptions().until(() -> follower.follow(source).events.isEmpty());
    }

    @Test
    void triesAllAddressesOfAName() {
        // given a name with four addresses, two of which have a node behind them
        FeedNode one = node(PeerSecurity.NONE).open();
        FeedNode other = node("b", new FeedSettings("127.0.0.3", one.port(), 100, 100, 30_000, 30_000)).open();
        FeedNode follower = new FeedNode(PeerSecurity.NONE, List.of("127.0.0.1", "127.0.0.2", "127.0.0.3", "127.0.0.4"));
        nodes.add(follower);

        // when it is dialled again and again, then it always leads to one of them, and not always to the same
        int dialled = 0;
        while (one.accepted.isEmpty() || other.accepted.isEmpty()) {
            assertThat(follower.dial("shop-followers:" + one.port()).events).isEmpty();
            assertThat(++dialled).isLessThan(100);
        }
    }

    @Test
    void resolvesANameToTheAddressesOfItsLinks() {
        FeedNode source = node(PeerSecurity.NONE).open();
        FeedNode follower = new FeedNode(PeerSecurity.NONE, List.of("127.0.0.1"));
        nodes.add(follower);
        String name = "shop-followers:" + source.port();

        assertThat(follower.onLoop(() -> follower.transport.resolve(name))).containsExactly(source.address());
        assertThat(follower.dial(name).link.address()).isEqualTo(source.address());
        assertThat(follower.onLoop(() -> follower.transport.resolve("no-port"))).isEmpty();
    }

    @Test
    void aClosedPortKeepsItsLinks() {
        FeedNode source = node(PeerSecurity.NONE).open();
        FeedNode follower = node(PeerSecurity.NONE);
        FeedNode.End there = follower.follow(source);
        FeedNode.End here = accepted(source);

        here.run(source.transport::closePort);

        soon().ignoreExceptions().until(() -> follower.unreachableAt(source.address()).isDown());
        here.send(new byte[] { 5 });
        soon().untilAsserted(() -> assertThat(there.frames).containsExactly(new byte[] { 5 }));
    }

    @Test
    void handshakesThatStallDelayNoFollower() throws IOException {
        // given more connections than handshakes may be in progress, each with only the first byte of TLS
        FeedNode source = node(TLS).open();
        List<Socket> stalled = new ArrayList<>();
        try {
            for (int i = 0; i < 20; i++) {
                stalled.add(new Socket(InetAddress.getLoopbackAddress(), source.port()));
                stalled.get(i).getOutputStream().write(TlsContexts.FIRST_BYTE);
            }

            // then a follower gets in while they are still open
            assertThat(node(TLS).follow(source).events).isEmpty();
            stalled.getFirst().setSoTimeout(1);
            assertThatThrownBy(() -> stalled.getFirst().getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    @Test
    void saysWhyNobodyCanBeFollowed() throws IOException {
        FeedNode follower = node(PeerSecurity.NONE);
        FeedNode gone = new FeedNode("b", PeerSecurity.NONE).open();
        gone.close();

        assertThat(follower.failureAt("localhost:" + gone.port())).isEqualTo("the connection attempt failed");
        FeedNode nowhere = new FeedNode(PeerSecurity.NONE, List.of());
        nodes.add(nowhere);
        assertThat(nowhere.failureAt("shop-followers:1")).isEqualTo("its host name can't be resolved");
        assertThatThrownBy(() -> follower.dial("no-port")).hasRootCauseInstanceOf(IllegalArgumentException.class);

        // and where nobody answers
        FeedNode hasty = node("c", new FeedSettings("127.0.0.1", 0, 100, 100, 50, 30_000));
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(hasty.failureAt("127.0.0.1:" + silent.getLocalPort())).isEqualTo("it does not answer");
        }

        // and at the port for peers, where some versions of Vert.x answer in HTTP/1 and others not at all
        WireSettings impatient = new WireSettings("127.0.0.1", 0, 500, 300, 3000, 8 << 20, 256);
        try (TransportNode member = new TransportNode("m", 1, null, impatient).open()) {
            assertThat(follower.failureAt(member.address()))
                    .containsAnyOf("closed the connection without an answer", "leads to another port");
        }
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> answered = CompletableFuture.runAsync(() -> answerInHttp(server));
            assertThat(follower.failureAt("127.0.0.1:" + server.getLocalPort())).contains("leads to another port");
            answered.join();
        }
        try (TransportNode member = new TransportNode("m", 1, null, TransportNode.settings(), TransportNode.tls("m")).open()) {
            assertThat(node(TLS).failureAt(member.address())).contains("leads to another port");
        }
    }

    private static void answerInHttp(ServerSocket server) {
        try (Socket socket = server.accept()) {
            socket.getOutputStream().write("HTTP/1.0 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A follower that has sent the greeting and an empty frame, and has read the greeting of the other end. */
    private static Socket greeted(FeedNode source) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), source.port());
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(TcpFeedLink.PROTOCOL.length());
        out.writeBytes(TcpFeedLink.PROTOCOL);
        out.writeInt(0);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        assertThat(in.readNBytes(in.readInt())).asString().isEqualTo(TcpFeedLink.PROTOCOL);
        return socket;
    }

    private static FeedNode.End accepted(FeedNode source) {
        soon().until(() -> !source.accepted.isEmpty());
        return source.accepted.getFirst();
    }

    private FeedNode node(PeerSecurity security) {
        FeedNode node = new FeedNode("a", security);
        nodes.add(node);
        return node;
    }

    private FeedNode node(String id, FeedSettings settings) {
        FeedNode node = new FeedNode(id, PeerSecurity.NONE, settings);
        nodes.add(node);
        return node;
    }
}
