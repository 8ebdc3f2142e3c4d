package io.quarkiverse.raftconfig.it.cluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * With {@code -Pthorough}, the shop starts hundreds of times. An archive of its classes saves a quarter of the processor time
 * of each start. The JVM verifies the classes when it writes the archive, so no check is lost.
 */
public final class ClassArchive implements BeforeAllCallback {

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        if (!Boolean.getBoolean("cluster.archive") || Replica.isExecutable(ThreeReplicas.app())) {
            return;
        }
        Path jar = ThreeReplicas.jar();
        Path directory = Files.createDirectories(ThreeReplicas.directory(ClassArchive.class));
        Path archive = directory.resolve("shop.jsa");
        // The first JVM of the tests writes it, and the others wait.
        try (FileChannel lock = FileChannel.open(directory.resolve("lock"), CREATE, WRITE)) {
            var unused = lock.lock();
            if (!Files.exists(archive) || Files.getLastModifiedTime(archive).compareTo(Files.getLastModifiedTime(jar)) < 0) {
                write(jar, directory.resolve("rehearsal"), archive);
            }
        }
        Replica.useArchive(jar, archive);
    }

    /** A replica writes the archive when it ends in order. The others are killed. */
    private static void write(Path jar, Path directory, Path archive) throws IOException {
        Path unfinished = directory.resolve("shop.jsa");
        List<String> options = new ArrayList<>(Cluster.SMALL_JVM);
        options.add("-XX:ArchiveClassesAtExit=" + unfinished);
        Cluster.delete(archive);
        try (Cluster cluster = Cluster.of(jar, directory, options, ThreeReplicas.SIZE)) {
            cluster.start();
            Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
            // Whether the writes succeed does not matter: they load classes.
            cluster.replicas().forEach(it -> it.put("shop.banner", "Hello"));
            leader.handle().destroy();
            await().atMost(Cluster.START_TIMEOUT).until(() -> !leader.isAlive());
        }
        Files.move(unfinished, archive);
    }
}
