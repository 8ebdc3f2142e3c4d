package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.WireSettings;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.SecretCredentials;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.StorageId;

/** A transport on a real loop and real sockets, with a listener that records its events. Thread-safe. */
public class TransportNode implements PeerTransport.Listener, AutoCloseable {
    public final ReplicaId replica;
    final VertxLoop loop = new VertxLoop();
    final HttpPeerTransport transport;
    final List<Message> messages = new CopyOnWriteArrayList<>();
    final List<FoundingMessage> foundings = new CopyOnWriteArrayList<>();
    public final List<String> connected = new CopyOnWriteArrayList<>();
    final List<ReplicaId> unreachable = new CopyOnWriteArrayList<>();
    final List<String> reasons = new CopyOnWriteArrayList<>();
    final List<String> unreadable = new CopyOnWriteArrayList<>();
    /** What every message meets; null for none. */
    volatile @Nullable Error failure;
    volatile BiFunction<ReplicaId, PeerRequest, CompletionStage<PeerResponse>> answers = (from,
            request) -> CompletableFuture.failedFuture(new IllegalStateException("nobody answers"));
    private final @Nullable ClusterId cluster;
    private int port;

    TransportNode(String id) {
        this(id, 1, null);
    }

    TransportNode(String id, long storage, @Nullable ClusterId cluster) {
        this(id, storage, cluster, settings());
    }

    public TransportNode(String id, long storage, @Nullable ClusterId cluster, WireSettings settings) {
        this(id, storage, cluster, settings, PeerSecurity.NONE);
    }

    public TransportNode(String id, long storage, @Nullable ClusterId cluster, WireSettings settings, PeerSecurity security) {
        this.replica = new ReplicaId(new NodeId(id), new StorageId(7, storage));
        this.cluster = cluster;
        this.transport = new HttpPeerTransport(loop, settings, security, new PeerKeys(List.of()), new WorkTimeMetrics());
    }

    /** Reserves a port, so no other test gets it after the node closes it. */
    public static WireSettings settings() {
        return settings(Ports.free());
    }

    /** Loopback. No stall of the machine ends a handshake or a connection. */
    static WireSettings settings(int port) {
        return settings(port, 500);
    }

    /** @param heartbeatIntervalMillis a fifth of it is the timeout of the connection after one has broken */
    static WireSettings settings(int port, int heartbeatIntervalMillis) {
        return WireSettings.of("127.0.0.1", port, heartbeatIntervalMillis, 3000, new TimeLimits(10));
    }

    /** TLS from a secret that all tests share. */
    public static PeerSecurity tls(String id) {
        return tls(id, "the secret of all nodes in these tests");
    }

    public static PeerSecurity tls(String id, String secret) {
        return new PeerSecurity(SecretCredentials.of(secret, null, new NodeId(id)), false);
    }

    static SortedMap<NodeId, String> nowhere() {
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        addresses.put(new NodeId("zz-nobody"), "127.0.0.1:1");
        return addresses;
    }

    /** Opens the port, and dials no existing node. */
    public TransportNode open() {
        return start(nowhere());
    }

    TransportNode start(SortedMap<NodeId, String> addresses) {
        onLoop(() -> {
            transport.connectTo(addresses);
            return transport.start(new PeerTransport.Local(replica, cluster, false, FeatureLevel.NEWEST), this);
        });
        Integer opened = call(transport::port);
        port = opened == null ? 0 : opened;
        return this;
    }

    int port() {
        return port;
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    public void connectTo(TransportNode... others) {
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        for (TransportNode other : others) {
            addresses.put(other.replica.node(), other.address());
        }
        connectTo(addresses);
    }

    void connectThrough(Relay relay, TransportNode other) {
        connectTo(new TreeMap<>(Map.of(other.replica.node(), relay.address())));
    }

    void connectTo(SortedMap<NodeId, String> addresses) {
        call(() -> {
            transport.connectTo(addresses);
            return null;
        });
    }

    void send(Message message) {
        call(() -> {
            transport.send(message);
            return null;
        });
    }

    CompletableFuture<PeerResponse> request(TransportNode to, PeerRequest request, long timeoutMillis) {
        CompletableFuture<PeerResponse> answer = new CompletableFuture<>();
        loop.execute(() -> transport.request(to.replica.node(), request, timeoutMillis).whenComplete((response, failure) -> {
            if (failure == null) {
                answer.complete(response);
            } else {
                answer.completeExceptionally(failure);
            }
        }));
        return answer;
    }

    boolean isConnectedWith(TransportNode other) {
        return other.replica.equals(call(transport::connected).get(other.replica.node()));
    }

    @Nullable
    String reach(String address) {
        return onLoop(() -> transport.reach(address));
    }

    public SortedMap<NodeId, String> notConnected() {
        return call(transport::notConnected);
    }

    /** The result of {@code task} on the loop. It runs before each timer of the transport that is set later and is as long. */
    <T> CompletableFuture<T> callAfter(long delayMillis, Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        loop.schedule(delayMillis, () -> result.complete(task.get()));
        return result.orTimeout(60, TimeUnit.SECONDS);
    }

    <T> T call(Supplier<T> task) {
        return onLoop(() -> CompletableFuture.completedFuture(task.get()));
    }

    private <T> T onLoop(Supplier<CompletionStage<T>> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        loop.execute(() -> {
            try {
                task.get().whenComplete((value, failure) -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result.orTimeout(60, TimeUnit.SECONDS).join();
    }

    void stopTransport() {
        onLoop(transport::stop);
    }

    @Override
    public void close() {
        stopTransport();
        loop.close();
    }

    @Override
    public void notConnected(NodeId peer, String reason) {
        reasons.add(peer + ": " + reason);
    }

    @Override
    public void unreadable(ReplicaId peer, DegradedStatus why, Throwable cause) {
        unreadable.add(why.reason());
    }

    @Override
    public void received(Message message) {
        Error error = failure;
        if (error != null) {
            throw error;
        }
        messages.add(message);
    }

    @Override
    public void received(ReplicaId from, FoundingMessage message) {
        foundings.add(message);
    }

    @Override
    public CompletionStage<PeerResponse> requested(ReplicaId from, PeerRequest request) {
        return answers.apply(from, request);
    }

    @Override
    public void connected(ReplicaId peer, @Nullable ClusterId clusterId) {
        connected.add(peer + " of " + clusterId);
    }

    @Override
    public void unreachable(ReplicaId peer) {
        unreachable.add(peer);
    }
}
