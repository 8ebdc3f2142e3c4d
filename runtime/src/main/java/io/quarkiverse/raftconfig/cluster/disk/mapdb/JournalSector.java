package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import java.nio.ByteBuffer;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.disk.Checksum;

/**
 * One sector of a journal, the largest unit that a disk writes completely or not at all. It names its frame and has a
 * checksum, so that a missing sector can be distinguished from a damaged one.
 */
record JournalSector(long epoch, long sequence, int number, int count, int payloadBytes) {

    static final int BYTES = 512;
    static final int HEADER_BYTES = 32;
    static final int PAYLOAD_BYTES = BYTES - HEADER_BYTES;

    private static final byte[] ZEROS = new byte[BYTES];

    /** How many sectors a payload needs. */
    static int count(int payloadBytes) {
        return (payloadBytes + PAYLOAD_BYTES - 1) / PAYLOAD_BYTES;
    }

    /** Writes sector {@code number} of a frame to {@code target}. */
    static void write(long epoch, long sequence, int number, byte[] payload, int payloadBytes, byte[] target, int at) {
        ByteBuffer header = ByteBuffer.wrap(target, at + 4, HEADER_BYTES - 4);
        header.putInt(number).putInt(count(payloadBytes)).putInt(payloadBytes).putLong(epoch).putLong(sequence);
        int from = number * PAYLOAD_BYTES;
        int length = Math.min(PAYLOAD_BYTES, payloadBytes - from);
        System.arraycopy(payload, from, target, at + HEADER_BYTES, length);
        Arrays.fill(target, at + HEADER_BYTES + length, at + BYTES, (byte) 0);
        ByteBuffer.wrap(target).putInt(at, Checksum.of(target, at + 4, BYTES - 4));
    }

    /** The sector at {@code at}; null if there is no valid one. */
    static @Nullable JournalSector read(byte[] bytes, int at) {
        ByteBuffer header = ByteBuffer.wrap(bytes, at, HEADER_BYTES);
        if (header.getInt() != Checksum.of(bytes, at + 4, BYTES - 4)) {
            return null;
        }
        int number = header.getInt();
        int count = header.getInt();
        int payloadBytes = header.getInt();
        long epoch = header.getLong();
        return new JournalSector(epoch, header.getLong(), number, count, payloadBytes);
    }

    /** Whether nothing was ever written there. */
    static boolean isZero(byte[] bytes, int at) {
        return Arrays.equals(bytes, at, at + BYTES, ZEROS, 0, BYTES);
    }

    boolean isOfSameFrame(JournalSector other) {
        return epoch == other.epoch && sequence == other.sequence && count == other.count && payloadBytes == other.payloadBytes;
    }
}
