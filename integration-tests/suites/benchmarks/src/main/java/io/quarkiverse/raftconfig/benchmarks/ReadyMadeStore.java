package io.quarkiverse.raftconfig.benchmarks;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.wire.tls.ApplicationToken;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.http.Reply;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.Json;

/** The running members of the module {@code store}, and requests of their administrator. */
record ReadyMadeStore(Cluster cluster) implements AutoCloseable {

    /** Of each application that {@link #fill} adds. */
    static final int PROPERTIES = 100;

    /** The options of the store's image, with the heap that the chart gives it. */
    static final List<String> JVM = List.of("-Xmx512m",
            "@" + Path.of("integration-tests/kubernetes/run-java.options").toAbsolutePath(),
            "@" + Path.of("store/jvm.options").toAbsolutePath());

    private static final String API = "/raft-config/v1/";
    private static final String PASSWORD = "of-admin";
    private static final String LOGIN = "Basic "
            + Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(StandardCharsets.UTF_8));

    /** @param app its jar or its executable */
    static ReadyMadeStore start(Path app, Path directory, int members) {
        Cluster cluster = Cluster.of(app.toAbsolutePath(), directory.toAbsolutePath(), JVM, members);
        cluster.replicas().forEach(ReadyMadeStore::configure);
        cluster.start();
        return new ReadyMadeStore(cluster);
    }

    /** Gives a process of the store its login, and a port for followers. */
    static void configure(Replica node) {
        Load.serveFollowers(node);
        node.set("QUARKUS_SECURITY_USERS_EMBEDDED_USERS_ADMIN", PASSWORD);
    }

    static String nameOf(int application) {
        return "app-" + application;
    }

    List<Replica> members() {
        return cluster.replicas();
    }

    Replica leader() {
        String id = Awaitility.await().atMost(Cluster.START_TIMEOUT)
                .until(() -> ask(cluster.alive().getFirst(), "GET", "status", null).json().path("leader").asText(""),
                        it -> !it.isEmpty());
        return members().stream().filter(it -> it.id().equals(id)).findFirst().orElseThrow();
    }

    /** At which the members serve followers. */
    List<String> addresses() {
        return members().stream().map(it -> "127.0.0.1:" + it.setting("quarkus.raft-config.followers.port")).toList();
    }

    void fill(String application) {
        ask(members().getFirst(), "PATCH", "properties", IntStream.range(0, PROPERTIES)
                .mapToObj(it -> "\"%" + application + ".load." + it + "\": \"" + "x".repeat(50) + "\"")
                .collect(Collectors.joining(", ", "{", "}")), "Content-Type", "application/merge-patch+json");
    }

    String token(String application) {
        return ask(members().getFirst(), "POST", "applications/" + application + "/tokens", null).json().path("token").asText();
    }

    /**
     * Adds applications with {@link #PROPERTIES} and a token each, and returns when the store knows all their followers. These
     * accept each value at once.
     */
    void follow(ManyFollowers followers, int applications, int instances) {
        for (int number = 0; number < applications; number++) {
            String name = nameOf(number);
            fill(name);
            ApplicationToken token = ApplicationToken.parse(token(name));
            List<FollowerNode> started = new ArrayList<>();
            for (int i = 0; i < instances; i++) {
                started.add(followers.start(number * instances + i, false, token));
            }
            // One thread makes all handshakes here. With many at once, each of them would time out.
            started.forEach(it -> it.firstState().toCompletableFuture().join());
            started.forEach(
                    it -> it.runs(new ApplicationsLoad.Accepting(new ApplicationBuild(name, "build", List.of(name, "prod")))));
        }
        awaitInstances(applications, instances);
    }

    /** Until the store shows so many applications with so many instances each. */
    void awaitInstances(int applications, int instances) {
        Awaitility.await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(2))
                .until(() -> ask(members().getFirst(), "GET", "applications", null).json().path("applications").valueStream()
                        .filter(it -> it.path("name").asText().startsWith("app-")
                                && it.path("instances").asInt() == instances)
                        .count() == applications);
    }

    /** @throws IllegalStateException unless it succeeds */
    static Reply ask(Replica member, String method, String path, @Nullable String body, String... headers) {
        List<String> all = new ArrayList<>(List.of("Authorization", LOGIN));
        all.addAll(List.of(headers));
        Reply reply = member.ask(Cluster.START_TIMEOUT, method, API + path, body, all.toArray(String[]::new));
        if (!reply.isSuccess()) {
            throw new IllegalStateException(method + " " + path + ": " + reply.body());
        }
        return reply;
    }

    static HttpLoad http(int connections, List<Replica> through) {
        return new HttpLoad(connections, through.stream().map(Replica::httpPort).toList(), ReadyMadeStore::put);
    }

    static CompletionStage<?> put(HttpClient client, int port, String name, String value) {
        return send(client.request(HttpMethod.PUT, port, "127.0.0.1", API + "properties/" + name), "text/plain", value);
    }

    /** Sets all values in one revision. */
    static CompletionStage<?> patch(HttpClient client, int port, Map<String, String> values) {
        return send(client.request(HttpMethod.PATCH, port, "127.0.0.1", API + "properties"), "application/merge-patch+json",
                Json.encode(values));
    }

    private static CompletionStage<?> send(Future<HttpClientRequest> request, String type, String body) {
        return request.compose(it -> it.putHeader("Content-Type", type).putHeader("Authorization", LOGIN).send(body)
                .compose(HttpLoad::acknowledged)).toCompletionStage();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
