package io.quarkiverse.raftconfig.cluster.ports;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * Connects a node to its peers. All methods, and those of the listener, are called on the loop. Delivery is not guaranteed: a
 * message is dropped if there is no connection, or if the buffer of a slow peer is full.
 */
public interface PeerTransport {
    /**
     * Begins to connect, and opens the peer port if there is a peer to connect to or to expect. Called once.
     *
     * @return completes on the loop when the port is open, or not needed; if it can't be opened, fails with an exception whose
     *         message is for the operator
     */
    CompletionStage<Void> start(Local local, Listener listener);

    /**
     * Keeps this node connected to these nodes, each at {@code host:port}, which is resolved at every attempt; this node may be
     * among them. Called before {@link #start}, and again whenever they change: the first call with another node opens the
     * port. Connections to nodes that are not in the map any more stay until they break.
     *
     * @throws IllegalArgumentException if an address is not {@code host:port}; then nothing has changed
     */
    void connectTo(SortedMap<NodeId, String> addresses);

    /**
     * Connects to nodes of which only the address is known, each {@code host:port}: their handshakes show who they are. Called
     * as {@link #connectTo}.
     */
    void seek(List<String> addresses);

    /** This node belongs to {@code clusterId} from now on; its handshakes show this. */
    void joined(ClusterId clusterId);

    /** Sends to {@code message.to()} if exactly that replica is connected; else drops the message. */
    void send(Message message);

    /** Sends to the node {@code to}, whichever replica of it is connected. */
    void send(NodeId to, FoundingMessage message);

    /**
     * Sends a request. Fails with {@link NotConnectedException} if nothing was sent, and with {@link AnswerLostException} if
     * there was no response in time.
     */
    CompletionStage<PeerResponse> request(NodeId to, PeerRequest request, long timeoutMillis);

    /** The connected peers, and the replica that each has shown. An immutable copy. */
    SortedMap<NodeId, ReplicaId> connected();

    /** Whether exactly this replica of its node is connected. */
    default boolean isConnected(ReplicaId replica) {
        return replica.equals(connected().get(replica.node()));
    }

    /** Those of {@link #connected} whose connection is not encrypted. An immutable copy. */
    default SortedSet<NodeId> inPlainText() {
        return Collections.emptySortedSet();
    }

    /**
     * The newest feature level that a connected peer reads, or this node itself; {@link FeatureLevel#OLDEST_WRITTEN} for a peer
     * that is not connected.
     */
    int featureLevel(NodeId node);

    /**
     * Rejects peers that can't read this feature level, and closes their connections. Called before {@link #start}, and again
     * whenever the level rises.
     */
    void requireFeatureLevel(int level);

    /** Closes the connection with a peer whose version is too old, and refuses that process from now on. */
    void refuseAsOutdated(NodeId peer);

    /**
     * The peers that should be connected and are not, each with the reason, for people. An immutable copy; contains no address.
     */
    SortedMap<NodeId, String> notConnected();

    /**
     * Checks whether another process accepts connections at {@code address}, {@code host:port}: opens one, and closes it.
     *
     * @return completes on the loop: null if one does, else why not, for people; contains no address
     */
    CompletionStage<@Nullable String> reach(String address);

    /** Closes the port and all connections. Completes on the loop when all is closed. */
    CompletionStage<Void> stop();

    /**
     * What this node shows to each peer in the handshake.
     *
     * @param clusterId null while blank
     * @param awaitsOthers whether a peer may connect to this node though it connects to none
     * @param featureLevel the newest that this node reads
     */
    record Local(ReplicaId replica, @Nullable ClusterId clusterId, boolean awaitsOthers, int featureLevel) {
    }

    interface Listener {
        /** The handshake of the connection has shown {@code message.from()}, and the message is for this replica. */
        void received(Message message);

        void received(ReplicaId from, FoundingMessage message);

        /** The stage gives the response to the peer; if it fails, the peer gets {@link PeerResponse.Failed}. */
        CompletionStage<PeerResponse> requested(ReplicaId from, PeerRequest request);

        /**
         * Called after each handshake, and again when a connected peer that was blank belongs to a cluster.
         *
         * @param clusterId of the peer; null while it is blank
         */
        void connected(ReplicaId peer, @Nullable ClusterId clusterId);

        /** The connection to {@code peer} broke, and its address accepts no new one. Called at most once for each break. */
        void unreachable(ReplicaId peer);

        /** The reason why {@code peer} is not connected has changed. Not called when an attempt fails like the last. */
        default void notConnected(NodeId peer, String reason) {
        }

        /**
         * This node can't read what {@code peer} sends, now or later: it would fall behind for good, and has to stop
         * participating.
         */
        default void unreadable(ReplicaId peer, DegradedStatus why, Throwable cause) {
        }
    }

    /** Nothing was sent. */
    final class NotConnectedException extends RuntimeException {
        public NotConnectedException(NodeId peer) {
            super("no connection to " + peer);
        }
    }

    /** Sent, and not answered: the peer may have done it. */
    final class AnswerLostException extends RuntimeException {
        public AnswerLostException(NodeId peer, String reason) {
            super("no answer from " + peer + ": " + reason);
        }
    }
}
