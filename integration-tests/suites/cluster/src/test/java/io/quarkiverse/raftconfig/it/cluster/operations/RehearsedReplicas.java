package io.quarkiverse.raftconfig.it.cluster.operations;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import org.junit.jupiter.api.extension.ExtensionContext;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * As {@link ThreeReplicas}, but made for quick restarts, as docs/reference/members.md says: each begins with an archive of the
 * classes
 * that one needed which followed, led and handed over.
 */
final class RehearsedReplicas extends ThreeReplicas {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int WRITES = 20;

    @Override
    protected Cluster make(ExtensionContext context, Path directory) {
        Path archive = directory.resolveSibling(directory.getFileName() + ".jsa").toAbsolutePath();
        Cluster.delete(archive);
        try (Cluster rehearsal = cluster(directory, "-XX:ArchiveClassesAtExit=" + archive)) {
            rehearse(rehearsal);
        }
        if (!Files.isRegularFile(archive)) {
            throw new IllegalStateException("no replica has written " + archive);
        }
        return cluster(directory, "-XX:SharedArchiveFile=" + archive);
    }

    private static Cluster cluster(Path directory, String jvmOption) {
        List<String> jvmOptions = new ArrayList<>(Cluster.SMALL_JVM);
        jvmOptions.add(jvmOption);
        return Cluster.of(Path.of(required("cluster.app-for-archive")), directory, jvmOptions, SIZE);
    }

    /** Each replica that ends in order writes the archive; the last to do so has followed, led, and handed over. */
    private static void rehearse(Cluster cluster) {
        cluster.start();
        for (int stops = 0; stops < 2; stops++) {
            Replica leader = cluster.awaitLeader(SOON);
            for (int i = 0; i < WRITES; i++) {
                for (Replica replica : cluster.alive()) {
                    replica.put("rehearsed." + i, "by " + replica, "Idempotency-Key", UUID.randomUUID().toString());
                }
            }
            leader.stop();
        }
    }
}
