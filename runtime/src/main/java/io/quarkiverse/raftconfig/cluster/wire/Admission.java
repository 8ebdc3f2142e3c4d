package io.quarkiverse.raftconfig.cluster.wire;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Decides which peers may connect: one process of each node, of this cluster or blank. If both nodes of a pair dial at once,
 * the connection that the smaller node id has dialled stays. {@link PeerPort} checks the certificate before that. Runs on the
 * loop.
 */
final class Admission {
    private final Session session;

    Admission(Session session) {
        this.session = session;
    }

    /**
     * Null if the sender is accepted.
     *
     * @param problem why its certificate is not valid for the node id in its hello; null if it is
     */
    @Nullable
    Refusal refusalOf(Hello hello, @Nullable String problem) {
        Refusal refusal = problem != null ? Refusal.CERTIFICATE : find(hello);
        if (refusal == null || refusal == Refusal.ALREADY_CONNECTED) {
            return refusal;
        }
        NodeId from = hello.from().node();
        Peer peer = session.peers.find(from);
        PeerConnection first = peer == null ? null : peer.current();
        if (problem != null) {
            session.log.rejected(from.value(), problem);
        } else if (first != null && first.refusalOf(hello.from(), hello.process()) == refusal) {
            // The first process may be dead, in which case it does not answer. Only a duplicate that is alive is worth a log
            // message.
            first.ping(() -> session.log.refused(from, refusal));
        } else {
            session.log.refused(from, refusal);
        }
        if (peer != null) {
            peer.turnedAway(refusal);
        }
        return refusal;
    }

    private @Nullable Refusal find(Hello hello) {
        NodeId own = session.self.node();
        if (!hello.speaksOurs()) {
            return Refusal.PROTOCOL_VERSION;
        } else if (hello.to() != null && !hello.to().equals(own)) {
            return Refusal.OTHER_NODE;
        } else if (hello.from().node().equals(own)) {
            // A node that dials seed addresses may find itself. It recognizes itself in the welcome.
            return session.self.process == hello.process() ? null : Refusal.DUPLICATE_NODE_ID;
        }
        Refusal refusal = session.self.refusalOf(hello.cluster(), hello.featureLevel());
        if (refusal != null) {
            return refusal;
        } else if (session.peers.selfIsCopy()) {
            return Refusal.DIALLED_A_COPY;
        }
        Peer peer = session.peers.find(hello.from().node());
        if (peer == null && session.peers.uninvited() >= session.settings.strangersMax()) {
            return Refusal.NO_ROOM;
        }
        PeerConnection other = peer == null ? null : peer.current();
        if (peer == null || other == null) {
            return null;
        }
        Refusal duplicate = other.refusalOf(hello.from(), hello.process());
        if (duplicate != null) {
            return duplicate;
        } else if (hello.lost() == other.id || !other.dialledHere) {
            peer.forget(other);
            return null;
        }
        other.ping();
        return peer.isPreferredDialledHere() ? Refusal.ALREADY_CONNECTED : null;
    }
}
