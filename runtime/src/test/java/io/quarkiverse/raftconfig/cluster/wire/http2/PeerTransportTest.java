package io.quarkiverse.raftconfig.cluster.wire.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.ThreadsOfNodes;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.wire.WireSettings;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.StorageId;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.MessageCodec;

/** How nodes find each other, lose each other and speak: over real sockets on loopback. */
public class PeerTransportTest {
    private static final ClusterId ONE = new ClusterId(1, 1);

    private final List<TransportNode> nodes = new ArrayList<>();
    /** Holds up loops that are to seem dead. */
    private final CountDownLatch release = new CountDownLatch(1);

    @AfterEach
    void closeAll() {
        release.countDown();
        nodes.forEach(TransportNode::close);
    }

    @Test
    void carriesMessagesInBothDirections() {
        // given two nodes of which one dials the other
        TransportNode a = node("a");
        TransportNode b = node("b");
        b.connectTo(a);
        awaitConnected(a, b);

        // when both send
        var ping = new Message.Heartbeat(a.replica, b.replica, 3, 1, 0);
        var pong = new Message.HeartbeatResponse(b.replica, a.replica, 3, 1);
        a.send(ping);
        b.send(pong);

        // then both receive, and neither has to wait
        soon().untilAsserted(() -> assertThat(b.messages).containsExactly(ping));
        soon().untilAsserted(() -> assertThat(a.messages).containsExactly(pong));
        assertThat(b.notConnected()).isEmpty();
        assertThat(a.connected).containsExactly(b.replica + " of null");
    }

    @Test
    void keepsTheOrderOfWhatItCarries() {
        // given two connected nodes
        TransportNode a = node("a");
        TransportNode b = node("b");
        b.connectTo(a);
        awaitConnected(a, b);

        // when one sends much within one turn of its loop
        List<Message> sent = new ArrayList<>();
        for (int i = 1; i <= 5000; i++) {
            sent.add(new Message.Heartbeat(a.replica, b.replica, 3, i, 0));
        }
        a.call(() -> {
            sent.forEach(a.transport::send);
            return null;
        });

        // then all arrives, in order
        soon().untilAsserted(() -> assertThat(b.messages).hasSize(sent.size()));
        assertThat(b.messages).isEqualTo(sent);
    }

