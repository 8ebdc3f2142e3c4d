package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.util.HashSet;
import java.util.Set;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Logs what an operator should know about connections with peers. A persistent problem is logged once, until the peer is
 * connected again. Runs on the loop.
 */
final class ConnectionLog {
    private static final int LOGGED_MAX = 1000;

    private final String self;
    private final Set<Logged> logged = new HashSet<>();

    private record Logged(String peer, String what) {
    }

    ConnectionLog(NodeId self) {
        this.self = self.value();
    }

    /** @param isNew false if it was connected before, over another connection */
    void connected(PeerConnection connection, boolean isNew) {
        logged.removeIf(cause -> connection.peer.node().value().equals(cause.peer));
        if (isNew) {
            RaftConfigLog.LOG.peerConnected(self, connection.peer.toString());
        }
    }

    void disconnected(PeerConnection connection, String reason) {
        RaftConfigLog.LOG.peerDisconnected(self, connection.peer.toString(), reason);
    }

    /** Messages to the peer are dropped. */
    void slow(PeerConnection connection) {
        if (isNew(slowness(connection))) {
            RaftConfigLog.LOG.peerSlow(self, connection.peer.toString(), connection.waitingBytes());
        }
    }

    void hasCaughtUp(PeerConnection connection) {
        logged.remove(slowness(connection));
    }

    void refused(NodeId peer, HandshakeRefusal refusal) {
        if (isNew(new Logged(peer.value(), refusal.name()))) {
            RaftConfigLog.LOG.peerRefused(self, peer.value(), refusal.words);
        }
    }

    /** @param peer that refuses this node: its id, or the address if that is all that is known */
    void refusedBy(String peer, HandshakeRefusal refusal) {
        if (isNew(new Logged(peer, "by " + refusal))) {
            RaftConfigLog.LOG.refusedByPeer(self, peer, refusal.words);
        }
    }

    /** One of the two nodes does not accept the certificate of the other, or has no TLS; {@code peer} is an id or address. */
    void rejected(String peer, String problem) {
        if (isNew(new Logged(peer, problem))) {
            RaftConfigLog.LOG.peerNotTrusted(self, peer, problem);
        }
    }

    private static Logged slowness(PeerConnection connection) {
        return new Logged(connection.peer.node().value(), "slow");
    }

    private boolean isNew(Logged cause) {
        if (logged.size() >= LOGGED_MAX) {
            logged.clear();
        }
        return logged.add(cause);
    }
}
