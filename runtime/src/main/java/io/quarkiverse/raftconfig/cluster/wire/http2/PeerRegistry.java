package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** The known peers by node id: those to connect with, and those that have connected by themselves. Runs on the loop. */
final class PeerRegistry {
    private static final int HOSTS_MAX = 256;

    private final SortedMap<NodeId, Peer> peers = new TreeMap<>();
    private final Function<NodeId, Peer> maker;
    /** The hosts of current and earlier connections, the latest last. */
    private final Set<String> hosts = new LinkedHashSet<>();

    PeerRegistry(Function<NodeId, Peer> maker) {
        this.maker = maker;
    }

    /** A peer has connected from {@code host}. */
    void foundAt(String host) {
        hosts.remove(host);
        hosts.add(host);
        if (hosts.size() > HOSTS_MAX) {
            hosts.remove(hosts.iterator().next());
        }
    }

    /** Whether a peer is or was connected from {@code host}. */
    boolean isHost(String host) {
        return hosts.contains(host);
    }

    Peer get(NodeId id) {
        return peers.computeIfAbsent(id, maker);
    }

    @Nullable
    Peer find(NodeId id) {
        return peers.get(id);
    }

    /** The connection in use; null if there is none. */
    @Nullable
    PeerConnection connection(NodeId id) {
        Peer peer = peers.get(id);
        return peer == null ? null : peer.current();
    }

    /** A copy, because the caller may change the set of peers. */
    List<Peer> all() {
        return List.copyOf(peers.values());
    }

    /** How many peers have connected by themselves. */
    int uninvited() {
        return (int) peers.values().stream().filter(peer -> !peer.isWanted()).count();
    }

    /** All open connections, including those that are no longer used. */
    List<PeerConnection> connections() {
        return peers.values().stream().flatMap(peer -> peer.connections().stream()).toList();
    }

    private Stream<PeerConnection> inUse() {
        return peers.values().stream().flatMap(peer -> Stream.ofNullable(peer.current()));
    }

    SortedMap<NodeId, ReplicaId> connected() {
        SortedMap<NodeId, ReplicaId> connected = new TreeMap<>();
        inUse().forEach(connection -> connected.put(connection.peer.node(), connection.peer));
        return Collections.unmodifiableSortedMap(connected);
    }

    /** Those of {@link #connected} whose connection is not encrypted. */
    SortedSet<NodeId> inPlainText() {
        SortedSet<NodeId> plain = new TreeSet<>();
        inUse().filter(connection -> connection.certificates == null).forEach(connection -> plain.add(connection.peer.node()));
        return Collections.unmodifiableSortedSet(plain);
    }

    /** By peer that should be connected and is not, the reason. */
    SortedMap<NodeId, String> notConnected() {
        SortedMap<NodeId, String> reasons = new TreeMap<>();
        peers.forEach((id, peer) -> {
            if (peer.current() == null && peer.isWanted()) {
                reasons.put(id, peer.reason());
            }
        });
        return Collections.unmodifiableSortedMap(reasons);
    }

    void closed(PeerConnection connection, String reason) {
        Peer peer = peers.get(connection.peer.node());
        if (peer != null) {
            peer.closed(connection, reason);
            forgetUnwanted();
        }
    }

    /** Drops peers that have no connection and need none. */
    void forgetUnwanted() {
        peers.values().removeIf(peer -> !peer.isWanted() && peer.connections().isEmpty());
    }

    /**
     * Whether no peer is connected, and one refuses this node as a copy. Such a process must not join peers that the
     * original has not reached: two processes with one identity could vote twice in a term.
     */
    boolean selfIsCopy() {
        return peers.values().stream().anyMatch(Peer::refusesCopy)
                && inUse().findAny().isEmpty();
    }
}