    @Test
    void tellsThatAnAnswerIsTooLarge() throws Exception {
        // given two connected nodes, of which one has an answer that fits into no message
        TransportNode a = node("a");
        TransportNode b = node("b");
        b.connectTo(a);
        awaitConnected(a, b);
        b.answers = (from, request) -> CompletableFuture
                .completedFuture(new PeerResponse.ProposalApplied(1, Bytes.wrap(new byte[FrameFormat.MESSAGE_BYTES_MAX])));

        // when it gets a request, then the sender does not wait for the timeout
        assertThat(a.request(b, new PeerRequest.ReadIndex(60_000), 60_000).get(60, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(PeerResponse.Failed.class,
                        failed -> assertThat(failed.kind()).isEqualTo(RequestFailure.OUTCOME_UNKNOWN));
    }

    @Test
    void findsWhoeverIsAtAnAddress() {
        // given a node of which another knows the address and nothing else
        TransportNode a = node("a");
        TransportNode b = node("b");

        // when the other seeks it
        b.call(() -> {
            b.transport.seek(List.of("127.0.0.1:1", a.address()));
            return null;
        });

        // then both are connected, and each has identified the other
        awaitConnected(a, b);
        assertThat(b.connected).containsExactly(a.replica + " of null");
        assertThat(a.connected).containsExactly(b.replica + " of null");
    }

    /** As where all have the same list of addresses to ask at. */
    @Test
    void knowsItselfWhereItSeeksOthers() throws IOException {
        // given a node that seeks others at two addresses, of which one is its own
        TransportNode a = node("a");
        TransportNode b = node("b");
        try (Logged logged = Logged.forOperators(); Relay toItself = new Relay(a.port()); Relay toOther = new Relay(b.port())) {
            a.call(() -> {
                a.transport.seek(List.of(toItself.address(), toOther.address()));
                return null;
            });

            // when it has sought the other again and again
            for (int i = 1; i <= 3; i++) {
                awaitConnected(a, b);
                toOther.cut();
                int times = i + 1;
                soon().until(() -> toOther.accepted() >= times);
            }

            // then it has found itself once, and warns of no second node of its name
            assertThat(toItself.accepted()).isEqualTo(1);
            assertThat(a.connected).containsOnly(b.replica + " of null");
            assertThat(logged.messages()).isEmpty();
        }
    }

    @Test
    void triesWhetherAnybodyIsAtAnAddress() throws IOException {
        // given a node, and a port that accepts connections
        TransportNode a = node("a");
        try (ServerSocket there = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            // when it tries that address, then it succeeds, and leaves no connection
            assertThat(a.reach("127.0.0.1:" + there.getLocalPort())).isNull();
            try (Socket accepted = there.accept()) {
                accepted.setSoTimeout(60_000);
                assertThat(accepted.getInputStream().read()).isEqualTo(-1);
            }
        }

        // and where no port is open, it returns the reason, without the address
        assertThat(a.reach("127.0.0.1:1")).isEqualTo("the connection attempt failed");

        // and its own port does not count as another node
        assertThat(a.reach("localhost:" + a.port())).isEqualTo("it leads to the node that asks");
    }

    @Test
    void connectsAgainWithWhomItSeeks() {
        // given a node that was found by its address, and knows no address of the one that sought it
        TransportNode a = node("a");
        TransportNode b = node("b");
        b.call(() -> {
            b.transport.seek(List.of(a.address()));
            return null;
        });
        awaitConnected(a, b);

        // when the connection breaks
        a.call(() -> {
            PeerConnection connection = Objects.requireNonNull(a.transport.peers.connection(b.replica.node()));
            connection.close("for this test");
            return null;
        });
        soon().untilAsserted(() -> assertThat(b.connected).hasSize(2));

        // then there is another
        awaitConnected(a, b);
    }

    @Test
    void sendsToAnIncarnationNotToAName() {
        // given two connected nodes
        TransportNode a = node("a");
        TransportNode b = node("b");
        b.connectTo(a);
        awaitConnected(a, b);

        // when one addresses an earlier incarnation of the other, and then the present one
        var earlier = new ReplicaId(b.replica.node(), new StorageId(0, 99));
        var present = new Message.HeartbeatResponse(a.replica, b.replica, 1, 2);
        a.send(new Message.HeartbeatResponse(a.replica, earlier, 1, 1));
        a.send(present);

        // then only the second arrives
        soon().untilAsserted(() -> assertThat(b.messages).containsExactly(present));
    }

    @Test
    void carriesFoundingMessages() {
        // given two connected blank nodes
        TransportNode a = node("a");
        TransportNode b = node("b");
        b.connectTo(a);
        awaitConnected(a, b);

        // when one asks, by name
        var ask = new FoundingMessage.Ask(a.replica, 4, new TreeSet<>(List.of(a.replica.node(), b.replica.node())));
        a.call(() -> {
            a.transport.send(b.replica.node(), ask);
            return null;
        });

        // then the other hears it
        soon().untilAsserted(() -> assertThat(b.foundings).containsExactly(ask));
    }

    @RepeatedTest(10)
    void keepsTheConnectionThatTheSmallerIdDialledIfBothDial() {
        // given two nodes that learn of each other at the same moment
        TransportNode a = node("a");
        TransportNode b = node("b");
        SortedMap<NodeId, String> toA = new TreeMap<>();
        toA.put(a.replica.node(), a.address());
        SortedMap<NodeId, String> toB = new TreeMap<>();
        toB.put(b.replica.node(), b.address());
        a.loop.execute(() -> a.transport.connectTo(toB));
        b.loop.execute(() -> b.transport.connectTo(toA));

        // then both come to use the same connection
        awaitConnected(a, b);
        soon().until(() -> idOfConnection(a, b) == idOfConnection(b, a));

        // and neither was reported as gone, or as connected twice
        assertThat(a.connected).containsExactly(b.replica + " of null");
        assertThat(b.connected).containsExactly(a.replica + " of null");
        assertThat(a.unreachable).isEmpty();
        assertThat(b.unreachable).isEmpty();

        // and what is sent arrives
        var message = new Message.HeartbeatResponse(a.replica, b.replica, 1, 1);
        a.send(message);
        soon().untilAsserted(() -> assertThat(b.messages).containsExactly(message));
    }

    @RepeatedTest(10)
    void tellsOnceThatAKilledPeerIsGoneAndConnectsAgainWhenItIsBack() {
        // given two connected nodes that know each other's address
        TransportNode a = node("a");
        TransportNode b = node("b");
        a.connectTo(b);
        awaitConnected(a, b);
        // Only now, so that b does not dial: a second handshake could finish after the first connection has closed.
        b.connectTo(a);

        // when one is gone
        int port = b.port();
        nodes.remove(b);
        b.close();

        // then the other one reports it, once
        soon().untilAsserted(() -> assertThat(a.unreachable).containsExactly(b.replica));
        soon().untilAsserted(() -> assertThat(a.notConnected()).containsOnlyKeys(b.replica.node()));
        assertThat(a.notConnected().get(b.replica.node())).contains("the connection attempt failed");

        // and when it is back, they connect, whatever number of attempts failed meanwhile
        TransportNode again = make("b", TransportNode.settings(port)).open();
        nodes.add(again);
        awaitConnected(a, again);
        assertThat(a.unreachable).containsExactly(b.replica);
        assertThat(a.connected).hasSize(2);
    }

    @Test
    void tellsThatAPeerIsGoneHoweverLongItTakesToCloseItsPort() throws IOException {
        // given a peer that stops, and whose port accepts connections for two more heartbeat intervals
        TransportNode a = node("a");
        TransportNode b = node("b");
        try (Relay port = new Relay(b.port())) {
            a.connectThrough(port, b);
            awaitConnected(a, b);
            nodes.remove(b);
            b.close();
            soon().during(Duration.ofMillis(2L * TransportNode.settings(0).heartbeatIntervalMillis()))
                    .until(() -> !a.isConnectedWith(b));

            // when the port is closed
        }

        // then the peer is reported
        soon().untilAsserted(() -> assertThat(a.unreachable).containsExactly(b.replica));
    }

    @Test
    void tellsThatAPeerIsGoneAfterARefusal() throws IOException {
        // given a peer that has stopped, and a node at its address that refuses
        TransportNode a = node("a");
        TransportNode b = node("b");
        try (Relay port = new Relay(b.port())) {
            a.connectThrough(port, b);
            awaitConnected(a, b);
            port.leadTo(node("c").port());
            nodes.remove(b);
            b.close();
            soon().untilAsserted(() -> assertThat(a.reasons).anyMatch(reason -> reason.contains("another node")));

            // when the port is closed
        }

        // then the peer is reported
        soon().untilAsserted(() -> assertThat(a.unreachable).containsExactly(b.replica));
    }

    @Test
    void saysNothingOfAPeerWhoseConnectionWasResetButThatAccepts() throws IOException {
        // given two nodes connected through a network that resets, and a long timeout for the next connection
        TransportNode a = make("a", TransportNode.settings(Ports.free(), 60_000)).open();
        nodes.add(a);
        TransportNode b = node("b");
        try (Relay relay = new Relay(b.port())) {
            a.connectThrough(relay, b);
            awaitConnected(a, b);

            for (int i = 2; i <= 6; i++) {
                // when it resets
                relay.cut();

                // then they connect anew
                int times = i;
                soon().untilAsserted(() -> assertThat(a.connected).hasSize(times));
                awaitConnected(a, b);
            }

            // and no node was reported as gone
            assertThat(a.unreachable).isEmpty();
        }
    }

    @Test
    void carriesAnEntryThatIsLongerThanAFrameInParts() {
        // given two connected nodes
        TransportNode a = node("a");
        TransportNode b = node("b");
        b.connectTo(a);
        awaitConnected(a, b);

        // when one sends entries of 8 MiB, and a heartbeat behind them
        byte[] bytes = new byte[8 << 20];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (i * 31);
        }
        var entry = new Entry(new Position(8, 3), new Payload.Command(Bytes.wrap(bytes)));
        var append = new Message.AppendEntries(a.replica, b.replica, 3, new Position(7, 3), List.of(entry), 7, 2);
        var heartbeat = new Message.Heartbeat(a.replica, b.replica, 3, 1, 0);
        a.call(() -> {
            a.transport.send(append);
            a.transport.send(heartbeat);
            return null;
        });

        // then all arrives, the heartbeat first
        soon().untilAsserted(() -> assertThat(b.messages).containsExactly(heartbeat, append));
    }

    @Test
    void boundsWhatWaitsForAPeerThatDoesNotRead() throws InterruptedException {
        // given three nodes of which one gets stuck at a message, and counts as dead only after a minute
        WireSettings patient = new WireSettings("127.0.0.1", 0, 500, 30_000, 60_000, 8 << 20, 256);
        TransportNode a = make("a", patient).open();
        nodes.add(a);
        TransportNode b = node("b");
        TransportNode c = node("c");
        b.connectTo(a);
        c.connectTo(a);
        awaitConnected(a, b);
        awaitConnected(a, c);
        b.loop.execute(() -> awaitUninterruptibly(release));

        // when much more is sent to it than may wait
        byte[] bytes = new byte[500_000];
        long bound = TransportNode.settings(0).waitingBytesMax();
        for (int i = 1; i <= 100; i++) {
            var entry = new Entry(new Position(i, 1), new Payload.Command(Bytes.wrap(bytes)));
            a.send(new Message.AppendEntries(a.replica, b.replica, 1, i == 1 ? Position.ZERO : new Position(i - 1, 1),
                    List.of(entry), 0, 0));
            assertThat(waitingBytes(a, b)).isLessThanOrEqualTo(bound + bytes.length);
        }

        // then what waits has reached the bound, and others are served
        assertThat(waitingBytes(a, b)).isGreaterThan(bound / 2);
        var heartbeat = new Message.Heartbeat(a.replica, c.replica, 1, 1, 0);
        a.send(heartbeat);
        soon().untilAsserted(() -> assertThat(c.messages).containsExactly(heartbeat));

        // and when it reads again, it gets what waited, but not all that was sent
        release.countDown();
        soon().untilAsserted(() -> assertThat(b.messages).isNotEmpty());
        soon().until(() -> waitingBytes(a, b) == 0);
        assertThat(b.messages).hasSizeLessThan(100);
    }

    /** Decision 16: it is never skipped. */
    @Test
    void tellsOfAnEntryThatOnlyALaterVersionCanRead() {
        // given a connected pair
        TransportNode a = node("a");
        TransportNode b = node("b");
        b.connectTo(a);
        awaitConnected(a, b);

        // when one sends an entry of a type that the other does not know
        ByteWriter append = new ByteWriter();
        var noOp = new Entry(new Position(1, 1), Payload.NoOp.INSTANCE);
        MessageCodec.write(append,
                new Message.AppendEntries(a.replica, b.replica, 1, Position.ZERO, List.of(noOp), 0, 0));
        append.array()[append.size() - 17] = 99;
        a.call(() -> {
            PeerConnection connection = a.transport.peers.connection(b.replica.node());
            return connection != null && connection.sendEncoded(append, SendQueue.Lane.BULK);
        });

        // then it reports the cause and the remedy, and no message is delivered
        soon().untilAsserted(() -> assertThat(b.unreadable).singleElement().asString()
                .contains("peer a", "unknown type 99", "start this node with the version that wrote it"));
        assertThat(b.messages).isEmpty();
    }

    @Test
    void tellsIfItFailsAgainAndAgainAtMessages() {
        // given a connected pair, one of which has no memory left for messages
        TransportNode a = node("a");
        TransportNode b = node("b");
        b.connectTo(a);
        awaitConnected(a, b);
        b.failure = new OutOfMemoryError("of this test");
        var message = new Message.Heartbeat(a.replica, b.replica, 3, 1, 0);

        for (int times = 1; times <= 3; times++) {
            // when it is sent something, once, twice, and a third time
            assertThat(b.unreadable).isEmpty();
            a.send(message);
            int connected = times + 1;
            soon().untilAsserted(() -> assertThat(b.connected).hasSize(connected));
            awaitConnected(a, b);
        }

        // then it reports that: it can't recover by itself
        assertThat(b.unreadable).singleElement().asString()
                .contains("again and again", "of a", "the process has run out of memory");
    }

    @Test
    void cutsOffAPeerThatIsSilent() {
        // given a peer whose host hangs: it accepts connections, and sends nothing any more
        TransportNode a = make("a", new WireSettings("127.0.0.1", 0, 500, 30_000, 300, 1 << 20, 10)).open();
        nodes.add(a);
        TransportNode b = node("b");
        b.connectTo(a);
        awaitConnected(a, b);
        b.loop.execute(() -> awaitUninterruptibly(release));

        // then the connection does not stay
        soon().until(() -> !a.isConnectedWith(b));

        // and is made again when the host continues
        release.countDown();
        awaitConnected(a, b);
    }

    @Test
    @Tag("core")
    void keepsAConnectionOnWhichAPeerHasNothingToSay() {
        // given two nodes that close a connection after a second of silence
        WireSettings settings = WireSettings.of("127.0.0.1", 0, 100, 1000, TimeLimits.PRODUCTION);
        TransportNode a = make("a", settings).open();
        nodes.add(a);
        TransportNode b = make("b", settings).open();
        nodes.add(b);
        b.connectTo(a);
        awaitConnected(a, b);
        var heartbeat = new Message.Heartbeat(a.replica, b.replica, 3, 1, 0);

        // when only one of them sends messages, and then neither does
        for (boolean sends : List.of(true, false)) {
            // then a connection lasts more than twice as long. If a stall of the machine ends one, the next one counts
            AtomicLong last = new AtomicLong();
            soon().during(Duration.ofMillis(2_500)).until(() -> {
                if (sends) {
                    a.send(heartbeat);
                }
                long id = idOfConnection(a, b);
                return last.getAndSet(id) == id && id != -1 && idOfConnection(b, a) == id;
            });
        }
    }

    @Test
    void findsAWayAroundAConnectionThatHasGoneSilent() throws IOException {
        // given two nodes with settings as in production, and a connection that carries nothing any more
        WireSettings settings = WireSettings.of("127.0.0.1", 0, 100, 1000, TimeLimits.PRODUCTION);
        TransportNode a = make("a", settings).open();
        nodes.add(a);
        TransportNode b = make("b", settings).open();
        nodes.add(b);
        var heartbeat = new Message.Heartbeat(a.replica, b.replica, 3, 1, 0);
        try (Relay relay = new Relay(a.port())) {
            b.connectThrough(relay, a);
            awaitConnected(a, b);
            relay.silence();

            // when one continues to send, as a leader does
            soon().pollInterval(Duration.ofMillis(20)).until(() -> {
                a.send(heartbeat);
                return !b.messages.isEmpty();
            });

            // then it is heard again after an election timeout, by another connection
            assertThat(settings.silenceMillisMax()).isEqualTo(1000);
            assertThat(Stream.concat(a.reasons.stream(), b.reasons.stream()))
                    .anyMatch(it -> it.matches(".*nothing was heard of it for \\d{4,} ms"));
            assertThat(relay.accepted()).isGreaterThan(1);
        }
    }

    @Test
    void tellsConnectedPeersOfTheClusterThatItHasJoined() {
        // given two connected blank nodes
        TransportNode a = node("a");
        TransportNode b = node("b");
        b.connectTo(a);
        awaitConnected(a, b);

        // when one joins a cluster
        a.call(() -> {
            a.transport.joined(ONE);
            return null;
        });

        // then the other hears of it
        soon().untilAsserted(() -> assertThat(b.connected)
                .containsExactly(a.replica + " of null", a.replica + " of " + ONE));
    }

    @Test
    void leavesNoThreadAndNoPort() throws IOException {
        // given a connected pair
        Set<Thread> before = ThreadsOfNodes.now();
        TransportNode a = node("a");
        TransportNode b = node("b");
        b.connectTo(a);
        awaitConnected(a, b);
        int port = a.port();
        Thread loop = a.call(Thread::currentThread);
        assertThat(loop.getName()).isEqualTo("raft-config-loop");
        assertThat(loop.isDaemon()).isTrue();

        // when both stop
        nodes.clear();
        a.close();
        b.close();

        // then nothing is left
        assertThat(loop.isAlive()).isFalse();
        assertThat(ThreadsOfNodes.now()).isSubsetOf(before);
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    }

    @Test
    void closesConnectionsWithoutAHandshakeWhenItStops() throws IOException {
        // given a node that has accepted a silent connection, as a later connection shows, and would wait for an hour
        TransportNode a = make("a", new WireSettings("127.0.0.1", Ports.free(), 500, 3_600_000, 30_000, 8 << 20, 256)).open();
        nodes.add(a);
        try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), a.port())) {
            TransportNode b = node("b");
            b.connectTo(a);
            awaitConnected(a, b);

            // when it stops
            a.stopTransport();

            // then the other end does not have to wait
            silent.setSoTimeout(60_000);
            assertThat(silent.getInputStream().readAllBytes()).isEmpty();
        }
    }

    @Test
    void opensNoPortIfThereIsNobodyToTalkTo() {
        // given a cluster of one, which lists itself
        TransportNode alone = make("a", TransportNode.settings());
        nodes.add(alone);
        SortedMap<NodeId, String> itself = new TreeMap<>();
        itself.put(alone.replica.node(), "127.0.0.1:7420");

        // when it starts
        alone.start(itself);

        // then there is no port until another node is listed
        assertThat(alone.call(() -> alone.transport.port() == null)).isTrue();
        alone.connectTo(TransportNode.nowhere());
        soon().until(() -> alone.call(() -> alone.transport.port() != null));
    }

    @Test
    void saysWhichSettingIsWrongIfThePortIsTaken() {
        // given a port that is taken
        TransportNode a = node("a");
        TransportNode b = make("b", TransportNode.settings(a.port()));
        nodes.add(b);

        // when another opens it, then it fails in words for the operator
        assertThatThrownBy(b::open).isInstanceOf(CompletionException.class).cause().isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("quarkus.raft-config.peer.port is " + a.port())
                .hasMessageContaining("127.0.0.1").hasMessageContaining("Stop the process that uses the port");
    }

    PeerSecurity security(String id) {
        return PeerSecurity.NONE;
    }

    private TransportNode make(String id, WireSettings settings) {
        return new TransportNode(id, 1, null, settings, security(id));
    }

    private TransportNode node(String id) {
        TransportNode node = make(id, TransportNode.settings()).open();
        nodes.add(node);
        return node;
    }

    static void awaitConnected(TransportNode one, TransportNode other) {
        soon().until(() -> one.isConnectedWith(other) && other.isConnectedWith(one));
    }

    private static long idOfConnection(TransportNode from, TransportNode to) {
        return from.call(() -> {
            PeerConnection connection = from.transport.peers.connection(to.replica.node());
            return connection == null ? -1 : connection.id;
        });
    }

    private static long waitingBytes(TransportNode from, TransportNode to) {
        return from.call(() -> {
            PeerConnection connection = from.transport.peers.connection(to.replica.node());
            return connection == null ? 0 : connection.waitingBytes();
        });
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public static ConditionFactory soon() {
        return await().atMost(ONE_MINUTE).pollInterval(Duration.ofMillis(10));
    }
}
