package io.quarkiverse.raftconfig.cluster.wire.http2;

import static io.quarkiverse.raftconfig.cluster.wire.http2.PeerTransportTest.awaitConnected;
import static io.quarkiverse.raftconfig.cluster.wire.http2.PeerTransportTest.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.StorageId;

/** Which nodes are accepted, and what the others learn. */
class HandshakeTest {
    private static final int LEVEL = FeatureLevel.NEWEST;
    private static final ClusterId ONE = new ClusterId(1, 1);
    private static final ClusterId OTHER = new ClusterId(2, 2);

    private final List<TransportNode> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(TransportNode::close);
    }

    @Test
    void connectsABlankNodeWithAClusters() {
        // given a node of a cluster and a blank one
        TransportNode a = node("a", 1, ONE);
        TransportNode b = node("b", 1, null);

        // when they connect
        b.connectTo(a);
        awaitConnected(a, b);

        // then each knows of the other's state
        assertThat(a.connected).containsExactly(b.replica + " of null");
        assertThat(b.connected).containsExactly(a.replica + " of " + ONE);
    }

    @Test
    void refusesANodeOfAnotherCluster() {
        // given nodes of two clusters that have each other's address
        TransportNode a = node("a", 1, ONE);
        TransportNode b = node("b", 1, OTHER);
        try (Logged ofA = Logged.inDetailBy("wire.PeerPort"); Logged ofB = Logged.inDetailBy("wire.Peer")) {
            b.connectTo(a);

            // then they don't connect, and both log why
            soon().untilAsserted(
                    () -> assertThat(b.notConnected().get(a.replica.node())).contains("belongs to another cluster"));
            soon().untilAsserted(
                    () -> assertThat(ofA.messages()).anyMatch(message -> message.endsWith(": b belongs to another cluster")));
            soon().untilAsserted(() -> assertThat(ofB.messages())
                    .anyMatch(message -> message.matches("Not connected to node a: .* belongs to another cluster")));
        }
        assertThat(a.connected).isEmpty();
        assertThat(b.connected).isEmpty();
    }

    @Test
    void cutsOffAPeerThatHasJoinedAnotherCluster() {
        // given two connected nodes, one of them blank
        TransportNode a = node("a", 1, ONE);
        TransportNode b = node("b", 1, null);
        b.connectTo(a);
        awaitConnected(a, b);

        // when the blank one joins another cluster
        b.call(() -> {
            b.transport.joined(OTHER);
            return null;
        });

        // then both part, and stay apart
        soon().until(() -> !a.isConnectedWith(b) && !b.isConnectedWith(a));
        soon().untilAsserted(() -> assertThat(b.notConnected().get(a.replica.node())).contains("belongs to another cluster"));
    }

    @Test
    void refusesToBeTakenForAnotherNode() {
        // given a node whose address stands beside another's name
        TransportNode a = node("a", 1, null);
        TransportNode b = node("b", 1, null);
        SortedMap<NodeId, String> wrong = new TreeMap<>();
        wrong.put(new NodeId("c"), a.address());

        // when it is dialled by that name, it refuses
        b.connectTo(wrong);
        soon().untilAsserted(() -> assertThat(b.notConnected().get(new NodeId("c"))).contains("not the expected node"));
        assertThat(a.connected).isEmpty();
    }

    @Test
    void tellsWhyThereIsNoConnectionOnceAndNotAtEachAttempt() throws IOException {
        // given a node whose address stands beside another's name
        TransportNode a = node("a", 1, null);
        TransportNode b = node("b", 1, null);
        try (Relay relay = new Relay(a.port())) {
            SortedMap<NodeId, String> wrong = new TreeMap<>();
            wrong.put(new NodeId("c"), relay.address());

            // when it is dialled by that name again and again
            b.connectTo(wrong);
            soon().until(() -> relay.accepted() >= 5);

            // then the listener has heard it once
            assertThat(b.reasons).filteredOn(reason -> reason.startsWith("c: ")).singleElement().asString()
                    .contains("not the expected node");
        }
    }

    @Test
    void refusesASecondNodeOfTheSameNameAndLeavesTheFirstAlone() {
        // given a connected pair
        TransportNode a = node("a", 1, null);
        TransportNode first = node("b", 1, null);
        first.connectTo(a);
        awaitConnected(a, first);

        // when a second node comes with the name of one, and another data directory
        TransportNode second = node("b", 2, null);
        second.connectTo(a);

        // then it is refused, and learns why
        soon().untilAsserted(() -> assertThat(second.notConnected().get(a.replica.node()))
                .contains("a node id that another node with another data directory uses"));
        assertThat(a.isConnectedWith(first)).isTrue();
        assertThat(a.connected).containsExactly(first.replica + " of null");
        assertThat(first.connected).hasSize(1);

        // and let in once the first is gone
        nodes.remove(first);
        first.close();
        awaitConnected(a, second);
    }

    /** The directory of a node was copied, and both processes run. */
    @ParameterizedTest
    @CsvSource({ "a, true", "a, false", "c, true", "c, false" })
    void refusesACopyOfANodeThatRunsAndLeavesTheFirstAlone(String id, boolean firstDials) throws IOException {
        // given a connected pair, dialled by either side
        TransportNode b = node("b", 1, ONE);
        TransportNode first = node(id, 1, ONE);
        try (Relay ofFirst = new Relay(firstDials ? b.port() : first.port()); Relay ofCopy = new Relay(b.port())) {
            if (firstDials) {
                first.connectThrough(ofFirst, b);
            } else {
                b.connectThrough(ofFirst, first);
            }
            awaitConnected(first, b);
            int dialled = ofFirst.accepted();

            // when a process comes with the very identity of one of them
            TransportNode copy = node(id, 1, ONE);
            CompletableFuture<Integer> earlyAttempts = copy.callAfter(600, ofCopy::accepted);
            copy.connectThrough(ofCopy, b);

            // then it is refused, learns why, and waits longer between its attempts
            soon().untilAsserted(() -> assertThat(copy.notConnected().get(b.replica.node()))
                    .contains("another process that runs").contains("was copied"));
            soon().until(() -> ofCopy.accepted() >= 7);
            assertThat(earlyAttempts.join()).as("after pauses of at least 10, 20, 40 ms and so on").isLessThan(7);
            assertThat(copy.connected).isEmpty();

            // and the first one continues undisturbed
            assertThat(first.isConnectedWith(b)).isTrue();
            assertThat(b.isConnectedWith(first)).isTrue();
            assertThat(ofFirst.accepted()).isEqualTo(dialled);
            assertThat(first.connected).hasSize(1);
            assertThat(b.connected).hasSize(1);
            assertThat(b.unreachable).isEmpty();

            // and the copy is let in once the first is gone
            nodes.remove(first);
            first.close();
            awaitConnected(b, copy);
        }
    }

    /** Where the first happens not to be, or two processes would speak in one name. */
    @Test
    void letsACopyInNowhereWhileOneNodeRefusesIt() {
        // given a node that is connected with one of two others, and a copy of it that is refused there
        TransportNode b = node("b", 1, ONE);
        TransportNode c = node("c", 1, ONE);
        TransportNode first = node("a", 1, ONE);
        first.connectTo(b);
        awaitConnected(first, b);
        TransportNode copy = node("a", 1, ONE);
        copy.connectTo(b);
        soon().untilAsserted(() -> assertThat(copy.notConnected().get(b.replica.node())).contains("another process"));

        // when it dials the other, and is dialled by it
        copy.connectTo(b, c);
        soon().untilAsserted(() -> assertThat(copy.notConnected().get(c.replica.node())).contains("another peer refuses"));
        c.connectTo(copy);
        soon().untilAsserted(() -> assertThat(c.notConnected().get(copy.replica.node())).contains("has dialled a process"));

        // then neither leads to a connection, and the first finds its place free
        assertThat(copy.connected).isEmpty();
        first.connectTo(b, c);
        awaitConnected(first, c);
    }

    @Test
    void letsACopyInOnceItIsNotToReachTheNodeThatRefusesIt() {
        // given a copy that is refused by one node, and so connects with no other
        TransportNode b = node("b", 1, ONE);
        TransportNode c = node("c", 1, ONE);
        TransportNode first = node("a", 1, ONE);
        first.connectTo(b);
        awaitConnected(first, b);
        TransportNode copy = node("a", 1, ONE);
        copy.connectTo(b);
        soon().untilAsserted(() -> assertThat(copy.notConnected().get(b.replica.node())).contains("another process"));
        copy.connectTo(b, c);
        soon().untilAsserted(() -> assertThat(copy.notConnected().get(c.replica.node())).contains("another peer refuses"));

        // when the node that refuses it is not among those to connect with any more
        copy.connectTo(c);

        // then its earlier answers no longer count
        awaitConnected(copy, c);
    }

    @Test
    void refusesANodeWithItsOwnName() {
        TransportNode a = node("a", 1, null);
        ReplicaId imposter = new ReplicaId(a.replica.node(), new StorageId(9, 9));
        assertThat(dial(a, new HandshakeHello(1, 1, null, imposter, a.replica.node(), 8, 5, 0, LEVEL, List.of())))
                .isEqualTo("DUPLICATE_NODE_ID");
    }

    @Test
    void speaksTheVersionThatBothSpeak() {
        TransportNode a = node("a", 1, null);
        ReplicaId b = new ReplicaId(new NodeId("b"), new StorageId(9, 9));
        assertThat(dial(a, new HandshakeHello(2, 3, null, b, a.replica.node(), 8, 5, 0, LEVEL, List.of())))
                .isEqualTo("PROTOCOL_VERSION");
        assertThat(dial(a, new HandshakeHello(0, 0, null, b, a.replica.node(), 8, 6, 0, LEVEL, List.of())))
                .isEqualTo("PROTOCOL_VERSION");
        assertThat(a.connected).isEmpty();
        assertThat(dial(a, new HandshakeHello(1, 9, null, b, a.replica.node(), 8, 7, 0, LEVEL, List.of())))
                .isEqualTo("welcome");
    }

    @Test
    void refusesANodeThatCantReadWhatTheClusterWrites() {
        // given a node of a cluster at a later feature level, and one that reads only the present one
        TransportNode a = node("a", 1, null);
        ReplicaId b = new ReplicaId(new NodeId("b"), new StorageId(9, 9));
        a.call(() -> {
            a.transport.requireFeatureLevel(LEVEL + 1);
            return null;
        });

        // when that one dials, then it is refused, and one that reads the later level is not
        assertThat(dial(a, new HandshakeHello(1, 1, null, b, a.replica.node(), 8, 5, 0, LEVEL, List.of())))
                .isEqualTo("FEATURE_LEVEL");
        assertThat(dial(a, new HandshakeHello(1, 1, null, b, a.replica.node(), 8, 6, 0, LEVEL + 1, List.of())))
                .isEqualTo("welcome");
    }

    @Test
    void refusesANodeThatIsTooOldForARollingUpdateAtAnyLevel() {
        // given a node that knows no level of its cluster yet
        TransportNode a = node("a", 1, null);
        ReplicaId b = new ReplicaId(new NodeId("b"), new StorageId(9, 9));

        // when a node of an old version dials, then it is refused with a code that it knows
        assertThat(dial(a, new HandshakeHello(1, 1, null, b, a.replica.node(), 8, 5, 0, FeatureLevel.OLDEST_WRITTEN - 1,
                List.of()))).isEqualTo("FEATURE_LEVEL");

        // and the operator learns what to do
        HandshakeRefusal refusal = a.call(() -> a.transport.transportContext().self.refusalOf(null, FeatureLevel.FIRST, 8));
        assertThat(refusal).extracting(it -> it.words).asString()
                .contains("Stop all members, and start them with the new version and the same data directories");
    }

    @Test
    void cutsOffAPeerThatCantReadTheNextFeatureLevel() {
        // given two that are connected
        TransportNode a = node("a", 1, null);
        TransportNode b = node("b", 1, null);
        a.connectTo(b);
        awaitConnected(a, b);

        // when one belongs to a cluster with a level that the other can't read
        a.call(() -> {
            a.transport.requireFeatureLevel(FeatureLevel.NEWEST + 1);
            return null;
        });

        // then it reports why they are no longer connected
        soon().untilAsserted(() -> assertThat(a.notConnected().get(b.replica.node())).contains("too old"));
    }

    @Test
    void takesBackAPeerThatHasLostAConnectionWhichItStillHolds() {
        // given a connection that this node has dialled and prefers, of which only this node knows that it is there
        TransportNode a = node("a", 1, null);
        TransportNode b = node("b", 1, null);
        a.connectTo(b);
        awaitConnected(a, b);
        long lost = a.call(() -> {
            PeerConnection connection = a.transport.peers.connection(b.replica.node());
            return connection == null ? 0 : connection.id;
        });

        // when the peer dials and does not say that it has lost that one, then the one there stays
        assertThat(dial(a,
                new HandshakeHello(1, 1, null, b.replica, a.replica.node(), b.transport.transportContext().self.process, 5, 0,
                        LEVEL, List.of())))
                .isEqualTo("ALREADY_CONNECTED");

        // and when it says that it has lost that one, then it is accepted
        assertThat(dial(a,
                new HandshakeHello(1, 1, null, b.replica, a.replica.node(), b.transport.transportContext().self.process, 6,
                        lost, LEVEL, List.of())))
                .isEqualTo("welcome");
    }

    private TransportNode node(String id, long storage, @Nullable ClusterId cluster) {
        TransportNode node = new TransportNode(id, storage, cluster).open();
        nodes.add(node);
        return node;
    }

    /** What comes of dialling {@code node} with these very words. */
    private String dial(TransportNode node, HandshakeHello hello) {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        TransportNode dialler = new TransportNode("zz-dialler").start(new TreeMap<>());
        nodes.add(dialler);
        dialler.loop.execute(() -> new PeerDial(dialler.transport.transportContext(), new PeerDial.Outcome() {
            @Override
            public void established(PeerConnection connection) {
                outcome.complete("welcome");
            }

            @Override
            public void refused(HandshakeRefusal refusal) {
                outcome.complete(refusal.name());
            }

            @Override
            public void failed(boolean accepted, String reason) {
                outcome.complete(reason);
            }
        }, hello, new HostAndPort("127.0.0.1", node.port()), 60_000).start());
        return outcome.orTimeout(60, TimeUnit.SECONDS).join();
    }
}
