package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.wire.tls.SharedFollowerToken;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.runtime.settings.TestSettings;
import io.quarkus.runtime.LaunchMode;
import io.vertx.core.Vertx;

/** What a follower logs about the store, and what the messages of a failed start advise. Over real sockets. */
class FollowerLogTest {
    private static final String SECRET = "a secret that only the nodes of this test have";

    @TempDir
    Path directory;

    private final int port = Ports.free();
    private final Deque<EmbeddedNode> nodes = new ArrayDeque<>();
    private final Logged log = Logged.of(RaftConfigLog.CATEGORY, Level.INFO);

    @AfterEach
    void stopAll() {
        nodes.forEach(EmbeddedNode::close);
        log.close();
    }

    @Test
    @Tag("core")
    void eachEventOfARunningFollowerHasOneLine() {
        // given a follower with two own properties
        EmbeddedNode store = startStore("first", SECRET, "%orders.a", "%orders.b", "%billing.a");
        follow(Map.of("application", "orders"));
        awaitLine("RAFTCFG01207", "Connected to the store at 127.0.0.1:" + port + ", revision 1.",
                "Application: orders. Own properties: 2.");

        // when the store stops and comes back
        stop(store);
        awaitLine("RAFTCFG01244", "the connection attempt failed", "revision 1");
        store = startStore("first", SECRET);
        awaitLine("RAFTCFG01245", "again");
        assertThat(lines("RAFTCFG01207")).hasSize(1);

        // when it gets another secret
        stop(store);
        store = startStore("first", "not " + SECRET);
        awaitLine("RAFTCFG01246", "peer.secret");

        // when it has lost its data, and gets a first write
        stop(store);
        startStore("second", SECRET, "%orders.a");
        awaitLine("RAFTCFG01247", "has lost 2 of its 3 properties");
    }

    @Test
    void aFollowerTakesTheValuesOfARestoredVolumeAndWarns() throws IOException {
        // given a copy of the volume at revision 1, and a follower at revision 3
        stop(startStore("volume", SECRET, "kept"));
        Files.createDirectory(directory.resolve("copy"));
        try (Stream<Path> files = Files.list(directory.resolve("volume"))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve("copy").resolve(file.getFileName()));
            }
        }
        stop(startStore("volume", SECRET, "lost.a"));
        EmbeddedNode store = startStore("volume", SECRET, "lost.b");
        EmbeddedNode follower = follow(Map.of());
        await().atMost(ONE_MINUTE).until(() -> follower.node().state().revision() == 3);

        // when the store starts with the copy, and uses revision 2 again
        stop(store);
        EmbeddedNode restored = startStore("copy", SECRET, "new");

        // then the follower confirms that revision only with the new values
        await().atMost(ONE_MINUTE).until(() -> restored.fleet().awaitOnFollowers(2, 5_000).toCompletableFuture().join(),
                awaited -> awaited.followers() == 1 && awaited.behind() == 0 && awaited.lost() == 0);
        assertThat(follower.node().state().properties()).containsOnlyKeys("kept", "new");
        awaitLine("RAFTCFG01263", "revision 3", "revision 2");
    }

    @Test
    void aStartWithKeptValuesDoesNotClaimToFollow() {
        // given a follower that has kept its values
        EmbeddedNode store = startStore("first", SECRET, "a");
        Map<String, String> keeping = Map.of("data-dir", directory.resolve("kept").toString());
        EmbeddedNode earlier = follow(keeping);
        awaitLine("RAFTCFG01207", "has no name");
        stop(earlier);
        stop(store);
        log.messages().clear();

        // when it starts while the store is down, then it logs that, and follows later
        follow(keeping);
        awaitLine("RAFTCFG01243", "revision 1");
        assertThat(lines("RAFTCFG01207")).isEmpty();
        startStore("first", SECRET);
        awaitLine("RAFTCFG01207", "revision 1");
    }

    @Test
    void aStartWithoutTheStoreNamesBothWaysOut() {
        assertThatThrownBy(() -> follow(Map.of("startup.timeout", "200ms"))).hasMessageContaining("data-dir")
                .hasMessageContaining("best-effort").hasMessageNotContaining("Start the nodes");
    }

    @Test
    void aRejectedTokenIsNotBlamedOnStoppedNodes() {
        startStore("first", "not " + SECRET);

        assertFailedStart(failure -> assertThat(failure).hasMessageContaining("follow token must be made")
                .hasMessageEndingWith("quarkus.raft-config.follow-token."));
    }

    @Test
    void thePortOfAnHttpServerIsNotBlamedOnTheSecret() {
        Vertx vertx = Vertx.vertx();
        try {
            vertx.createNetServer()
                    .connectHandler(socket -> socket.handler(bytes -> socket.write("HTTP/1.1 400 Bad Request\r\n\r\n")))
                    .listen(port, "127.0.0.1").toCompletionStage().toCompletableFuture().join();

            assertFailedStart(failure -> assertThat(failure).hasMessageContaining("followers.port")
                    .hasMessageNotContaining("secret"));
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    /** On a busy machine, a start may time out before its first handshake has ended. */
    private void assertFailedStart(Consumer<Throwable> requirements) {
        await().atMost(ONE_MINUTE).pollInSameThread()
                .untilAsserted(() -> requirements.accept(catchThrowable(() -> follow(Map.of("startup.timeout", "1s")))));
    }

    private void awaitLine(String id, String... parts) {
        await().atMost(ONE_MINUTE).until(() -> !lines(id).isEmpty());
        assertThat(lines(id)).singleElement().asString().contains(parts);
    }

    private List<String> lines(String id) {
        return log.messages().stream().filter(it -> it.contains(id)).toList();
    }

    /** @param names of properties to write */
    private EmbeddedNode startStore(String data, String secret, String... names) {
        EmbeddedNode store = start(Map.of("node-id", "a", "data-dir", directory.resolve(data).toString(), "peer.secret", secret,
                "followers.host", "127.0.0.1", "followers.port", String.valueOf(port), "election-timeout", "1m"));
        if (names.length > 0) {
            assertThat(store.node().propose(new Transaction("test", null, null,
                    Stream.of(names).map(it -> new Transaction.Change(it, "1", Expectation.none())).toList()), 60_000))
                    .succeedsWithin(ONE_MINUTE);
        }
        return store;
    }

    private EmbeddedNode follow(Map<String, String> others) {
        Map<String, String> settings = new HashMap<>(
                Map.of("node-id", "follower", "follow", "127.0.0.1:" + port, "follow-token",
                        SharedFollowerToken.of(SECRET).text()));
        settings.putAll(others);
        return start(settings);
    }

    private EmbeddedNode start(Map<String, String> settings) {
        nodes.push(StartSequence.startNode(TestSettings.patient(LaunchMode.TEST, settings)));
        return nodes.element();
    }

    private void stop(EmbeddedNode node) {
        nodes.remove(node);
        node.close();
    }
}
