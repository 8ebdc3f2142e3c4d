package io.quarkiverse.raftconfig.cluster.ports;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.StorageId;

/**
 * The identity of a node. The node id and the storage id of a data directory never change.
 *
 * @param clusterId null until the node has its first membership entry
 */
public record NodeIdentity(NodeId nodeId, StorageId storageId, @Nullable ClusterId clusterId) {
    public ReplicaId replica() {
        return new ReplicaId(nodeId, storageId);
    }
}
