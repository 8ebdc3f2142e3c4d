package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * An archive of the classes of an application, made as in {@code k8s/Dockerfile}: by a node that is alone and gets some writes.
 */
final class Archive {
    private static final int WRITES = 300;
    private static final long EXIT_TIMEOUT_SECONDS = 180;

    private Archive() {
    }

    /** Makes an archive for {@code jar} in {@code directory}, and returns {@code jvm} with the option that uses it. */
    static List<String> make(Path jar, Path directory, List<String> jvm) {
        try {
            Path home = Files.createTempDirectory(Files.createDirectories(directory), "archive").toAbsolutePath();
            Path archive = home.resolve("app.aot");
            record(jar, home, with(jvm, "-XX:AOTCacheOutput=", archive));
            if (!Files.isRegularFile(archive)) {
                throw new IllegalStateException(jar + " has not written " + archive);
            }
            return with(jvm, "-XX:AOTCache=", archive);
        } catch (IOException e) {
            throw new UncheckedIOException("could not make an archive for " + jar, e);
        }
    }

    private static void record(Path jar, Path home, List<String> jvm) {
        int port = Ports.free();
        try (var replica = new Replica("a", port, home, jar.toAbsolutePath(), jvm, StartUp.settings(port))) {
            replica.start();
            replica.awaitServing(Cluster.START_TIMEOUT);
            for (int i = 0; i < WRITES; i++) {
                // Without the extension, the answer is 404.
                replica.put("archive." + i, "1");
            }
            replica.handle().destroy();
            replica.handle().onExit().orTimeout(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        }
    }

    private static List<String> with(List<String> jvm, String option, Path archive) {
        List<String> all = new ArrayList<>(jvm);
        all.add(option + archive);
        return all;
    }
}
