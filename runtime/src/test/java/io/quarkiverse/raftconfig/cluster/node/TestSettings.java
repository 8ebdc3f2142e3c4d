package io.quarkiverse.raftconfig.cluster.node;

import java.util.List;
import java.util.SortedMap;

import io.quarkiverse.raftconfig.cluster.ports.MembershipSettings;
import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftSettings;

/** The settings of nodes in tests, with defaults for most of them. */
public final class TestSettings {
    private TestSettings() {
    }

    /** The membership changes by request only. */
    public static NodeSettings of(RaftSettings raft, SortedMap<NodeId, String> members, int snapshotEntries, long snapshotBytes,
            int inFlightMax, int idempotencyKeysMax, long idempotencyAgeMillis) {
        return new NodeSettings(raft, members, snapshotEntries, snapshotBytes, inFlightMax, idempotencyKeysMax,
                idempotencyAgeMillis, HistoryLimits.DEFAULTS, StoreLimits.DEFAULTS,
                new MembershipSettings(true, List.of(), null, 0, 0, 0), NodeSettings.SNAPSHOT_CHUNK_BYTES,
                NodeSettings.CHECK_MILLIS, true);
    }

    static NodeSettings with(NodeSettings base, MembershipSettings other) {
        return with(base, base.history(), base.limits(), other, base.snapshotChunkBytes());
    }

    static NodeSettings with(NodeSettings base, HistoryLimits other) {
        return with(base, other, base.limits(), base.membership(), base.snapshotChunkBytes());
    }

    static NodeSettings with(NodeSettings base, StoreLimits other) {
        return with(base, base.history(), other, base.membership(), base.snapshotChunkBytes());
    }

    static NodeSettings withSnapshotChunks(NodeSettings base, int bytes) {
        return with(base, base.history(), base.limits(), base.membership(), bytes);
    }

    private static NodeSettings with(NodeSettings base, HistoryLimits history, StoreLimits limits,
            MembershipSettings membership, int snapshotChunkBytes) {
        return new NodeSettings(base.raft(), base.members(), base.snapshotEntries(), base.snapshotBytes(), base.inFlightMax(),
                base.idempotencyKeysMax(), base.idempotencyAgeMillis(), history, limits, membership, snapshotChunkBytes,
                base.ownerCheckMillis(), base.logsElections());
    }
}
