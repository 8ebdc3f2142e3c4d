package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;

import org.jspecify.annotations.Nullable;
import org.mapdb.DBException;
import org.mapdb.DataIO;
import org.mapdb.DataInput2;
import org.mapdb.volume.Volume;

import io.quarkiverse.raftconfig.cluster.disk.Disk;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;

/**
 * A volume for MapDB that is in memory and whose {@link #sync} is atomic: after a power cut it contains everything that was
 * put before the last sync, and nothing that was put later.
 *
 * <pre>
 * put:   memory only; the changed blocks are recorded
 * sync:  one frame with the changed blocks to the journal, one force; then the mark, which is not forced
 *        journal full: the frame goes to the other one, and the file thread writes a new image from a copied list of slices
 *        while commits continue; a slice that changes meanwhile is copied first
 *        frame larger than a journal, or a replaced volume: the image itself is the commit
 * </pre>
 *
 * For the one thread that owns the store. After an {@link UncheckedIOException} it must not be used any more.
 */
final class JournaledVolume extends Volume {
    private static final int SLICE_SHIFT = 20;
    private static final int SLICE_MASK = VolumeImage.SLICE_BYTES - 1;

    private final Disk disk;
    private final Executor fileThread;
    private final BitSet dirty = new BitSet();
    private final BitSet lent = new BitSet();
    private byte[][] slices;
    private final CommitMark mark;
    private @Nullable Journal journal;
    private @Nullable FutureTask<Void> fold;
    private volatile boolean foldAbandoned;

    /**
     * A volume that is only in memory until {@link #journalTo} is called.
     *
     * @param fileThread writes a new image when a journal is full
     */
    JournaledVolume(Disk disk, List<byte[]> slices, Executor fileThread) {
        this.disk = disk;
        this.slices = slices.toArray(byte[][]::new);
        this.fileThread = fileThread;
        this.mark = new CommitMark(disk);
    }

    /** From now on, changes are recorded for the journal. Everything that was put before must be in the image or a frame. */
    void journalTo(Journal target) {
        dirty.clear();
        journal = target;
    }

    /** From now on, {@link #sync} makes changes durable. All commits of the journal must be durable already. */
    void beginCommits() throws IOException {
        mark.open(committedJournal().sequence());
    }

    /** All slices, for an image. They must not change while it is being written. */
    List<byte[]> slices() {
        return List.of(slices);
    }

