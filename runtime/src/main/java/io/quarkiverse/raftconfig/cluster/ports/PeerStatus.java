package io.quarkiverse.raftconfig.cluster.ports;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * What a member knows about another member.
 *
 * @param replica null while it is not connected
 * @param encrypted whether it is connected over TLS
 * @param matchIndex the last entry that it is known to have; -1 on nodes that do not lead
 * @param problem why this node can't work with it, and what to do, for people; null for none
 */
public record PeerStatus(@Nullable ReplicaId replica, boolean connected, boolean encrypted, long matchIndex,
        @Nullable String problem) {
}
