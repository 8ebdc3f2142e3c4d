package io.quarkiverse.raftconfig.cluster.wire.http2;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * An address where some node of the cluster should answer. The handshake shows which one: the connection then belongs to
 * that {@link Peer}. When it breaks, this address is dialled again.
 */
final class SeedAddress implements PeerDial.Outcome {
    private static final int PAUSE_MILLIS = 500;

    private final TransportContext transportContext;
    private final HostAndPort address;
    private @Nullable PeerDial dial;
    private @Nullable NodeId found;
    private NodeEventLoop.@Nullable Timer timer;
    private boolean stopped;

    SeedAddress(TransportContext transportContext, HostAndPort address) {
        this.transportContext = transportContext;
        this.address = address;
    }

    void connect() {
        boolean isConnected = found != null
                && (found.equals(transportContext.self.node()) || transportContext.peers.connection(found) != null);
        if (!stopped && dial == null && !isConnected) {
            dial = new PeerDial(transportContext, this, transportContext.self.hello(null, 0), address, Peer.CONNECT_MILLIS_MAX);
            dial.start();
        } else {
            retryLater();
        }
    }

    void stop() {
        stopped = true;
        if (timer != null) {
            timer.cancel();
        }
        if (dial != null) {
            dial.cancel();
        }
    }

    private void retryLater() {
        dial = null;
        if (!stopped) {
            timer = transportContext.loop.schedule(PAUSE_MILLIS, this::connect);
        }
    }

    @Override
    public void established(PeerConnection connection) {
        NodeId id = connection.peer.node();
        found = id;
        retryLater();
        if (id.equals(transportContext.self.node())) {
            connection.close("it is this node itself");
        } else {
            transportContext.peers.get(id).found(connection);
        }
    }

    @Override
    public void refused(HandshakeRefusal refusal) {
        retryLater();
        if (refusal != HandshakeRefusal.ALREADY_CONNECTED) {
            transportContext.log.refusedBy(address.toString(), refusal);
        }
    }

    @Override
    public void rejected(String reason) {
        retryLater();
        transportContext.log.rejected(address.toString(), reason);
    }

    @Override
    public void failed(boolean accepted, String reason) {
        retryLater();
    }
}
