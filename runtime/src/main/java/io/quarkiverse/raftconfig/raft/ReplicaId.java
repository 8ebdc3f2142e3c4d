package io.quarkiverse.raftconfig.raft;

import org.jspecify.annotations.Nullable;

/**
 * A participant of the algorithm: a node and the incarnation of its disk. Votes and acknowledgements count by replica: a
 * node that has lost its disk is not the one that made the earlier promises.
 */
public record ReplicaId(NodeId node, StorageId storage) implements Comparable<ReplicaId> {
    @Override
    public int compareTo(ReplicaId other) {
        if (this == other) {
            return 0;
        }
        int byNode = node.compareTo(other.node);
        return byNode != 0 ? byNode : storage.compareTo(other.storage);
    }

    /** The same as that of any record, which is slow until it is compiled: each step compares replicas. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof ReplicaId that && node.equals(that.node) && storage.equals(that.storage));
    }

    @Override
    public int hashCode() {
        return 31 * node.hashCode() + storage.hashCode();
    }

    @Override
    public String toString() {
        return node + "/" + storage;
    }
}
