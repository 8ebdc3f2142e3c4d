package io.quarkiverse.raftconfig.sim;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * The connections of one node, from its start to its end, on virtual time. Every network in the tests extends it.
 *
 * @param <E> the subclass
 */
public abstract class VirtualTransport<E extends VirtualTransport<E>> implements PeerTransport {
    protected final SimLoop loop;
    protected final OpenRequests requests = new OpenRequests();
    protected final SortedMap<NodeId, E> connections = new TreeMap<>();
    protected SortedMap<NodeId, String> addresses = new TreeMap<>();
    protected @Nullable ClusterId clusterId;
    protected boolean closed;

    /** All nodes of the network that run. */
    private final Map<NodeId, E> endpoints;
    // Computed at every change, because the nodes read them often.
    private SortedMap<NodeId, ReplicaId> connected = Collections.emptySortedMap();
    private SortedMap<NodeId, String> notConnected = Collections.emptySortedMap();
    private @Nullable ReplicaId self;
    private @Nullable Listener listener;

    protected VirtualTransport(SimLoop loop, Map<NodeId, E> endpoints) {
        this.loop = loop;
        this.endpoints = endpoints;
    }

    /** The feature level at which this node would found a cluster, as if the founders read no later one. */
    protected abstract int foundingLevel();

    @Override
    public final int featureLevel(NodeId node) {
        return clusterId == null ? foundingLevel() : FeatureLevel.NEWEST;
    }

    /** All nodes read the newest level. */
    @Override
    public final void requireFeatureLevel(int level) {
    }

    @Override
    public final void refuseAsOutdated(NodeId peer) {
        throw new UnsupportedOperationException("all nodes have this version");
    }

    /** Whether this node has an address of {@code other}. */
    protected abstract boolean finds(E other);

    protected abstract void connectLater(E other);

    /** The connection with {@code other} broke. */
    protected abstract void broke(E other);

    @SuppressWarnings("unchecked")
    private E me() {
        return (E) this;
    }

    public final ReplicaId self() {
        if (self == null) {
            throw new IllegalStateException("not started");
        }
        return self;
    }

    public final Listener listener() {
        if (listener == null) {
            throw new IllegalStateException("not started");
        }
        return listener;
    }

    @Override
    public final CompletionStage<Void> start(Local local, Listener events) {
        self = local.replica();
        clusterId = local.clusterId();
        listener = events;
        update();
        endpoints.put(local.replica().node(), me());
        CompletableFuture<Void> open = new CompletableFuture<>();
        loop.execute(() -> {
            open.complete(null);
            connectAll();
        });
        return open;
    }

    @Override
    public final void connectTo(SortedMap<NodeId, String> to) {
        addresses = new TreeMap<>(to);
        update();
        connectAll();
    }

    @SuppressWarnings("ReferenceEquality")
    public final void connectAll() {
        if (self == null) {
            return;
        }
        for (E other : List.copyOf(endpoints.values())) {
            if (other != this && isToBeConnectedWith(other)) {
                connectLater(other);
            }
        }
    }

    protected final boolean isToBeConnectedWith(E other) {
        return finds(other) || other.finds(me());
    }

    protected final boolean isOfAnotherCluster(E other) {
        return clusterId != null && other.clusterId != null && !clusterId.equals(other.clusterId);
    }

    /** Both ends have the connection from now on. */
    protected final void join(E other) {
        connections.put(other.self().node(), other);
        update();
        other.connections.put(self().node(), me());
        other.update();
    }

    /** This end loses its connection with {@code other}. */
    public final void lose(E other) {
        if (connections.remove(other.self().node(), other)) {
            update();
            broke(other);
        }
    }

    final void update() {
        SortedMap<NodeId, ReplicaId> replicas = new TreeMap<>();
        connections.forEach((node, endpoint) -> replicas.put(node, endpoint.self()));
        connected = Collections.unmodifiableSortedMap(replicas);
        SortedMap<NodeId, String> others = new TreeMap<>();
        for (NodeId node : addresses.keySet()) {
            if (!connections.containsKey(node) && (self == null || !node.equals(self.node()))) {
                others.put(node, "not reachable");
            }
        }
        notConnected = Collections.unmodifiableSortedMap(others);
    }

    @Override
    public final SortedMap<NodeId, ReplicaId> connected() {
        return connected;
    }

    @Override
    public final SortedMap<NodeId, String> notConnected() {
        return notConnected;
    }

    @Override
    public final CompletionStage<Void> stop() {
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        if (self != null) {
            endpoints.remove(self.node(), me());
        }
        close();
        loop.execute(() -> stopped.complete(null));
        return stopped;
    }

    /** The peers notice it. */
    public final void close() {
        if (closed) {
            return;
        }
        closed = true;
        requests.stopped();
        for (E other : List.copyOf(connections.values())) {
            other.lose(me());
        }
        connections.clear();
        update();
    }
}
