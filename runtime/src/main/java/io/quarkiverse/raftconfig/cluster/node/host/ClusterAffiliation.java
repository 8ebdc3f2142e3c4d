package io.quarkiverse.raftconfig.cluster.node.host;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.DiskWrite;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.RaftCore;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * The cluster to which this node belongs. A blank node accepts messages from the first cluster that sends one, and from no
 * other. It belongs to that cluster when its first membership entry is durable, and is a member when a committed membership
 * contains it. This is stored separately, because after its removal a snapshot may replace the entries that contained it. Lives
 * on the loop.
 */
public final class ClusterAffiliation {
    private final Map<NodeId, ClusterId> shown = new TreeMap<>();
    private @Nullable ClusterId clusterId;
    private @Nullable ClusterId recorded;
    private boolean hasBeenMember;

    private final Consumer<ClusterId> onJoined;

    /**
     * @param clusterId as the store has it
     * @param hasBeenMember as the store has it
     * @param onJoined called when this node, blank before, belongs to a cluster
     */
    public ClusterAffiliation(@Nullable ClusterId clusterId, boolean hasBeenMember, Consumer<ClusterId> onJoined) {
        this.clusterId = clusterId;
        this.recorded = clusterId;
        this.hasBeenMember = hasBeenMember;
        this.onJoined = onJoined;
    }

    /** The handshake of a peer has shown its cluster; null while it is blank. */
    public void shown(NodeId peer, @Nullable ClusterId peerCluster) {
        if (peerCluster == null) {
            shown.remove(peer);
        } else {
            shown.put(peer, peerCluster);
        }
    }

    /** Whether a connected peer has shown no cluster. */
    public boolean isBlank(NodeId peer) {
        return !shown.containsKey(peer);
    }

    /**
     * Whether to accept messages from this peer. A blank node accepts none while the cluster of the peer is unknown: it will be
     * sent again. A member also accepts those of blank peers, which vote before they have their first entry.
     */
    public boolean listensTo(ReplicaId peer) {
        ClusterId peerCluster = shown.get(peer.node());
        if (clusterId == null) {
            clusterId = peerCluster;
            return peerCluster != null;
        }
        return peerCluster == null ? recorded != null : clusterId.equals(peerCluster);
    }

    /** This node has founded a cluster, durably. */
    public void founded(ClusterId founded) {
        clusterId = founded;
        recorded = founded;
        onJoined.accept(founded);
    }

    /** To be called when the log of {@code core} is applied up to {@code lastApplied}. */
    void applied(RaftCore core, Position lastApplied) {
        hasBeenMember = hasBeenMember || core.wasMemberUpTo(lastApplied.index());
    }

    /** Whether a committed membership has ever contained this replica. */
    public boolean hasBeenMember() {
        return hasBeenMember;
    }

    /** {@code write} of {@code core}; with the first membership, also the cluster id, in the same commit. */
    StoreWrite storeWrite(DiskWrite write, RaftCore core) {
        ClusterId first = null;
        if (recorded == null && bringsMembership(write)) {
            first = clusterId;
            recorded = clusterId;
        }
        return new StoreWrite(write.hardState(), write.install(), write.entries(), write.commitIndex(), first, null,
                hasBeenMember || core.wasMemberUpTo(write.commitIndex()));
    }

    /** A write of {@link #storeWrite} is durable. */
    void durable(StoreWrite write) {
        if (write.clusterId() != null) {
            onJoined.accept(write.clusterId());
        }
    }

    private static boolean bringsMembership(DiskWrite write) {
        return write.install() != null
                || write.entries().stream().anyMatch(entry -> entry.payload() instanceof Payload.MembershipChange);
    }
}
