package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.cluster.node.feed.FollowerNode;
import io.quarkiverse.raftconfig.cluster.wire.tls.ApplicationToken;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.Reply;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;

/**
 * Followers with tokens of their own, in the ready-made store.
 *
 * @param applications how many there are, with 100 properties each
 */
record TokensLoad(Path storeJar, Path directory, List<String> jvm, int applications, PrintStream out) {

    private static final int PROPERTIES = 100;
    private static final int STARTS = 7;
    private static final int INSTANCES = 5;
    private static final int NEW_NAMES_PER_SECOND = 10;
    private static final int WRITES_PER_SECOND = 20;
    /** With a few thousand, the JIT compilers still use a quarter of two cores. These also fill the history. */
    private static final int WARM_UP_WRITES = 20_000;
    private static final int WARM_UP_WRITERS = 10;
    private static final Duration MEASURED = Duration.ofSeconds(30);
    private static final String API = "/raft-config/v1/";
    private static final String PASSWORD = "of-admin";
    private static final String LOGIN = "Basic "
            + Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(StandardCharsets.UTF_8));

    private record Start(double cpuSeconds, double heapMegabytes) {
    }

    /** One service follows a store that has only its properties, and another one a full store. They start in turns. */
    void compareWithAndWithoutOthers(Path serviceJar) throws IOException {
        try (Cluster empty = store("alone", 1);
                Cluster full = store("with-others", 1);
                Replica alone = service(serviceJar, empty, "service-alone");
                Replica withOthers = service(serviceJar, full, "service-with-others")) {
            IntStream.range(0, applications).forEach(number -> fill(full, nameOf(number)));
            List<Start> startsAlone = new ArrayList<>();
            List<Start> startsWithOthers = new ArrayList<>();
            for (int run = 0; run < STARTS; run++) {
                startsAlone.add(measureStart(alone));
                startsWithOthers.add(measureStart(withOthers));
            }
            out.printf(Locale.ROOT, "%-62s %8s %16s%n", "one follower", "alone", "with " + applications + " others");
            print("CPU of its start, s", median(startsAlone, Start::cpuSeconds), median(startsWithOthers, Start::cpuSeconds));
            print("live heap, MB", median(startsAlone, Start::heapMegabytes), median(startsWithOthers, Start::heapMegabytes));
            compareWhileANeighbourWrites(full, alone, withOthers);
        }
    }

    private void compareWhileANeighbourWrites(Cluster full, Replica alone, Replica withOthers) {
        List<Replica> both = List.of(alone, withOthers);
        both.forEach(Replica::start);
        both.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
        AtomicInteger names = new AtomicInteger();
        try (HttpLoad http = http(full);
                PacedWrites writes = PacedWrites.start(NEW_NAMES_PER_SECOND, 1,
                        (writer, name, value) -> http.write(writer, "%25app-0.new-" + names.incrementAndGet(), value))) {
            Load.pause(MEASURED);
            List<Double> before = both.stream().map(TokensLoad::cpuSeconds).toList();
            Load.pause(MEASURED);
            print("CPU in a second, ms, while a neighbour adds 10 names a second",
                    (cpuSeconds(alone) - before.get(0)) * 1_000 / MEASURED.toSeconds(),
                    (cpuSeconds(withOthers) - before.get(1)) * 1_000 / MEASURED.toSeconds());
            out.println(writes.failed() + " writes failed");
        }
    }

    /** All followers run in this process, and accept each value at once. */
    void measureArrivals() throws IOException {
        Queue<Shown> shown = new ConcurrentLinkedQueue<>();
        Map<Long, Long> sentAtMicros = new ConcurrentHashMap<>();
        try (Cluster store = store("three", 3); HttpLoad http = http(store)) {
            ManyFollowers followers = new ManyFollowers("", store.replicas().stream().map(TokensLoad::addressOf).toList(),
                    shown::add);
            try {
                follow(store, followers);
                warmUp(http);
                shown.clear();
                AtomicInteger turn = new AtomicInteger();
                try (PacedWrites writes = PacedWrites.start(WRITES_PER_SECOND, 3, (writer, name, value) -> {
                    long sent = Shown.nowMicros();
                    return http.write(writer, "%25" + nameOf(turn.incrementAndGet() % applications) + ".load.0", value)
                            .thenAccept(body -> sentAtMicros.put(((Buffer) body).toJsonObject().getLong("revision"), sent));
                })) {
                    Load.pause(MEASURED);
                    long from = Shown.nowMicros();
                    Load.pause(MEASURED.plusSeconds(5));
                    printArrivals(shown, sentAtMicros, from);
                    out.println(writes.failed() + " writes failed");
                }
                for (Replica member : store.replicas()) {
                    try (Gauge gauge = new Gauge(member)) {
                        out.printf(Locale.ROOT, "live heap of member %s: %.0f MB%n", member, gauge.liveHeapBytes() / 1e6);
                    }
                }
            } finally {
                followers.stop();
            }
        }
    }

    private void warmUp(HttpLoad http) {
        for (int first = 0; first < WARM_UP_WRITES; first += WARM_UP_WRITERS) {
            IntStream.range(first, first + WARM_UP_WRITERS)
                    .mapToObj(
                            it -> http.write(it % WARM_UP_WRITERS, "%25" + nameOf(it % applications) + ".load.0", "warm " + it))
                    .toList().forEach(write -> write.toCompletableFuture().join());
        }
    }

    private void follow(Cluster store, ManyFollowers followers) {
        for (int number = 0; number < applications; number++) {
            String name = nameOf(number);
            fill(store, name);
            ApplicationToken token = ApplicationToken.parse(token(store, name));
            List<FollowerNode> instances = new ArrayList<>();
            for (int i = 0; i < INSTANCES; i++) {
                instances.add(followers.start(number * INSTANCES + i, false, token));
            }
            // One thread makes all handshakes here. With many at once, each of them would time out.
            instances.forEach(it -> it.firstState().toCompletableFuture().join());
            instances.forEach(
                    it -> it.runs(new ApplicationsLoad.Accepting(new ApplicationBuild(name, "build", List.of(name, "prod")))));
        }
        Awaitility.await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(2))
                .until(() -> ask(store, "GET", "applications", null).json().path("applications").valueStream()
                        .filter(it -> it.path("instances").asInt() == INSTANCES).count() == applications);
    }

    private void printArrivals(Queue<Shown> shown, Map<Long, Long> sentAtMicros, long fromMicros) {
        Map<Long, Long> measured = new HashMap<>(sentAtMicros);
        measured.values().removeIf(sent -> sent < fromMicros || sent >= fromMicros + MEASURED.toNanos() / 1_000);
        List<Duration> times = shown.stream().filter(it -> measured.containsKey(it.revision()))
                .map(it -> Duration.ofNanos(1_000 * (it.atMicros() - Objects.requireNonNull(measured.get(it.revision())))))
                .toList();
        out.printf(Locale.ROOT, "%d followers: %d writes woke %d of them. From the request to the follower: %s%n",
                applications * INSTANCES, measured.size(), times.size(), new Percentiles(times));
    }

    private Cluster store(String name, int members) {
        Cluster store = Cluster.of(storeJar, directory.resolve(name), jvm, members);
        for (Replica member : store.replicas()) {
            Load.serveFollowers(member);
            member.set("QUARKUS_SECURITY_USERS_EMBEDDED_USERS_ADMIN", PASSWORD);
        }
        store.start();
        return store;
    }

    private Replica service(Path jar, Cluster store, String id) {
        fill(store, "orders");
        Replica service = new Replica(id, Ports.free(), directory.resolve(id), jar, jvm,
                Map.of("quarkus.raft-config.follow", addressOf(store.replicas().get(0)), "QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN",
                        token(store, "orders")));
        service.unset("quarkus.raft-config.data-dir");
        return service;
    }

    private static Start measureStart(Replica service) throws IOException {
        service.start();
        service.awaitReady(Cluster.START_TIMEOUT);
        double cpuSeconds = cpuSeconds(service);
        try (Gauge gauge = new Gauge(service)) {
            return new Start(cpuSeconds, gauge.liveHeapBytes() / 1e6);
        } finally {
            service.kill();
        }
    }

    private static void fill(Cluster store, String application) {
        ask(store, "PATCH", "properties", IntStream.range(0, PROPERTIES)
                .mapToObj(it -> "\"%" + application + ".load." + it + "\": \"" + "x".repeat(50) + "\"")
                .collect(Collectors.joining(", ", "{", "}")));
    }

    private static String token(Cluster store, String application) {
        return ask(store, "POST", "applications/" + application + "/tokens", null).json().path("token").asText();
    }

    private static Reply ask(Cluster store, String method, String path, @Nullable String patch) {
        Reply reply = store.replicas().get(0).ask(Cluster.START_TIMEOUT, method, API + path, patch, "Authorization", LOGIN,
                "Content-Type", "application/merge-patch+json");
        if (!reply.isSuccess()) {
            throw new IllegalStateException(method + " " + path + ": " + reply.body());
        }
        return reply;
    }

    private static HttpLoad http(Cluster store) {
        return new HttpLoad(WRITES_PER_SECOND, store.replicas().stream().map(Replica::httpPort).toList(),
                (client, port, name, value) -> client.request(HttpMethod.PUT, port, "127.0.0.1", API + "properties/" + name)
                        .compose(request -> request.putHeader("Content-Type", "text/plain").putHeader("Authorization", LOGIN)
                                .send(value).compose(HttpLoad::acknowledged))
                        .toCompletionStage());
    }

    private static String nameOf(int application) {
        return "app-" + application;
    }

    private static String addressOf(Replica member) {
        return "127.0.0.1:" + member.setting("quarkus.raft-config.followers.port");
    }

    private static double cpuSeconds(Replica process) {
        return process.handle().info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    private static double median(List<Start> starts, ToDoubleFunction<Start> figure) {
        return starts.stream().mapToDouble(figure).sorted().toArray()[starts.size() / 2];
    }

    private void print(String what, double alone, double withOthers) {
        out.printf(Locale.ROOT, "%-62s %8.2f %16.2f%n", what, alone, withOthers);
    }
}
