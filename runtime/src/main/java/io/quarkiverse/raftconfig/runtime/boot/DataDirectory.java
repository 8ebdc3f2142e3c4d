package io.quarkiverse.raftconfig.runtime.boot;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/** The data directory of a node. A temporary one is deleted when the node stops. */
record DataDirectory(Path path, boolean temporary) {
    private static final Path TARGET = Path.of("target");

    /** Messages show the path, so it is absolute. */
    DataDirectory {
        path = path.toAbsolutePath();
    }

    /** @param path null for a temporary one */
    static DataDirectory of(@Nullable Path path) {
        if (path != null) {
            return new DataDirectory(path, false);
        }
        // Outside of a Maven build there is no such directory.
        Path parent = Files.isDirectory(TARGET) ? TARGET.resolve("raft-config") : Path.of(System.getProperty("java.io.tmpdir"));
        try {
            Files.createDirectories(parent);
            return new DataDirectory(Files.createTempDirectory(parent, "raft-config-test-"), true);
        } catch (IOException e) {
            throw new UncheckedIOException("can't create a temporary directory in " + parent.toAbsolutePath(), e);
        }
    }

    /** Called when the node has stopped. */
    void release() {
        if (!temporary) {
            return;
        }
        try (Stream<Path> files = Files.walk(path)) {
            List<Path> deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
            for (Path file : deepestFirst) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            RaftConfigLog.LOG.temporaryDirectoryLeft(path.toString(), e.getClass().getSimpleName());
        }
    }
}
