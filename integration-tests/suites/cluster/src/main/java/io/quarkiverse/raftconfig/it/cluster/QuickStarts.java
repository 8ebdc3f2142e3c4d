package io.quarkiverse.raftconfig.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import org.awaitility.Awaitility;

import io.quarkiverse.raftconfig.it.Ports;

/**
 * For the tests that start hundreds of JVMs. With {@code -Dcluster.quick-starts}, an application starts from its package
 * {@code app-for-archive}, if it has one, with an archive of its classes. A test that chooses other options than
 * {@link Cluster#SMALL_JVM} gets an ordinary start.
 * <p>
 * The JVM verifies the classes when it writes the archive, so no check is lost.
 */
final class QuickStarts {
    private static final boolean IS_ENABLED = Boolean.getBoolean("cluster.quick-starts");

    private QuickStarts() {
    }

    /** The last arguments of {@code java}. The first call for an application may have to write the archive. */
    static List<String> arguments(Path jar, List<String> jvmOptions) {
        Path forArchive = jar.resolveSibling("../app-for-archive/quarkus-run.jar").toAbsolutePath().normalize();
        if (!IS_ENABLED || !jvmOptions.containsAll(Cluster.SMALL_JVM) || !jar.endsWith("quarkus-app/quarkus-run.jar")
                || !Files.exists(forArchive)) {
            return List.of("-jar", jar.toString());
        }
        return List.of("-XX:SharedArchiveFile=" + archive(forArchive), "-jar", forArchive.toString());
    }

    private static synchronized Path archive(Path jar) {
        Path archive = jar.resolveSibling("classes.jsa");
        // The first JVM of the tests writes it, and the others wait.
        try (FileChannel lock = FileChannel.open(jar.resolveSibling("classes.lock"), CREATE, WRITE)) {
            var _ = lock.lock();
            if (!Files.exists(archive) || Files.getLastModifiedTime(archive).compareTo(Files.getLastModifiedTime(jar)) < 0) {
                Files.move(rehearse(jar, jar.resolveSibling("rehearsal")), archive, REPLACE_EXISTING);
            }
            return archive;
        } catch (IOException e) {
            throw new UncheckedIOException("could not write " + archive, e);
        }
    }

    /** The first member writes the archive when it ends in order. The other one is killed. */
    private static Path rehearse(Path jar, Path directory) {
        Path archive = directory.resolve("classes.jsa");
        List<String> options = new ArrayList<>(Cluster.SMALL_JVM);
        options.add("-XX:ArchiveClassesAtExit=" + archive);
        String password = Cluster.secret();
        String login = "Basic " + Base64.getEncoder().encodeToString(("admin:" + password).getBytes(UTF_8));
        try (Cluster cluster = Cluster.of(jar, directory, options, 2)) {
            for (Replica member : cluster.replicas()) {
                member.set("QUARKUS_SECURITY_USERS_EMBEDDED_USERS_ADMIN", password);
                member.set("quarkus.security.users.embedded.roles.admin", "raft-config-admin");
                member.set("quarkus.raft-config.followers.host", "127.0.0.1");
                member.set("quarkus.raft-config.followers.port", String.valueOf(Ports.free()));
            }
            cluster.start();
            // Whether the requests succeed does not matter: they load classes.
            cluster.replicas().forEach(it -> it.put("shop.banner", "Hello", "Authorization", login));
            Replica first = cluster.replicas().getFirst();
            for (String path : List.of("status", "members", "properties", "applications", "revisions")) {
                first.ask(Cluster.START_TIMEOUT, "GET", "/raft-config/v1/" + path, null, "Authorization", login);
            }
            first.handle().destroy();
            Awaitility.await().atMost(Cluster.START_TIMEOUT).until(() -> !first.isAlive());
        }
        return archive;
    }
}
