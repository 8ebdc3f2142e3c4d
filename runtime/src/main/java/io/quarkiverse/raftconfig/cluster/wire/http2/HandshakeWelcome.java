package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldCodec;

/**
 * The response with which a node accepts a {@link HandshakeHello}.
 *
 * @param cluster null while the sender is blank
 * @param process as in {@link HandshakeHello}
 * @param featureLevel as in {@link HandshakeHello}
 * @param keys as in {@link HandshakeHello}
 */
record HandshakeWelcome(int version, @Nullable ClusterId cluster, ReplicaId from, long process, int featureLevel,
        List<Integer> keys) {
    byte[] encode() {
        return new ByteWriter().u8(version).optional(cluster, FieldCodec::writeClusterId)
                .field(from, FieldCodec::writeReplicaId).i64(process).i32(featureLevel).field(keys, PeerKeys::write).toArray();
    }

    static HandshakeWelcome decode(ByteReader in) {
        return new HandshakeWelcome(in.u8(), in.optional(FieldCodec::readClusterId), FieldCodec.readReplicaId(in), in.i64(),
                HandshakeHello.readFeatureLevel(in), PeerKeys.read(in));
    }
}
