package io.quarkiverse.raftconfig.runtime.boot;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.disk.mapdb.MapDbAvailability;
import io.quarkiverse.raftconfig.cluster.wire.tls.SharedFollowerToken;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.runtime.settings.SettingsReader;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * Loads the classes that the node will need in production, while the JVM makes an archive of classes. That happens during the
 * build, where no store can be reached. So two nodes in this process connect over TLS, and share one change. They use loopback,
 * a random secret and temporary directories, and none of the application's settings.
 */
public final class TrainingRun {
    private static final String HOST = "127.0.0.1";
    private static final long TIMEOUT_MILLIS = 60_000;
    private static final List<String> RECORDING = List.of("-XX:AOTMode=record", "-XX:AOTCacheOutput=",
            "-XX:ArchiveClassesAtExit=");

    private final String secret = UUID.randomUUID().toString() + UUID.randomUUID();
    private final String port;
    private final String otherPort;

    @SuppressWarnings("AddressSelection") // HOST is not a name.
    private TrainingRun() {
        try (ServerSocket one = new ServerSocket(); ServerSocket other = new ServerSocket()) {
            one.bind(new InetSocketAddress(HOST, 0));
            other.bind(new InetSocketAddress(HOST, 0));
            port = Integer.toString(one.getLocalPort());
            otherPort = Integer.toString(other.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException("found no free port on " + HOST, e);
        }
    }

    /** Whether this JVM records its classes for an archive. */
    public static boolean isRecording() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> RECORDING.stream().anyMatch(option::startsWith));
    }

    /** @param hasFollow whether the application has the setting {@code follow} */
    public static void rehearse(boolean hasFollow) {
        if (!MapDbAvailability.IS_MISSING) {
            new TrainingRun().asMember();
        }
        if (MapDbAvailability.IS_MISSING || hasFollow) {
            new TrainingRun().asFollower();
        }
    }

    private void asFollower() {
        try (EmbeddedNode store = member("training-store",
                Map.of("peer.port", otherPort, "followers.host", HOST, "followers.port", port))) {
            write(store);
            try (EmbeddedNode follower = start(Map.of("node-id", "training", "follow", HOST + ":" + port, "follow-token",
                    SharedFollowerToken.of(secret).text()))) {
                write(store);
                follower.node().readLinearizable(TIMEOUT_MILLIS).toCompletableFuture().join();
            }
        }
    }

    private void asMember() {
        String members = "training-1=" + HOST + ":" + port + ",training-2=" + HOST + ":" + otherPort;
        // Each start waits for the other one.
        CompletableFuture<EmbeddedNode> starting = CompletableFuture.supplyAsync(
                () -> member("training-2", Map.of("members", members, "peer.port", otherPort)), PreloadedCredentials::start);
        try (EmbeddedNode first = member("training-1", Map.of("members", members, "peer.port", port));
                EmbeddedNode second = starting.join()) {
            write(first);
            write(second);
            first.node().readLinearizable(TIMEOUT_MILLIS).toCompletableFuture().join();
        }
    }

    private EmbeddedNode member(String name, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(Map.of("node-id", name, "peer.host", HOST, "peer.secret", secret));
        settings.putAll(more);
        return start(settings);
    }

    private static EmbeddedNode start(Map<String, String> settings) {
        AtomicReference<ValidatedSettings> read = new AtomicReference<>();
        ConfigSourceFactory reader = context -> {
            read.set(SettingsReader.read(context, LaunchMode.TEST));
            return List.of();
        };
        Map<String, String> named = new HashMap<>();
        settings.forEach((name, value) -> named.put(RaftConfigSettings.key(name), value));
        new SmallRyeConfigBuilder().withSources(new PropertiesConfigSource(named, "training run")).withSources(reader).build();
        return StartSequence.startNode(Objects.requireNonNull(read.get()));
    }

    private static void write(EmbeddedNode through) {
        Transaction change = new Transaction("", null, null,
                List.of(new Change("raft-config-training", "1", Expectation.none())));
        through.node().propose(change, TIMEOUT_MILLIS).toCompletableFuture().join();
    }
}
