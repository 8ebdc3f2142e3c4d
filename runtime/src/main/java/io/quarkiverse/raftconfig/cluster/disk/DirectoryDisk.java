package io.quarkiverse.raftconfig.cluster.disk;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/**
 * A real directory, accessible for its owner only, and locked: two processes that write to it would act as two nodes with
 * one identity.
 */
public record DirectoryDisk(Path directory, Set<OpenOption> opening, DirectoryLock lock) implements Disk {

    private static final Pattern DIGIT = Pattern.compile("\\p{Nd}");
    private static final Duration PAUSE = Duration.ofMillis(200);
    /** Five minutes. */
    private static final int PAUSES_MAX = 1_500;

    /**
     * Creates the directory if it does not exist, and locks it.
     *
     * @throws IllegalStateException if that fails; the message is for an operator
     */
    public static DirectoryDisk open(Path path) {
        try {
            if (!Files.isDirectory(path)) {
                make(path);
            }
            Path directory = path.toRealPath();
            return new DirectoryDisk(directory, Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE),
                    DirectoryLock.alone(directory, attributes(directory, "rw-------")));
        } catch (IOException e) {
            throw unusable(path, e);
        }
    }

    /**
     * Opens an existing directory for reading. No file is opened for writing, and a lock is shared with other readers. The
     * caller must prevent changes: see {@link CloseGuardedDisk}.
     *
     * @throws IllegalStateException as {@link #open}
     */
    public static DirectoryDisk openReadOnly(Path path) {
        try {
            Path directory = path.toRealPath();
            return new DirectoryDisk(directory, Set.of(StandardOpenOption.READ), DirectoryLock.shared(directory));
        } catch (IOException e) {
            throw unusable(path, e);
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static IllegalStateException unusable(Path path, IOException e) {
        return RaftConfigLog.LOG.dataDirectoryUnusable(path.toString(), reason(e), e);
    }

    /** A new directory survives a power cut only if its parent was synced, too. */
    private static void make(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            make(parent);
        }
        Files.createDirectories(path, attributes(path, "rwx------"));
        if (parent != null) {
            sync(parent);
        }
    }

    /** A directory can be opened only on POSIX; other file systems keep directories consistent themselves. */
    private static void sync(Path directory) throws IOException {
        if (isPosix(directory)) {
            try (FileChannel channel = withDescriptor(directory, () -> FileChannel.open(directory, StandardOpenOption.READ))) {
                channel.force(true);
            }
        }
    }

    private static String reason(IOException e) {
        // The message of this exception begins with the path.
        String why = e instanceof FileSystemException failure ? failure.getReason() : e.getMessage();
        return e.getClass().getSimpleName() + (why == null ? "" : ": " + why);
    }

    static FileAttribute<?>[] attributes(Path path, String permissions) {
        return isPosix(path) ? new FileAttribute<?>[] {
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)) }
                : new FileAttribute<?>[0];
    }

    @Override
    public String path() {
        return directory.toString();
    }

    @SuppressWarnings("StreamResourceLeak") // The caller closes it.
    private Stream<Path> files() throws IOException {
        return withDescriptor(directory, () -> Files.list(directory));
    }

    @Override
    public List<String> list() throws IOException {
        try (Stream<Path> files = files()) {
            return files.map(DirectoryDisk::nameOf).distinct().toList();
        }
    }

    /**
     * With all digits as 0 to 9: earlier versions wrote the names of snapshots in the digits of the default locale, such as
     * Persian ones.
     */
    private static String nameOf(Path file) {
        // By its URI, which is UTF-8 in every locale: a path's own toString() loses such digits under LANG=C.
        String name = new File(file.toUri()).getName();
        return DIGIT.matcher(name).replaceAll(digit -> String.valueOf(Character.digit(digit.group().codePointAt(0), 10)));
    }

    /** The file that {@link #list} returns under that name. */
    private Path find(String name) throws IOException {
        Path file = directory.resolve(name);
        if (Files.exists(file)) {
            return file;
        }
        try (Stream<Path> files = files()) {
            return files.filter(other -> nameOf(other).equals(name)).findFirst().orElse(file);
        }
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return open(find(name), opening);
    }

    @Override
    public DiskFile create(String name) throws IOException {
        return open(directory.resolve(name), Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.READ, StandardOpenOption.WRITE), attributes(directory, "rw-------"));
    }

    private DiskFile open(Path file, Set<OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        FileChannel channel = withDescriptor(directory, () -> FileChannel.open(file, options, attributes));
        try {
            return new ChannelFile(channel, file, keyOf(file));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Null on a file system without inodes. */
    private static @Nullable Object keyOf(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }

    interface Opening<T> {
        T open() throws IOException;
    }

    /**
     * Waits while the process has no free file descriptor, for instance because the application has too many connections. The
     * attempt has changed nothing then, so the node only sees a slow disk.
     */
    static <T> T withDescriptor(Path directory, Opening<T> opening) throws IOException {
        for (int pauses = 0;; pauses++) {
            try {
                return opening.open();
            } catch (FileSystemException e) {
                // Java has no type for EMFILE and ENFILE. With a translated text, this counts as a failed disk.
                if (!String.valueOf(e.getReason()).startsWith("Too many open files") || pauses == PAUSES_MAX) {
                    throw e;
                } else if (pauses == 0) {
                    RaftConfigLog.LOG.noFileDescriptor(directory.toString());
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void delete(String name) throws IOException {
        Files.delete(find(name));
    }

    @Override
    public void sync() throws IOException {
        sync(directory);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }

    /** @param key of the file when it was opened */
    private record ChannelFile(FileChannel channel, Path file, @Nullable Object key) implements DiskFile {
        @Override
        public void requirePresent() throws IOException {
            if (!Objects.equals(key, keyOf(file))) {
                throw new NoSuchFileException(file.toString(), null, "another file has replaced it");
            }
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void read(long position, ByteBuffer target) throws IOException {
            long at = position;
            while (target.hasRemaining()) {
                int count = channel.read(target, at);
                if (count < 0) {
                    return;
                }
                at += count;
            }
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            long at = position;
            while (source.hasRemaining()) {
                at += channel.write(source, at);
            }
        }

        /** fdatasync: it also writes the size if that has changed, and no other metadata. */
        @Override
        public void force() throws IOException {
            channel.force(false);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
