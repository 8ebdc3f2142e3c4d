package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** What this node sends about itself in handshakes. Runs on the loop. */
final class LocalIdentity {
    /** Identifies this process: an earlier one and a copy have the same node id and storage id, and another number. */
    final long process = ThreadLocalRandom.current().nextLong();
    final PeerKeys keys;
    private final PeerTransport.Local local;
    /** By node, its last process that has turned out to be too old, although its handshake does not show that. */
    private final Map<NodeId, Long> outdated = new HashMap<>();
    private int requiredLevel = FeatureLevel.FIRST;
    private @Nullable ClusterId cluster;

    LocalIdentity(PeerTransport.Local local, PeerKeys keys) {
        this.local = local;
        this.cluster = local.clusterId();
        this.keys = keys;
    }

    ReplicaId replica() {
        return local.replica();
    }

    NodeId node() {
        return local.replica().node();
    }

    /** Whether another node may connect although this one dials nobody. */
    boolean awaitsOthers() {
        return local.awaitsOthers();
    }

    /** Null while blank. */
    @Nullable
    ClusterId cluster() {
        return cluster;
    }

    void joined(ClusterId joined) {
        cluster = joined;
    }

    int featureLevel() {
        return local.featureLevel();
    }

    /** From now on, nodes that read only earlier levels are refused. */
    void requireFeatureLevel(int level) {
        requiredLevel = level;
    }

    void refuseAsOutdated(NodeId node, long ofProcess) {
        outdated.put(node, ofProcess);
    }

    /**
     * Why this node can't be connected with another one; null if it can.
     *
     * @param other the cluster of that node; null while it is blank
     * @param level the newest feature level that it reads
     */
    @Nullable
    HandshakeRefusal refusalOf(@Nullable ClusterId other, int level, long ofProcess) {
        if (cluster != null && other != null && !cluster.equals(other)) {
            return HandshakeRefusal.OTHER_CLUSTER;
        }
        if (level < FeatureLevel.OLDEST_WRITTEN || outdated.containsValue(ofProcess)) {
            return HandshakeRefusal.BELOW_OLDEST_LEVEL;
        }
        return level < requiredLevel ? HandshakeRefusal.FEATURE_LEVEL : null;
    }

    /** @param lost as {@link HandshakeHello#lost} */
    HandshakeHello hello(@Nullable NodeId to, long lost) {
        long connection = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        return new HandshakeHello(HandshakeHello.VERSION, HandshakeHello.VERSION, cluster, local.replica(), to, process,
                connection, lost,
                local.featureLevel(), keys.own());
    }

    HandshakeWelcome welcome() {
        return new HandshakeWelcome(HandshakeHello.VERSION, cluster, local.replica(), process, local.featureLevel(),
                keys.own());
    }
}
