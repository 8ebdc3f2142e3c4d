package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.disk.Checksum;
import io.quarkiverse.raftconfig.cluster.disk.Disk;
import io.quarkiverse.raftconfig.cluster.disk.Disk.DiskFile;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/**
 * The sequence of the last durable commit, in a file of its own. Frames that a disk has lost look like frames that were never
 * written, so only something outside of the journal can prove that they existed.
 * <p>
 * The mark is written after each commit, and the operating system decides when it reaches the disk. So it is never ahead of the
 * commits, and costs no forced write. It is behind them after a power cut, or after a version that does not know it has run.
 */
final class CommitMark implements Closeable {
    static final String FILE = "forced";
    static final String TEMPORARY = "forced.tmp";

    private static final byte VERSION = 1;
    private static final int CHECKSUM_AT = 9;
    private static final int BYTES = CHECKSUM_AT + 4;

    private final Disk disk;
    private @Nullable DiskFile file;

    CommitMark(Disk disk) {
        this.disk = disk;
    }

    /**
     * @param found the sequence of the last commit in the image and the journals
     * @throws io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException if a later commit was durable
     */
    static void verify(Disk disk, long found) throws IOException {
        long marked = disk.list().contains(FILE) ? read(disk) : 0;
        if (found < marked) {
            throw StoreDamageErrors.in(disk, "the image and the journals end with commit " + found + ", but the file " + FILE
                    + " shows that commits up to " + marked + " were written");
        }
    }

    private static long read(Disk disk) throws IOException {
        try (DiskFile stored = disk.open(FILE)) {
            ByteBuffer in = ByteBuffer.allocate(BYTES);
            stored.read(0, in);
            if (stored.size() != BYTES || in.getInt(CHECKSUM_AT) != Checksum.of(in.array(), 0, CHECKSUM_AT)) {
                throw StoreDamageErrors.inFile(disk, FILE, "it does not match its checksum");
            }
            if (in.get(0) != VERSION) {
                throw RaftConfigLog.LOG.storeFormatUnknown(disk.path(),
                        "the file " + FILE + " is of format version " + in.get(0) + "; this build reads " + VERSION);
            }
            return in.getLong(1);
        }
    }

    /** Opens the file for {@link #advanceTo}. A new one gets its name when it is durable, so a crash never leaves it empty. */
    void open(long sequence) throws IOException {
        boolean exists = disk.list().contains(FILE);
        DiskFile opened = exists ? disk.open(FILE) : disk.create(TEMPORARY);
        file = opened;
        advanceTo(sequence);
        if (!exists) {
            opened.force();
            disk.rename(TEMPORARY, FILE);
            disk.sync();
        }
    }

    /** @param sequence of a commit that is durable */
    void advanceTo(long sequence) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(BYTES).put(VERSION).putLong(sequence);
        Objects.requireNonNull(file).write(0, out.putInt(Checksum.of(out.array(), 0, CHECKSUM_AT)).flip());
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
