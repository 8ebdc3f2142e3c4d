package io.quarkiverse.raftconfig.cluster.node;

import java.util.Set;

import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * The cluster of a data directory has other members, and the settings have neither TLS nor permission to connect without it.
 */
public final class PeersNotAllowedException extends RuntimeException {
    PeersNotAllowedException(Set<NodeId> others) {
        super("the cluster of this node has other members: " + others);
    }
}
