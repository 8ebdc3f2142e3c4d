package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FoundingRecord;
import io.quarkiverse.raftconfig.raft.HardState;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;
import io.quarkiverse.raftconfig.raft.StorageId;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldCodec;
import io.quarkiverse.raftconfig.raft.codec.MembershipCodec;
import io.quarkiverse.raftconfig.raft.codec.UnknownFormatException;

/**
 * Everything that a node remembers besides its entries, in one record that is committed together with them.
 *
 * @param indexRecord the record of the map from an entry's index to its record
 * @param base the position just before the first entry
 * @param last the position of the last entry, or the base
 * @param member whether a committed membership has ever contained this node
 */
record Superblock(long indexRecord, NodeId nodeId, StorageId storageId, @Nullable ClusterId clusterId, HardState hardState,
        long commitIndex, Position base, Position last, SnapshotPoint snapshot, @Nullable FoundingRecord founding,
        boolean member) {

    private static final int VERSION = 2;

    static Superblock ofEmptyStore(long indexRecord, NodeId nodeId, StorageId storageId) {
        return new Superblock(indexRecord, nodeId, storageId, null, HardState.BLANK, 0, Position.ZERO, Position.ZERO,
                SnapshotPoint.NONE, null, false);
    }

    Superblock withLog(Position newBase, Position newLast) {
        return new Superblock(indexRecord, nodeId, storageId, clusterId, hardState, commitIndex, newBase, newLast, snapshot,
                founding, member);
    }

    Superblock withSnapshot(SnapshotPoint point) {
        return new Superblock(indexRecord, nodeId, storageId, clusterId, hardState,
                Math.max(commitIndex, point.last().index()), base, last, point, founding, member);
    }

    void write(ByteWriter out) {
        out.u8(VERSION).i64(indexRecord).field(nodeId, FieldCodec::writeNodeId).field(storageId, FieldCodec::writeStorageId)
                .optional(clusterId, FieldCodec::writeClusterId).i64(hardState.term())
                .optional(hardState.votedFor(), FieldCodec::writeReplicaId).i64(commitIndex)
                .field(base, FieldCodec::writePosition).field(last, FieldCodec::writePosition)
                .field(snapshot, MembershipCodec::writeSnapshotPoint).optional(founding, Superblock::write).flag(member);
    }

    private static void write(ByteWriter out, FoundingRecord founding) {
        out.i64(founding.attempt()).optional(founding.promisedTo(), FieldCodec::writeReplicaId)
                .i64(founding.promisedAttempt()).optional(founding.releasedBy(), FieldCodec::writeReplicaId)
                .i64(founding.released());
    }

    static Superblock read(ByteReader in) {
        int version = in.u8();
        if (version != VERSION) {
            throw new UnknownFormatException(
                    "a superblock of format version " + version + "; this build reads version " + VERSION);
        }
        return new Superblock(in.i64(), FieldCodec.readNodeId(in), FieldCodec.readStorageId(in),
                in.optional(FieldCodec::readClusterId), new HardState(in.i64(), in.optional(FieldCodec::readReplicaId)),
                in.i64(), FieldCodec.readPosition(in), FieldCodec.readPosition(in), MembershipCodec.readSnapshotPoint(in),
                in.optional(Superblock::readFounding), in.flag());
    }

    private static FoundingRecord readFounding(ByteReader in) {
        return new FoundingRecord(in.i64(), in.optional(FieldCodec::readReplicaId), in.i64(),
                in.optional(FieldCodec::readReplicaId), in.i64());
    }
}
