package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.WireSettings;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsContexts;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.vertx.core.Future;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;

/**
 * Connects this node with its peers over HTTP/2. Each pair of nodes has one connection, which either of them may have
 * dialled. A handshake identifies both ends once, so messages don't repeat it. See {@link Peer} for how connections come and
 * go, and {@link ConnectionMonitor} for those that have to be closed.
 */
public final class HttpPeerTransport implements PeerTransport {
    private final VertxLoop loop;
    private final WireSettings settings;
    private final PeerKeys keys;
    private final WorkTimeMetrics times;
    private final @Nullable TlsContexts tls;
    final PeerRegistry peers = new PeerRegistry(id -> new Peer(transportContext(), id));
    private final SortedMap<NodeId, HostAndPort> addresses = new TreeMap<>();
    private List<HostAndPort> sought = List.of();
    private List<SeedAddress> seedAddresses = List.of();
    /** Exists from {@link #start} on. */
    private @Nullable TransportContext transportContext;
    private @Nullable CompletionStage<Integer> port;
    private int requiredFeatureLevel = FeatureLevel.FIRST;
    private boolean expectsJoiners;

    /** @param keys their ids are sent to peers, and those of peers are recorded there */
    public HttpPeerTransport(VertxLoop loop, WireSettings settings, PeerSecurity security, PeerKeys keys,
            WorkTimeMetrics times) {
        this.loop = loop;
        this.settings = settings;
        this.keys = keys;
        this.times = times;
        this.tls = TlsContexts.of(security, TlsContexts.HTTP_2);
    }

    /** Opens the port even if this node knows no other, because new ones may ask to join. Called before {@link #start}. */
    public void expectJoiners() {
        expectsJoiners = true;
    }

    @Override
    public CompletionStage<Void> start(Local local, Listener listener) {
        LocalIdentity self = new LocalIdentity(local, keys);
        self.requireFeatureLevel(requiredFeatureLevel);
        TransportContext started = new TransportContext(loop, settings, tls, peers, self, listener, times);
        transportContext = started;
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
        if (transportContext != null && !transportContext.stopped) {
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
        if (transportContext != null && !transportContext.stopped) {
            seekAll();
        }
    }

    private void seekAll() {
        seedAddresses.forEach(SeedAddress::stop);
        seedAddresses = sought.stream().map(address -> new SeedAddress(transportContext(), address)).toList();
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
            if (addresses.isEmpty() && sought.isEmpty() && !self().awaitsOthers() && !expectsJoiners) {
                return CompletableFuture.completedFuture(null);
            }
            opening = transportContext().port.open();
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
            if (transportContext != null && !transportContext.stopped) {
                transportContext.monitor.certificatesChanged();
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
            if (!transportContext().refuse(connection)) {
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
                : connection == null ? FeatureLevel.OLDEST_WRITTEN : connection.peerFeatureLevel;
    }

    @Override
    public void requireFeatureLevel(int level) {
        requiredFeatureLevel = level;
        if (transportContext != null) {
            transportContext.self.requireFeatureLevel(level);
            peers.connections().forEach(transportContext::refuse);
        }
    }

    @Override
    public void refuseAsOutdated(NodeId node) {
        Peer peer = peers.find(node);
        PeerConnection connection = peer == null ? null : peer.current();
        if (transportContext != null && connection != null) {
            transportContext.self.refuseAsOutdated(node, connection.peerProcess);
            peers.connections().forEach(transportContext::refuse);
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
            String reason = opened.failed() ? PeerDial.words(opened.cause())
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
        if (transportContext != null) {
            transportContext.stopped = true;
            transportContext.monitor.stop();
        }
        seedAddresses.forEach(SeedAddress::stop);
        List<PeerConnection> closing = peers.connections();
        peers.all().forEach(Peer::stop);
        CompletableFuture<Void> done = new CompletableFuture<>();
        Future.join(closing.stream().map(PeerConnection::whenClosed).toList()).onComplete(ignored -> {
            Runnable closed = () -> loop.execute(() -> done.complete(null));
            if (transportContext == null) {
                closed.run();
            } else {
                transportContext.port.close(closed);
            }
        });
        return done;
    }

    TransportContext transportContext() {
        if (transportContext == null) {
            throw new IllegalStateException("not started");
        }
        return transportContext;
    }

    private LocalIdentity self() {
        return transportContext().self;
    }

    private void logSlow(PeerConnection connection) {
        if (!connection.isClosed()) {
            transportContext().log.slow(connection);
        }
    }
}
