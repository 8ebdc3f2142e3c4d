package io.quarkiverse.raftconfig.cluster.wire;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimes;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.Tls;
import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.codec.HostAndPort;
import io.vertx.core.Future;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;

/**
 * Connects this node with its peers over HTTP/2. Each pair of nodes has one connection, which either of them may have
 * dialled. A handshake identifies both ends once, so messages don't repeat it. See {@link Peer} for how connections come and
 * go, and {@link ConnectionChecks} for those that have to be closed.
 */
public final class HttpPeerTransport implements PeerTransport {
    private final VertxLoop loop;
    private final WireSettings settings;
    private final PeerKeys keys;
    private final WorkTimes times;
    private final @Nullable Tls tls;
    final Peers peers = new Peers(id -> new Peer(session(), id));
    private final SortedMap<NodeId, HostAndPort> addresses = new TreeMap<>();
    private List<HostAndPort> sought = List.of();
    private List<SeedAddress> seedAddresses = List.of();
    /** Exists from {@link #start} on. */
    private @Nullable Session session;
    private @Nullable CompletionStage<Integer> port;
    private int requiredFeatureLevel = FeatureLevel.FIRST;

    /** @param keys their ids are sent to peers, and those of peers are recorded there */
    public HttpPeerTransport(VertxLoop loop, WireSettings settings, PeerSecurity security, PeerKeys keys, WorkTimes times) {
        this.loop = loop;
        this.settings = settings;
        this.keys = keys;
        this.times = times;
        this.tls = Tls.of(security, Tls.HTTP_2);
    }

    @Override
    public CompletionStage<Void> start(Local local, Listener listener) {
        LocalIdentity self = new LocalIdentity(local, keys);
        self.requireFeatureLevel(requiredFeatureLevel);
        Session started = new Session(loop, settings, tls, peers, self, listener, times);
        session = started;
        // First the port: no cluster should admit a node that the others can't reach.
        return openPort().thenRun(() -> {
            if (!started.stopped) {
                reachAll();
                seekAll();
            }
        });
    }

    @Override
    public void connectTo(SortedMap<NodeId, String> named) {
        SortedMap<NodeId, HostAndPort> parsed = new TreeMap<>();
        named.forEach((id, address) -> parsed.put(id, parse(id, address)));
        addresses.clear();
        addresses.putAll(parsed);
        if (session != null && !session.stopped) {
            reachAll();
            openPort().exceptionally(failure -> {
                RaftConfigLog.LOG.error(failure.getMessage());
                return null;
            });
        }
    }

    @Override
    public void seek(List<String> addresses) {
        sought = addresses.stream().map(HostAndPort::parse).toList();
        if (session != null && !session.stopped) {
            seekAll();
        }
    }

    private void seekAll() {
        seedAddresses.forEach(SeedAddress::stop);
        seedAddresses = sought.stream().map(address -> new SeedAddress(session(), address)).toList();
        seedAddresses.forEach(SeedAddress::connect);
    }

    private static HostAndPort parse(NodeId id, String address) {
        try {
            return HostAndPort.parse(address);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the address of node " + id + ": " + e.getMessage(), e);
        }
    }

    private void reachAll() {
        addresses.remove(self().node());
        addresses.keySet().forEach(peers::get);
        peers.all().forEach(peer -> peer.reachAt(addresses.get(peer.id)));
        peers.forgetUnwanted();
    }

    /** Opens the port if another node may connect. After a failure, the next call tries again. */
    private CompletionStage<Void> openPort() {
        CompletionStage<Integer> opening = port;
        if (opening == null) {
            addresses.remove(self().node());
            if (addresses.isEmpty() && sought.isEmpty() && !self().awaitsOthers()) {
                return CompletableFuture.completedFuture(null);
            }
            opening = session().port.open();
            port = opening;
            opening.whenComplete((opened, failure) -> {
                if (failure != null) {
                    port = null;
                }
            });
        }
        return opening.thenAccept(opened -> {
        });
    }

