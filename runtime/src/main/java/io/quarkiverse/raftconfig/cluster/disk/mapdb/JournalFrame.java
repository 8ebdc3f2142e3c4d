package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import java.nio.ByteBuffer;
import java.util.BitSet;

import io.quarkiverse.raftconfig.cluster.disk.Checksum;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;

/** The payload of a frame: what one commit changed in the volume. */
final class JournalFrame {
    /** The minimum size of a payload. */
    static final int BYTES_MIN = 12;

    /** Changes are recorded in blocks of 32 bytes. */
    static final int BLOCK_SHIFT = 5;

    /** The offset and the length of a range. */
    private static final int RANGE_HEAD_BYTES = 12;

    private JournalFrame() {
    }

    /** Copies the blocks named by {@code dirty} from {@code slices}. */
    static ByteWriter of(byte[][] slices, BitSet dirty) {
        // At worst, each block is a range of its own.
        int bytesMax = BYTES_MIN + dirty.cardinality() * (RANGE_HEAD_BYTES + (1 << BLOCK_SHIFT));
        ByteWriter payload = new ByteWriter(bytesMax).i32(slices.length).i32(0);
        int ranges = 0;
        int from = dirty.nextSetBit(0);
        while (from >= 0) {
            // A range stays within its slice.
            int blocksPerSlice = VolumeImage.SLICE_BYTES >> BLOCK_SHIFT;
            int to = Math.min(dirty.nextClearBit(from), (from / blocksPerSlice + 1) * blocksPerSlice);
            long offset = (long) from << BLOCK_SHIFT;
            payload.i64(offset).bytes(Bytes.copyOf(slices[(int) (offset / VolumeImage.SLICE_BYTES)],
                    (int) (offset % VolumeImage.SLICE_BYTES), (to - from) << BLOCK_SHIFT));
            ranges++;
            from = dirty.nextSetBit(to);
        }
        payload.i32At(4, ranges);
        return payload.i32(Checksum.of(payload.array(), 0, payload.size()));
    }

    /**
     * Writes the changes of a payload to {@code volume}.
     *
     * @return false if {@link #of} has not created this payload
     */
    static boolean apply(byte[] payload, JournaledVolume volume) {
        int length = payload.length;
        ByteBuffer in = ByteBuffer.wrap(payload);
        if (in.getInt(length - 4) != Checksum.of(payload, 0, length - 4)) {
            return false;
        }
        volume.ensureAvailable((long) in.getInt() * VolumeImage.SLICE_BYTES);
        int ranges = in.getInt();
        for (int i = 0; i < ranges; i++) {
            long offset = in.getLong();
            int count = in.getInt();
            volume.putData(offset, payload, in.position(), count);
            in.position(in.position() + count);
        }
        return true;
    }
}
