package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.mapdb.DBException;
import org.mapdb.IndexTreeLongLongMap;
import org.mapdb.Serializer;
import org.mapdb.StoreDirect;
import org.mapdb.volume.Volume;
import org.mapdb.volume.VolumeFactory;

import io.quarkiverse.raftconfig.cluster.disk.Checksum;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/**
 * Wraps the part of MapDB that the store uses: numbered records of bytes, and a map from long to long that consists of such
 * records. MapDB does not detect a flipped bit in a record, so each record begins with a checksum.
 */
final class MapDbRecords {
    /** The number of the first record. */
    static final long FIRST = 1;

    private static final int CHECKSUM_BYTES = 4;

    /**
     * Slots of 5 bits: a node has at most 32 entries, so that an append rewrites about a hundred bytes of the map. 11 levels
     * allow indexes of 55 bits.
     */
    private static final int MAP_SHIFT = 5;
    private static final int MAP_LEVELS = 11;

    /** A node of the map begins with a bitmap of its slots. */
    private static final int EMPTY_NODE_BYTES = 16;

    private final StoreDirect store;

    /** @param exists whether the volume already contains records */
    MapDbRecords(Volume volume, boolean exists) {
        store = new StoreDirect(null, VolumeFactory.wrap(volume, exists), false, 0, false, 0, 1 << 20, 0, false, false, false,
                false, false, false);
    }

    /** Adds a record and returns its number. */
    long put(Consumer<ByteWriter> content) {
        return store.put(bytes(content), Serializer.BYTE_ARRAY_NOSIZE);
    }

    void update(long number, Consumer<ByteWriter> content) {
        store.update(number, bytes(content), Serializer.BYTE_ARRAY_NOSIZE);
    }

    void delete(long number) {
        store.delete(number, Serializer.BYTE_ARRAY_NOSIZE);
    }

    /**
     * @param decoder must read to the end
     * @throws MalformedException if the record does not exist or is damaged
     */
    <T> T get(long number, Function<ByteReader, T> decoder) {
        byte[] bytes = find(number);
        if (bytes == null || bytes.length < CHECKSUM_BYTES) {
            throw new MalformedException("record " + number + " is missing");
        }
        ByteReader in = new ByteReader(bytes);
        if (in.i32() != checksum(bytes, bytes.length)) {
            throw new MalformedException("record " + number + " does not match its checksum");
        }
        T content = decoder.apply(in);
        in.end();
        return content;
    }

    /** Creates an empty map and returns the number of its first record. */
    long newMap() {
        return store.put(new byte[EMPTY_NODE_BYTES], Serializer.BYTE_ARRAY_NOSIZE);
    }

    IndexTreeLongLongMap map(long number) {
        return new IndexTreeLongLongMap(store, number, MAP_SHIFT, MAP_LEVELS, true);
    }

    void commit() {
        store.commit();
    }

    /** How much of the volume is in use, by records and by MapDB itself. */
    long usedBytes() {
        return store.getTotalSize() - store.getFreeSize();
    }

    long volumeBytes() {
        return store.getTotalSize();
    }

    private byte @Nullable [] find(long number) {
        try {
            return store.get(number, Serializer.BYTE_ARRAY_NOSIZE);
        } catch (DBException.GetVoid e) {
            return null;
        }
    }

    private static byte[] bytes(Consumer<ByteWriter> content) {
        ByteWriter out = new ByteWriter().i32(0);
        content.accept(out);
        out.i32At(0, checksum(out.array(), out.size()));
        return out.toArray();
    }

    private static int checksum(byte[] bytes, int length) {
        return Checksum.of(bytes, CHECKSUM_BYTES, length - CHECKSUM_BYTES);
    }
}
