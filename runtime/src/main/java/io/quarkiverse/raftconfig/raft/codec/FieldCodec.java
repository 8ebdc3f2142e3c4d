package io.quarkiverse.raftconfig.raft.codec;

import java.nio.charset.StandardCharsets;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.StorageId;

/** Small values that are part of many records. The version of the record defines their format. */
public final class FieldCodec {
    /** The fewest bytes of a replica id. */
    static final int REPLICA_BYTES_MIN = 1 + 1 + 16;

    private FieldCodec() {
    }

    public static void writeNodeId(ByteWriter out, NodeId id) {
        byte[] ascii = id.value().getBytes(StandardCharsets.US_ASCII);
        out.u8(ascii.length);
        for (byte b : ascii) {
            out.u8(b);
        }
    }

    public static NodeId readNodeId(ByteReader in) {
        String value = in.utf8(in.u8());
        if (!NodeId.isValid(value)) {
            throw new MalformedException("a node id of " + value.length() + " characters that is not valid");
        }
        return new NodeId(value);
    }

    public static void writeStorageId(ByteWriter out, StorageId id) {
        out.i64(id.high()).i64(id.low());
    }

    public static StorageId readStorageId(ByteReader in) {
        long high = in.i64();
        return new StorageId(high, in.i64());
    }

    public static void writeClusterId(ByteWriter out, ClusterId id) {
        out.i64(id.high()).i64(id.low());
    }

    public static ClusterId readClusterId(ByteReader in) {
        long high = in.i64();
        return new ClusterId(high, in.i64());
    }

    public static void writeReplicaId(ByteWriter out, ReplicaId id) {
        writeNodeId(out, id.node());
        writeStorageId(out, id.storage());
    }

    public static ReplicaId readReplicaId(ByteReader in) {
        NodeId node = readNodeId(in);
        return new ReplicaId(node, readStorageId(in));
    }

    public static void writePosition(ByteWriter out, Position position) {
        out.i64(position.index()).i64(position.term());
    }

    public static Position readPosition(ByteReader in) {
        long index = in.i64();
        long term = in.i64();
        if (index < 0 || term < 0 || (index == 0) != (term == 0)) {
            throw new MalformedException("a position with index " + index + " and term " + term);
        }
        return new Position(index, term);
    }

    /** A count (32 bits), and that many values in ascending order, each of at least {@code bytesEach} bytes. */
    static <T extends Comparable<T>> SortedSet<T> readAscending(ByteReader in, String what, int bytesEach,
            Function<ByteReader, T> decoder) {
        SortedSet<T> values = new TreeSet<>();
        for (int left = in.count(bytesEach); left > 0; left--) {
            T value = decoder.apply(in);
            if (!values.isEmpty() && values.last().compareTo(value) >= 0) {
                throw new MalformedException(what + " that are not in ascending order");
            }
            values.add(value);
        }
        return values;
    }
}
