package io.quarkiverse.raftconfig.tool;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A copy of a data directory. It gets its name when it is complete and durable. After a crash, an incomplete copy ends in
 * {@code .part}.
 */
final class DirectoryCopy {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final String LOCK = "lock";

    private DirectoryCopy() {
    }

    /**
     * @param target null for a directory beside the original, with the time in its name
     * @return the path of the copy
     * @throws ClusterRecovery.RefusedException if the copy fails
     */
    static Path of(Path directory, @Nullable Path target, Instant now) throws ClusterRecovery.RefusedException {
        try {
            Path from = directory.toRealPath();
            Path to = target != null ? target.toAbsolutePath() : beside(from, now);
            if (Files.exists(to)) {
                throw new ClusterRecovery.RefusedException(
                        to + " already exists. Choose another path with --backup. Nothing was "
                                + "changed.");
            }
            copy(from, to);
            return to;
        } catch (IOException e) {
            throw new ClusterRecovery.RefusedException(
                    "No copy of the directory could be made: " + describe(e) + ". Nothing was changed. Use --backup to choose "
                            + "a path with enough space.");
        }
    }

    /** An earlier recovery may have been in the same second. */
    private static Path beside(Path directory, Instant now) {
        String name = directory.getFileName() + ".before-recovery-" + TIME.format(now);
        Path free = directory.resolveSibling(name);
        for (int number = 2; Files.exists(free); number++) {
            free = directory.resolveSibling(name + "-" + number);
        }
        return free;
    }

    private static String describe(IOException e) {
        // The message of a FileSystemException may be only the path.
        return e instanceof FileSystemException ? e.getClass().getSimpleName() + ": " + e.getMessage()
                : String.valueOf(e.getMessage());
    }

    private static void copy(Path from, Path to) throws IOException {
        Path part = Files.createDirectory(to.resolveSibling(to.getFileName() + ".part"));
        try {
            copyFiles(from, part);
        } catch (IOException e) {
            // The disk may be full: the incomplete copy would take space that the recovery needs.
            delete(part, e);
            throw e;
        }
        Files.move(part, to, StandardCopyOption.ATOMIC_MOVE);
        Path parent = to.getParent();
        if (parent != null) {
            syncDirectory(parent);
        }
    }

    private static void copyFiles(Path from, Path part) throws IOException {
        try (Stream<Path> files = Files.list(from)) {
            List<Path> all = files.filter(file -> Files.isRegularFile(file) && !file.endsWith(LOCK)).toList();
            for (Path file : all) {
                Path copy = part.resolve(file.getFileName());
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
                sync(copy, StandardOpenOption.WRITE);
            }
        }
        if (isPosix(part)) {
            Files.setPosixFilePermissions(part, Files.getPosixFilePermissions(from));
        }
        syncDirectory(part);
    }

    /** @param failure gets the errors of this method as suppressed exceptions */
    private static void delete(Path part, IOException failure) {
        try (Stream<Path> files = Files.list(part)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
            Files.delete(part);
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** Does nothing where a directory can't be opened. */
    private static void syncDirectory(Path directory) throws IOException {
        if (isPosix(directory)) {
            sync(directory, StandardOpenOption.READ);
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static void sync(Path path, StandardOpenOption option) throws IOException {
        try (FileChannel channel = FileChannel.open(path, option)) {
            channel.force(true);
        }
    }
}