    /**
     * Checks the certificates of all open connections again, after the trusted certificates have changed. Connections that
     * are no longer accepted are closed one at a time, so that a peer with new certificates can reconnect before the next
     * one is closed. From any thread.
     */
    public void certificatesChanged() {
        loop.execute(() -> {
            if (session != null && !session.stopped) {
                session.checks.certificatesChanged();
            }
        });
    }

    /** The open port; null if none is open yet. */
    public @Nullable Integer port() {
        CompletableFuture<Integer> opening = port == null ? null : port.toCompletableFuture();
        return opening == null || !opening.isDone() || opening.isCompletedExceptionally() ? null : opening.join();
    }

    @Override
    public void joined(ClusterId clusterId) {
        self().joined(clusterId);
        for (PeerConnection connection : peers.connections()) {
            if (!session().refuse(connection)) {
                connection.sendJoined(clusterId);
            }
        }
    }

    @Override
    public void send(Message message) {
        PeerConnection connection = peers.connection(message.to().node());
        if (connection != null && connection.peer.equals(message.to()) && !connection.send(message)) {
            logSlow(connection);
        }
    }

    @Override
    public void send(NodeId to, FoundingMessage message) {
        PeerConnection connection = peers.connection(to);
        if (connection != null && !connection.send(message)) {
            logSlow(connection);
        }
    }

    @Override
    public CompletionStage<PeerResponse> request(NodeId to, PeerRequest request, long timeoutMillis) {
        PeerConnection connection = peers.connection(to);
        return connection == null ? CompletableFuture.failedFuture(new NotConnectedException(to))
                : connection.request(request, timeoutMillis);
    }

    @Override
    public SortedMap<NodeId, ReplicaId> connected() {
        return peers.connected();
    }

    @Override
    public SortedSet<NodeId> inPlainText() {
        return peers.inPlainText();
    }

    @Override
    public int featureLevel(NodeId node) {
        PeerConnection connection = peers.connection(node);
        return node.equals(self().node()) ? self().featureLevel()
                : connection == null ? FeatureLevel.FIRST : connection.peerFeatureLevel;
    }

    @Override
    public void requireFeatureLevel(int level) {
        requiredFeatureLevel = level;
        if (session != null) {
            session.self.requireFeatureLevel(level);
            peers.connections().forEach(session::refuse);
        }
    }

    @Override
    public SortedMap<NodeId, String> notConnected() {
        return peers.notConnected();
    }

    @Override
    public CompletionStage<@Nullable String> reach(String address) {
        HostAndPort there = HostAndPort.parse(address);
        NetClient client = loop.vertx().createNetClient(new NetClientOptions().setConnectTimeout(Peer.CONNECT_MILLIS_MAX));
        CompletableFuture<@Nullable String> reached = new CompletableFuture<>();
        client.connect(there.port(), there.host()).onComplete(opened -> {
            String reason = opened.failed() ? Dial.words(opened.cause())
                    : isOwn(opened.result()) ? "it leads to the node that asks" : null;
            client.close();
            reached.complete(reason);
        });
        return reached;
    }

    /** Whether both ends of {@code socket} belong to this process, as with an address of {@code localhost}. */
    private boolean isOwn(NetSocket socket) {
        return Integer.valueOf(socket.remoteAddress().port()).equals(port())
                && socket.remoteAddress().hostAddress().equals(socket.localAddress().hostAddress());
    }

    @Override
    public CompletionStage<Void> stop() {
        if (session != null) {
            session.stopped = true;
            session.checks.stop();
        }
        seedAddresses.forEach(SeedAddress::stop);
        List<PeerConnection> closing = peers.connections();
        peers.all().forEach(Peer::stop);
        CompletableFuture<Void> done = new CompletableFuture<>();
        Future.join(closing.stream().map(PeerConnection::whenClosed).toList()).onComplete(ignored -> {
            Runnable closed = () -> loop.execute(() -> done.complete(null));
            if (session == null) {
                closed.run();
            } else {
                session.port.close(closed);
            }
        });
        return done;
    }

    Session session() {
        if (session == null) {
            throw new IllegalStateException("not started");
        }
        return session;
    }

    private LocalIdentity self() {
        return session().self;
    }

    private void logSlow(PeerConnection connection) {
        if (!connection.isClosed()) {
            session().log.slow(connection);
        }
    }
}