    @Override
    public void sync() {
        if (journal == null || dirty.isEmpty()) {
            return;
        }
        try {
            commit(journal);
            mark.advanceTo(journal.sequence());
            dirty.clear();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void commit(Journal journal) throws IOException {
        if (fold != null && fold.isDone()) {
            finishFold();
        }
        ByteWriter frame = JournalFrame.of(slices, dirty);
        if (journal.hasRoomFor(frame.size())) {
            journal.append(frame.array(), frame.size());
            return;
        }
        finishFold();
        if (journal.canHold(frame.size())) {
            journal.nextEpoch();
            journal.append(frame.array(), frame.size());
            startFold(journal);
        } else {
            journal.committedByImage();
            image(journal).write(disk, () -> false);
        }
    }

    private void startFold(Journal journal) {
        VolumeImage image = image(journal);
        lent.set(0, slices.length);
        fold = new FutureTask<>(() -> {
            image.write(disk, () -> foldAbandoned);
            return null;
        });
        fileThread.execute(fold);
    }

    /**
     * Replaces everything in this volume by {@code others}, durably and atomically. An image is that commit, however small:
     * frames can't shorten a volume. All earlier changes must have been committed.
     */
    void replaceWith(List<byte[]> others) throws IOException {
        Journal used = committedJournal();
        finishFold();
        slices = others.toArray(byte[][]::new);
        used.committedByImage();
        image(used).write(disk, () -> false);
        mark.advanceTo(used.sequence());
    }

    /** Overwrites what earlier commits have written to the journal. Called after {@link #replaceWith}. */
    void eraseJournal() throws IOException {
        committedJournal().erase();
    }

    /** As {@link Journal#requirePresent}. From any thread. */
    void requirePresent() throws IOException {
        Objects.requireNonNull(journal).requirePresent();
    }

    private Journal committedJournal() {
        if (journal == null || !dirty.isEmpty()) {
            throw new IllegalStateException("a volume without a journal, or with changes that are not committed");
        }
        return journal;
    }

    private VolumeImage image(Journal journal) {
        return new VolumeImage(journal.sectors(), journal.epoch(), journal.sequence(), slices());
    }

    /** Waits until the image is written, or writes it here if the file thread has not begun yet. */
    private void finishFold() throws IOException {
        if (fold == null) {
            return;
        }
        fold.run();
        try {
            fold.get();
        } catch (ExecutionException e) {
            throw new IOException("the store's image could not be written", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the store's image was being written", e);
        }
        fold = null;
        lent.clear();
    }

    /** Stops all access to the files. An image that the file thread is still writing is discarded. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        foldAbandoned = true;
        try (mark) {
            if (fold != null) {
                awaitAbandoned(fold);
            }
            if (journal != null) {
                journal.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the end of an abandoned write, whatever its result: another process may use the directory next. */
    private static void awaitAbandoned(FutureTask<Void> fold) {
        boolean interrupted = false;
        fold.run();
        while (!fold.isDone()) {
            try {
                fold.get();
            } catch (ExecutionException e) {
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void ensureAvailable(long offset) {
        int count = (int) ((offset + SLICE_MASK) >>> SLICE_SHIFT);
        int before = slices.length;
        if (count > before) {
            slices = Arrays.copyOf(slices, count);
            for (int i = before; i < count; i++) {
                slices[i] = new byte[VolumeImage.SLICE_BYTES];
            }
        }
    }

    @Override
    public void putLong(long offset, long value) {
        if (getLong(offset) != value) {
            DataIO.putLong(toChange(offset, Long.BYTES), at(offset), value);
        }
    }

    @Override
    public void putInt(long offset, int value) {
        if (getInt(offset) != value) {
            ByteBuffer.wrap(toChange(offset, Integer.BYTES)).putInt(at(offset), value);
        }
    }

    @Override
    public void putByte(long offset, byte value) {
        if (getByte(offset) != value) {
            toChange(offset, 1)[at(offset)] = value;
        }
    }

    /** Records only the blocks that really change: when a record is written again, most bytes are often the same. */
    @Override
    public void putData(long offset, byte[] source, int sourceAt, int length) {
        byte[] slice = slice(offset);
        int at = at(offset);
        int done = 0;
        while (done < length) {
            int blockEnd = (((at + done) >> JournalFrame.BLOCK_SHIFT) + 1) << JournalFrame.BLOCK_SHIFT;
            int count = Math.min(blockEnd - at, length) - done;
            int from = sourceAt + done;
            if (!Arrays.equals(slice, at + done, at + done + count, source, from, from + count)) {
                slice = toChange(offset + done, count);
                System.arraycopy(source, from, slice, at + done, count);
            }
            done += count;
        }
    }

    @Override
    public void putData(long offset, ByteBuffer source) {
        byte[] bytes = new byte[source.remaining()];
        source.get(bytes);
        putData(offset, bytes, 0, bytes.length);
    }

    @Override
    public void clear(long from, long to) {
        int length = (int) (to - from);
        putData(from, new byte[length], 0, length);
    }

    @Override
    public long getLong(long offset) {
        return DataIO.getLong(slice(offset), at(offset));
    }

    @Override
    public int getInt(long offset) {
        return ByteBuffer.wrap(slice(offset)).getInt(at(offset));
    }

    @Override
    public byte getByte(long offset) {
        return slice(offset)[at(offset)];
    }

    @Override
    public DataInput2 getDataInput(long offset, int size) {
        return new DataInput2.ByteArray(slice(offset), at(offset));
    }

    @Override
    public void getData(long offset, byte[] target, int targetAt, int length) {
        System.arraycopy(slice(offset), at(offset), target, targetAt, length);
    }

    @Override
    public long length() {
        return (long) slices.length << SLICE_SHIFT;
    }

    @Override
    public int sliceSize() {
        return VolumeImage.SLICE_BYTES;
    }

    @Override
    public boolean isSliced() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public @Nullable File getFile() {
        return null;
    }

    @Override
    public boolean getFileLocked() {
        return false;
    }

    /** MapDB shrinks a volume only when it compacts the store, which this code never requests. */
    @Override
    public void truncate(long size) {
        throw new UnsupportedOperationException();
    }

    private static int at(long offset) {
        return (int) offset & SLICE_MASK;
    }

    private byte[] slice(long offset) {
        long number = offset >>> SLICE_SHIFT;
        if (number >= slices.length) {
            throw new DBException.VolumeEOF("offset " + offset + " of " + length());
        }
        return slices[(int) number];
    }

    /** The slice at {@code offset}, not shared with an image; records that {@code length} bytes of it change. */
    private byte[] toChange(long offset, int length) {
        dirty.set((int) (offset >>> JournalFrame.BLOCK_SHIFT), (int) ((offset + length - 1) >>> JournalFrame.BLOCK_SHIFT) + 1);
        int number = (int) (offset >>> SLICE_SHIFT);
        if (lent.get(number)) {
            slices[number] = slice(offset).clone();
            lent.clear(number);
        }
        return slices[number];
    }
}
