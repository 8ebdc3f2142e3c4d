package io.quarkiverse.raftconfig.cluster.wire.http2;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Decides which peers may connect: one process of each node, of this cluster or blank. If both nodes of a pair dial at once,
 * the connection that the smaller node id has dialled stays. {@link PeerPort} checks the certificate before that. Runs on the
 * loop.
 */
final class PeerAdmission {
    private final TransportContext transportContext;

    PeerAdmission(TransportContext transportContext) {
        this.transportContext = transportContext;
    }

    /**
     * Null if the sender is accepted.
     *
     * @param problem why its certificate is not valid for the node id in its hello; null if it is
     */
    @Nullable
    HandshakeRefusal refusalOf(HandshakeHello hello, @Nullable String problem) {
        HandshakeRefusal refusal = problem != null ? HandshakeRefusal.CERTIFICATE : find(hello);
        if (refusal == null || refusal == HandshakeRefusal.ALREADY_CONNECTED) {
            return refusal;
        }
        NodeId from = hello.from().node();
        Peer peer = transportContext.peers.find(from);
        PeerConnection first = peer == null ? null : peer.current();
        if (problem != null) {
            transportContext.log.rejected(from.value(), problem);
        } else if (first != null && first.refusalOf(hello.from(), hello.process()) == refusal) {
            // The first process may be dead, in which case it does not answer. Only a duplicate that is alive is worth a log
            // message.
            first.ping(() -> transportContext.log.refused(from, refusal));
        } else {
            transportContext.log.refused(from, refusal);
        }
        if (peer != null) {
            peer.turnedAway(refusal);
        }
        return refusal;
    }

    private @Nullable HandshakeRefusal find(HandshakeHello hello) {
        NodeId own = transportContext.self.node();
        if (!hello.speaksOurs()) {
            return HandshakeRefusal.PROTOCOL_VERSION;
        } else if (hello.to() != null && !hello.to().equals(own)) {
            return HandshakeRefusal.OTHER_NODE;
        } else if (hello.from().node().equals(own)) {
            // A node that dials seed addresses may find itself. It recognizes itself in the welcome.
            return transportContext.self.process == hello.process() ? null : HandshakeRefusal.DUPLICATE_NODE_ID;
        }
        HandshakeRefusal refusal = transportContext.self.refusalOf(hello.cluster(), hello.featureLevel(), hello.process());
        if (refusal != null) {
            return refusal;
        } else if (transportContext.peers.selfIsCopy()) {
            return HandshakeRefusal.DIALLED_A_COPY;
        }
        Peer peer = transportContext.peers.find(hello.from().node());
        if (peer == null && transportContext.peers.uninvited() >= transportContext.settings.strangersMax()) {
            return HandshakeRefusal.NO_ROOM;
        }
        PeerConnection other = peer == null ? null : peer.current();
        if (peer == null || other == null) {
            return null;
        }
        HandshakeRefusal duplicate = other.refusalOf(hello.from(), hello.process());
        if (duplicate != null) {
            return duplicate;
        } else if (hello.lost() == other.id || !other.dialledHere) {
            peer.forget(other);
            return null;
        }
        other.ping();
        return peer.isPreferredDialledHere() ? HandshakeRefusal.ALREADY_CONNECTED : null;
    }
}
