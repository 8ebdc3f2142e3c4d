package io.quarkiverse.raftconfig.cluster.ports;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftSettings;

/**
 * The settings of a node, validated.
 *
 * @param members the nodes that found the cluster, {@code host:port} by node id, this node included; empty for a cluster of one
 * @param snapshotEntries a snapshot is taken after so many applied entries
 * @param snapshotBytes or after so many bytes of them
 * @param inFlightMax how many writes of this node's callers may be in progress at once, and how many linearizable reads
 * @param idempotencyKeysMax how many idempotency keys are remembered. A leader adds this, the age and the history limits to
 *        each transaction
 * @param idempotencyAgeMillis for how long a key is remembered
 * @param history how much of the history is kept
 * @param limits of the size of the state
 * @param snapshotChunkBytes how much of a snapshot is sent to a peer at once
 * @param ownerCheckMillis how long a write waits for the application whose own names it has
 * @param logsElections whether the founding of the cluster and each new leader are logged
 */
public record NodeSettings(RaftSettings raft, SortedMap<NodeId, String> members, int snapshotEntries, long snapshotBytes,
        int inFlightMax, int idempotencyKeysMax, long idempotencyAgeMillis, HistoryLimits history, StoreLimits limits,
        MembershipSettings membership, int snapshotChunkBytes, long ownerCheckMillis, boolean logsElections) {

    /** The usual {@link #snapshotChunkBytes}. */
    public static final int SNAPSHOT_CHUNK_BYTES = 256 << 10;

    /** The usual {@link #ownerCheckMillis}. */
    public static final long CHECK_MILLIS = 3_000;

    public NodeSettings {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }
}
