package io.quarkiverse.raftconfig.cluster.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/** Locks a directory for one process that writes, or for several that only read. */
public final class DirectoryLock implements Closeable {
    private static final String FILE = "lock";

    /**
     * On Linux a lock belongs to the process and is lost when <em>any</em> channel to its file is closed. So a second
     * attempt within this process must not even open the file. This class may have been loaded by several class loaders, so
     * a system property for each locked directory records it.
     */
    private static final String LOCKED_HERE = "raft-config.locked.";

    private final Path directory;
    private final @Nullable FileChannel channel;
    private boolean closed;

    private DirectoryLock(Path directory, @Nullable FileChannel channel) {
        this.directory = directory;
        this.channel = channel;
    }

    /**
     * For a writer; creates the lock file.
     *
     * @param directory as returned by {@link Path#toRealPath}
     * @throws IllegalStateException if another process or another part of this one holds the lock; the message is for an
     *         operator
     */
    static DirectoryLock alone(Path directory, FileAttribute<?>[] attributes) throws IOException {
        return lock(directory, false, attributes);
    }

    /** For a reader, which creates no file: without a lock file, no node uses the directory. */
    static DirectoryLock shared(Path directory) throws IOException {
        return lock(directory, true);
    }

    private static DirectoryLock lock(Path directory, boolean shared, FileAttribute<?>... attributes) throws IOException {
        if (System.getProperties().putIfAbsent(LOCKED_HERE + directory, "") != null) {
            throw RaftConfigLog.LOG.dataDirectoryLocked(directory.toString());
        }
        FileChannel channel = null;
        try {
            Path file = directory.resolve(FILE);
            if (!shared) {
                channel = FileChannel.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), attributes);
            } else if (Files.exists(file)) {
                channel = FileChannel.open(file, StandardOpenOption.READ);
            }
            if (channel != null && tryLock(channel, shared) == null) {
                throw RaftConfigLog.LOG.dataDirectoryLocked(directory.toString());
            }
            return new DirectoryLock(directory, channel);
        } catch (IOException | RuntimeException | Error e) {
            if (channel != null) {
                channel.close();
            }
            System.clearProperty(LOCKED_HERE + directory);
            throw e;
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel, boolean shared) throws IOException {
        try {
            return channel.tryLock(0, Long.MAX_VALUE, shared);
        } catch (OverlappingFileLockException e) {
            // This process holds the lock, but not through this class.
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        if (channel != null) {
            channel.close();
        }
        System.clearProperty(LOCKED_HERE + directory);
    }
}
