package io.quarkiverse.raftconfig.cluster.wire;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.Loop;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.codec.HostAndPort;

/**
 * An address where some node of the cluster should answer. The handshake shows which one: the connection then belongs to
 * that {@link Peer}. When it breaks, this address is dialled again.
 */
final class SeedAddress implements Dial.Outcome {
    private static final int PAUSE_MILLIS = 500;

    private final Session session;
    private final HostAndPort address;
    private @Nullable Dial dial;
    private @Nullable NodeId found;
    private Loop.@Nullable Timer timer;
    private boolean stopped;

    SeedAddress(Session session, HostAndPort address) {
        this.session = session;
        this.address = address;
    }

    void connect() {
        boolean isConnected = found != null && (found.equals(session.self.node()) || session.peers.connection(found) != null);
        if (!stopped && dial == null && !isConnected) {
            dial = new Dial(session, this, session.self.hello(null, 0), address, Peer.CONNECT_MILLIS_MAX);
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
            timer = session.loop.schedule(PAUSE_MILLIS, this::connect);
        }
    }

    @Override
    public void established(PeerConnection connection) {
        NodeId id = connection.peer.node();
        found = id;
        retryLater();
        if (id.equals(session.self.node())) {
            connection.close("it is this node itself");
        } else {
            session.peers.get(id).found(connection);
        }
    }

    @Override
    public void refused(Refusal refusal) {
        retryLater();
        if (refusal != Refusal.ALREADY_CONNECTED) {
            session.log.refusedBy(address.toString(), refusal);
        }
    }

    @Override
    public void rejected(String reason) {
        retryLater();
        session.log.rejected(address.toString(), reason);
    }

    @Override
    public void failed(boolean accepted, String reason) {
        retryLater();
    }
}
