package io.quarkiverse.raftconfig.cluster.disk;

import java.util.zip.CRC32C;

/** CRC32C: fast on every processor, and detects every flipped bit and every burst of up to 32 bits. */
public final class Checksum {
    private Checksum() {
    }

    public static int of(byte[] bytes, int start, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, start, length);
        return (int) crc.getValue();
    }

    /**
     * The checksum of a number and some bytes. The number says where the bytes belong, so that misplaced bytes are detected.
     */
    public static int of(long place, byte[] bytes, int start, int length) {
        CRC32C crc = new CRC32C();
        for (int shift = 56; shift >= 0; shift -= 8) {
            crc.update((int) (place >>> shift));
        }
        crc.update(bytes, start, length);
        return (int) crc.getValue();
    }
}
