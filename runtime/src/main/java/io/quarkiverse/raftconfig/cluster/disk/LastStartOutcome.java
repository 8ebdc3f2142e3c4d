package io.quarkiverse.raftconfig.cluster.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/**
 * How the last start of the application ended, as its data directory shows. The file {@code starting} is there while the
 * application starts, and stays if that fails. The file {@code started} has the revision with which it last started.
 * <p>
 * Nothing is forced to the disk: the files survive the end of the process, and after a power cut the last start may seem to
 * have succeeded. No error of the disk fails a start here.
 *
 * @param directory null if nothing is kept
 * @param revision of the values with which the application last started; null if unknown
 */
public record LastStartOutcome(@Nullable Path directory, boolean failed, @Nullable Long revision) {

    public static final String STARTED = "started";

    private static final String STARTING = "starting";
    private static final int VERSION = 1;
    private static final int BYTES = 1 + Long.BYTES;

    /** @param directory of a node that has opened it; null if nothing is to be kept */
    public static LastStartOutcome in(@Nullable Path directory) {
        return directory == null ? new LastStartOutcome(null, false, null)
                : new LastStartOutcome(directory, Files.exists(directory.resolve(STARTING)),
                        revision(directory.resolve(STARTED)));
    }

    private static @Nullable Long revision(Path started) {
        try {
            return revision(new ByteReader(Files.readAllBytes(started)));
        } catch (IOException e) {
            return null;
        }
    }

    /** The revision with which the application last started on {@code disk}; 0 if unknown. */
    public static long revisionOn(Disk disk) throws IOException {
        if (!disk.list().contains(STARTED)) {
            return 0;
        }
        try (Disk.DiskFile started = disk.open(STARTED)) {
            ByteBuffer bytes = ByteBuffer.allocate(BYTES);
            started.read(0, bytes);
            return Objects.requireNonNullElse(revision(new ByteReader(bytes.array(), 0, bytes.position())), 0L);
        } catch (IOException e) {
            return 0;
        }
    }

    private static @Nullable Long revision(ByteReader in) {
        try {
            return in.u8() == VERSION ? in.natural() : null;
        } catch (MalformedException e) {
            // A power cut has left only a part of the file.
            return null;
        }
    }

    /** The next start begins. */
    public void begin() {
        if (directory != null && !failed) {
            write(directory, STARTING, new byte[0]);
        }
    }

    /**
     * The next start has succeeded.
     *
     * @param withRevision of the values that the application read first
     */
    public void succeed(long withRevision) {
        if (directory != null) {
            write(directory, STARTED, new ByteWriter().u8(VERSION).i64(withRevision).toArray());
            try {
                Files.deleteIfExists(directory.resolve(STARTING));
            } catch (IOException e) {
                notKept(directory, e);
            }
        }
    }

    private static void write(Path directory, String name, byte[] content) {
        try (FileChannel file = FileChannel.open(directory.resolve(name),
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                DirectoryDisk.attributes(directory, "rw-------"))) {
            file.write(ByteBuffer.wrap(content));
        } catch (IOException e) {
            notKept(directory, e);
        }
    }

    private static void notKept(Path directory, IOException e) {
        RaftConfigLog.LOG.debugf(e, "The next start can't know how this one ends: %s can't be written", directory);
    }
}
