package io.quarkiverse.raftconfig.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.http.Reply;

/** Three nodes for all test classes. */
final class Nodes implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String API = "/raft-config/v1/";
    /** With these limits, a stall of a busy machine causes no election, and no application misses a check. */
    static final List<String> JVM = Stream.concat(Cluster.SMALL_JVM.stream(),
            Stream.of("-Draft-config.test.time-factor=3", "-Dquarkus.raft-config.election-timeout=5s")).toList();

    private final Cluster cluster;

    Nodes() {
        this(Path.of(System.getProperty("console.directory")), 3, Map.of());
    }

    /** A single node for one test class. */
    Nodes(Map<String, String> settings) {
        this(Path.of(System.getProperty("console.directory")).resolveSibling("one"), 1, settings);
    }

    private Nodes(Path directory, int size, Map<String, String> settings) {
        cluster = Cluster.of(Path.of(System.getProperty("console.app")), directory, JVM, size);
        cluster.replicas().forEach(replica -> settings.forEach(replica::set));
        cluster.replicas().forEach(Supervisor::announce);
        cluster.start();
    }

    /** Starts those that a test has killed. */
    void restart() {
        cluster.start();
    }

    List<Replica> all() {
        return cluster.replicas();
    }

    Replica any() {
        return cluster.alive().getFirst();
    }

    Replica leader() {
        String leader = request(any(), "GET", "status", null).json().path("leader").asText();
        return cluster.replicas().stream().filter(it -> it.id().equals(leader)).findFirst().orElseThrow();
    }

    List<Replica> followers() {
        return cluster.allBut(leader());
    }

    /** All but {@link #any}. */
    List<Replica> others() {
        return cluster.allBut(any());
    }

    /**
     * Starts a node again in another environment.
     *
     * @param value null to remove the variable
     */
    void deploy(Replica node, String variable, @Nullable String value) {
        node.kill();
        if (value == null) {
            node.unset(variable);
        } else {
            node.set(variable, value);
        }
        restart();
    }

    /** Starts an instance that follows {@code member}, which has {@code followers.port}. The caller closes it. */
    Replica startFollower(String id, Replica member, int port) {
        String secret = "quarkus.raft-config.peer.secret";
        Replica follower = new Replica(id, Ports.free(), Path.of(System.getProperty("console.directory"), id),
                Path.of(System.getProperty("console.app")), JVM,
                Map.of("quarkus.raft-config.follow", "127.0.0.1:" + port, secret, member.setting(secret)));
        follower.set("quarkus.raft-config.data-dir", "");
        follower.start();
        return follower;
    }

    /** Sets a property, as another user. */
    void put(String user, String name, String value) {
        Reply reply = any().put(name, value, "Authorization", credentials(user));
        assertThat(reply.isSuccess()).as(reply.body()).isTrue();
    }

    /** Waits until the application uses these values on every node. */
    void allUse(String... terms) {
        allReturn("/shop", terms);
    }

    /** Waits until the application charges these fees on every node. */
    void allPay(String... fees) {
        allReturn("/shop/fees", fees);
    }

    /** Waits until the application has these texts at {@code path} on every node. */
    void allReturn(String path, String... texts) {
        for (Replica node : cluster.alive()) {
            Awaitility.await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(node.get(path).body()).as(node.id()).contains(texts));
        }
    }

    /** @param path within the HTTP API */
    Reply request(Replica replica, String method, String path, @Nullable String body,
            String... headers) {
        String[] all = Stream.concat(Stream.of("Authorization", credentials("alice")), Stream.of(headers))
                .toArray(String[]::new);
        return replica.ask(PATIENCE, method, API + path, body, all);
    }

    static String credentials(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":of " + user).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        cluster.close();
    }
}
