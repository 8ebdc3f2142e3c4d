package io.quarkiverse.raftconfig.it.cluster;

import static io.quarkiverse.raftconfig.it.cluster.ThreeReplicas.app;
import static io.quarkiverse.raftconfig.it.cluster.ThreeReplicas.jar;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.it.Ports;

/** Replicas without a data directory, which follow the members of a cluster. */
final class Followers implements AutoCloseable {
    private static final String SETTING = "quarkus.raft-config.";
    private static final String SECRET = SETTING + "peer.secret";

    private final Cluster cluster;
    private final Path directory;
    private final List<String> jvmOptions;
    private final List<Replica> all = new ArrayList<>();

    /** To be called before the members start: each gets a port for followers. */
    Followers(Cluster cluster, Path directory, List<String> jvmOptions) {
        this.cluster = cluster;
        this.directory = directory;
        this.jvmOptions = jvmOptions;
        cluster.replicas().forEach(Followers::serve);
    }

    /** Lets others follow {@code replica}, from its next start on. */
    static void serve(Replica replica) {
        replica.set(SETTING + "followers.host", "127.0.0.1");
        replica.set(SETTING + "followers.port", String.valueOf(Ports.free()));
    }

    /** One that follows the members; not started yet. */
    Replica make(String id) {
        return make(id, cluster.replicas());
    }

    /** One that follows {@code sources}; not started yet. */
    Replica make(String id, List<Replica> sources) {
        Replica follower = new Replica(id, Ports.free(), directory.resolve(id), app(), jvmOptions,
                Map.of(SECRET, cluster.replicas().get(0).setting(SECRET), SETTING + "follow", sources.stream()
                        .map(it -> "127.0.0.1:" + it.setting(SETTING + "followers.port")).collect(Collectors.joining(","))));
        follower.unset(SETTING + "data-dir");
        follower.set(SETTING + "startup.timeout", Cluster.START_TIMEOUT.toSeconds() + "s");
        all.add(follower);
        return follower;
    }

    /** Another build of the application, which accepts only numbers as banner. It always runs on a JVM. */
    Path withNumberAsBanner() throws IOException {
        return withNumberAs("shop.banner", jar());
    }

    /** Another build of {@code app}, which accepts only numbers for the text {@code property}. */
    Path withNumberAs(String property, Path app) throws IOException {
        Path original = Objects.requireNonNull(app.getParent());
        Path copy = Files.createTempDirectory(Files.createDirectories(directory), "build");
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = copy.resolve(original.relativize(file).toString());
                Files.createDirectories(target.getParent());
                Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        try (FileSystem jar = FileSystems.newFileSystem(copy.resolve("quarkus/generated-bytecode.jar"))) {
            Path schema = jar.getPath("META-INF/quarkus-raft-config/schema.tsv");
            Files.writeString(schema, Files.readString(schema).replace(property + "\tjava.lang.String",
                    property + "\tjava.lang.Integer"));
        }
        return copy.resolve(app.getFileName());
    }

    int count() {
        return all.size();
    }

    @Override
    public void close() {
        all.forEach(Replica::close);
    }
}
