package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Queue;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.WireSettings;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsContexts;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.codec.UnknownFormatException;

/** The objects that all peer connections of a node share, and the handling of a connection that fails. Runs on the loop. */
final class TransportContext {
    /**
     * So many failures within this time mean that this node can't process a message. Its sender repeats it after each
     * reconnect, forever.
     */
    private static final int FAILURES_MAX = 3;
    private static final long FAILURES_MILLIS = 60_000;

    final VertxLoop loop;
    final WireSettings settings;
    /** Null to speak in plain text only. */
    final @Nullable TlsContexts tls;
    final PeerRegistry peers;
    final LocalIdentity self;
    final PeerTransport.Listener listener;
    final ConnectionLog log;
    final ConnectionMonitor monitor;
    final PeerPort port = new PeerPort(this);
    /**
     * From then on, nobody is dialled or accepted. Otherwise peers would connect anew to a node that closes its connections.
     */
    boolean stopped;
    private final Queue<Long> failedAtMillis = new ArrayDeque<>();

    TransportContext(VertxLoop loop, WireSettings settings, @Nullable TlsContexts tls, PeerRegistry peers, LocalIdentity self,
            PeerTransport.Listener listener, WorkTimeMetrics times) {
        this.loop = loop;
        this.settings = settings;
        this.tls = tls;
        this.peers = peers;
        this.self = self;
        this.listener = listener;
        this.log = new ConnectionLog(self.node());
        this.monitor = new ConnectionMonitor(this, times);
    }

    /**
     * Why the certificates of the other end don't allow it to be {@code node}, for people; null if they do.
     *
     * @param chain null in plain text, which proves nothing
     */
    @Nullable
    String problem(X509Certificate @Nullable [] chain, NodeId node) {
        return tls == null || chain == null ? null : tls.credentials.problem(chain, node);
    }

    /** Closes the connection if this node can't be connected with that one any more; returns whether it did. */
    boolean refuse(PeerConnection connection) {
        HandshakeRefusal refusal = self.refusalOf(connection.peerCluster, connection.peerFeatureLevel, connection.peerProcess);
        if (refusal != null) {
            log.refused(connection.peer.node(), refusal);
            connection.close("it " + refusal.words);
        }
        return refusal != null;
    }

    /** A later version has written what was received. An entry must not be skipped: the states of the nodes would differ. */
    void unreadable(PeerConnection connection, UnknownFormatException cause) {
        String reason = "peer " + connection.peer.node() + " has sent what this version can't read, " + cause.getMessage()
                + ": start this node with the version that wrote it";
        listener.unreadable(connection.peer, new DegradedStatus(DegradedStatus.Cause.LATER_VERSION, reason), cause);
    }

    /** This node failed to process a message, for instance without enough memory. */
    void failed(PeerConnection connection, Throwable cause) {
        long now = loop.nowMillis();
        failedAtMillis.removeIf(failed -> failed < now - FAILURES_MILLIS);
        failedAtMillis.add(now);
        if (failedAtMillis.size() >= FAILURES_MAX) {
            String reason = "this node fails again and again at messages of its peers, the last time at one of "
                    + connection.peer.node() + ": "
                    + (cause instanceof OutOfMemoryError ? "the process has run out of memory" : cause.toString());
            listener.unreadable(connection.peer, new DegradedStatus(DegradedStatus.Cause.FAILURE, reason), cause);
        }
    }
}
