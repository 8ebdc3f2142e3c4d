package io.quarkiverse.raftconfig.benchmarks;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.cluster.node.feed.FollowerNode;
import io.quarkiverse.raftconfig.cluster.wire.tls.ApplicationToken;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.Reply;
import io.vertx.core.http.HttpMethod;

/** The running members of the module {@code store}, and requests of their administrator. */
record ReadyMadeStore(Cluster cluster) implements AutoCloseable {

    /** Of each application that {@link #fill} adds. */
    static final int PROPERTIES = 100;

    private static final String API = "/raft-config/v1/";
    private static final String PASSWORD = "of-admin";
    private static final String LOGIN = "Basic "
            + Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(StandardCharsets.UTF_8));

    /** @param app its jar or its executable */
    static ReadyMadeStore start(Path app, Path directory, List<String> jvm, int members) {
        Cluster cluster = Cluster.of(app.toAbsolutePath(), directory.toAbsolutePath(), jvm, members);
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
                .until(() -> ask(cluster.alive().get(0), "GET", "status", null).json().path("leader").asText(""),
                        it -> !it.isEmpty());
        return members().stream().filter(it -> it.id().equals(id)).findFirst().orElseThrow();
    }

    /** At which the members serve followers. */
    List<String> addresses() {
        return members().stream().map(it -> "127.0.0.1:" + it.setting("quarkus.raft-config.followers.port")).toList();
    }

    void fill(String application) {
        ask(members().get(0), "PATCH", "properties", IntStream.range(0, PROPERTIES)
                .mapToObj(it -> "\"%" + application + ".load." + it + "\": \"" + "x".repeat(50) + "\"")
                .collect(Collectors.joining(", ", "{", "}")), "Content-Type", "application/merge-patch+json");
    }

    String token(String application) {
        return ask(members().get(0), "POST", "applications/" + application + "/tokens", null).json().path("token").asText();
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
                .until(() -> ask(members().get(0), "GET", "applications", null).json().path("applications").valueStream()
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
        return new HttpLoad(connections, through.stream().map(Replica::httpPort).toList(),
                (client, port, name, value) -> client.request(HttpMethod.PUT, port, "127.0.0.1", API + "properties/" + name)
                        .compose(request -> request.putHeader("Content-Type", "text/plain").putHeader("Authorization", LOGIN)
                                .send(value).compose(HttpLoad::acknowledged))
                        .toCompletionStage());
    }

    @Override
    public void close() {
        cluster.close();
    }
}
