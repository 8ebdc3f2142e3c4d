package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

import io.quarkiverse.raftconfig.cluster.disk.Disk;
import io.quarkiverse.raftconfig.cluster.disk.Disk.DiskFile;

/**
 * Makes commits durable in two preallocated files that take turns: one has the frames of an epoch, the other those of the
 * next epoch. A file is overwritten only when an image contains all its frames, so the image and the two files are complete
 * at any moment:
 *
 * <pre>
 * image 4   file 0: frames of epoch 4          file 1: of epoch 3, already in the image
 * image 4   file 0: frames of epoch 4, full    file 1: frames of epoch 5      ... while image 5 is being written
 * image 5   file 0: of epoch 4, in the image   file 1: frames of epoch 5
 * </pre>
 *
 * A frame is one commit: consecutive sectors, then one {@code force}. Frames are numbered without a gap, across all epochs.
 * A frame is begun only when the one before is durable.
 */
final class Journal implements Closeable {
    /** Large enough to make new images rare, small enough to create the files quickly at the first start. */
    static final int SECTORS = (8 << 20) / JournalSector.BYTES;

    private static final int BUFFER_SECTORS = 256;

    private final List<DiskFile> files;
    private final int sectors;
    private final byte[] buffer = new byte[BUFFER_SECTORS * JournalSector.BYTES];
    private long epoch;
    private long sequence;
    private int position;

    /**
     * @param files those of {@link #create}
     * @param position the sector at which the next frame begins
     * @param sequence of the last frame
     */
    Journal(List<DiskFile> files, int sectors, long epoch, int position, long sequence) {
        this.files = files;
        this.sectors = sectors;
        this.epoch = epoch;
        this.position = position;
        this.sequence = sequence;
    }

    /** The name of the file with the frames of {@code epoch}. */
    static String file(long epoch) {
        return "journal-" + epoch % 2;
    }

    /** Creates both files in full length: later writes change no metadata, and can't run out of space. */
    static void create(Disk disk, int sectors) throws IOException {
        for (int epoch = 0; epoch < 2; epoch++) {
            try (DiskFile file = disk.create(file(epoch))) {
                clear(file, 0, sectors);
                file.force();
            }
        }
        disk.sync();
    }

    /** Overwrites sectors with zeros. */
    static void clear(DiskFile file, int from, int to) throws IOException {
        byte[] zeros = new byte[BUFFER_SECTORS * JournalSector.BYTES];
        for (int at = from; at < to; at += BUFFER_SECTORS) {
            int length = Math.min(zeros.length, (to - at) * JournalSector.BYTES);
            file.write((long) at * JournalSector.BYTES, ByteBuffer.wrap(zeros, 0, length));
        }
    }

    /** Overwrites all frames, which must be in an image. */
    void erase() throws IOException {
        for (DiskFile file : files) {
            clear(file, 0, sectors);
            file.force();
        }
    }

    int sectors() {
        return sectors;
    }

    long epoch() {
        return epoch;
    }

    long sequence() {
        return sequence;
    }

    /** Whether a payload of that size fits after the last frame. */
    boolean hasRoomFor(int payloadBytes) {
        return JournalSector.count(payloadBytes) <= sectors - position;
    }

    /** Whether a payload of that size fits into an empty file. */
    boolean canHold(int payloadBytes) {
        return JournalSector.count(payloadBytes) <= sectors;
    }

    /** Continues in the other file, whose frames must all be in an image. */
    void nextEpoch() {
        epoch++;
        position = 0;
    }

    /** The next commit is durable without a frame, because an image of the next epoch contains it. */
    void committedByImage() {
        nextEpoch();
        sequence++;
    }

    /**
     * Makes a payload durable. If this throws, it is unknown whether the payload will be found again, and the journal must
     * not be used any more.
     */
    void append(byte[] payload, int payloadBytes) throws IOException {
        DiskFile file = files.get((int) (epoch % 2));
        int count = JournalSector.count(payloadBytes);
        for (int first = 0; first < count; first += BUFFER_SECTORS) {
            int some = Math.min(BUFFER_SECTORS, count - first);
            for (int i = 0; i < some; i++) {
                JournalSector.write(epoch, sequence + 1, first + i, payload, payloadBytes, buffer, i * JournalSector.BYTES);
            }
            file.write((long) (position + first) * JournalSector.BYTES, ByteBuffer.wrap(buffer, 0, some * JournalSector.BYTES));
        }
        file.force();
        sequence++;
        position += count;
        file.requirePresent();
    }

    /** As {@link DiskFile#requirePresent}. */
    void requirePresent() throws IOException {
        for (DiskFile file : files) {
            file.requirePresent();
        }
    }

    @Override
    public void close() throws IOException {
        try {
            files.get(0).close();
        } finally {
            files.get(1).close();
        }
    }
}
