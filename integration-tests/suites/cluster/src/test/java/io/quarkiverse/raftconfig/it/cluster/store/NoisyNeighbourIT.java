package io.quarkiverse.raftconfig.it.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * Three members of the ready-made store have 30 applications, each with a login of its own. The team of orders writes as fast
 * as it can and holds a trial, and the others import, try and roll back. Orders and two others have a running instance.
 * <p>
 * It prints how long the writes of the others take. That figure needs a quiet machine, so nothing is asserted about it.
 */
@Tag("alone")
@Tag("long")
class NoisyNeighbourIT {
    private static final String SETTING = "quarkus.raft-config.";
    private static final String API = "/raft-config/v1/";
    private static final String ORDERS = "orders";
    private static final List<String> OTHERS = IntStream.range(1, 30).mapToObj(i -> "app" + i).toList();
    private static final List<String> RUNNING = List.of(ORDERS, "app1", "app2");
    private static final int ROUNDS = 10;
    private static final int NOISY_CONNECTIONS = Integer.getInteger("neighbour.connections", 4);

    private final Path directory = ThreeReplicas.directory(NoisyNeighbourIT.class);
    private final Cluster cluster = StoreMembers.of(directory, 3);
    private final Followers followers = new Followers(cluster, directory, LongLimits.JVM);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicLong noise = new AtomicLong();
    private volatile boolean isNoisy;

    @AfterEach
    void stopAll() {
        isNoisy = false;
        threads.shutdownNow();
        followers.close();
        cluster.close();
    }

    @Test
    void noRequestOfTheOthersFails() {
        // given the store and its services, warmed up
        start();
        List<CompletableFuture<Void>> warmUp = startNoise();
        rounds();
        stopNoise(warmUp);

        // when the others work alone, and then beside orders
        Percentiles alone = rounds();
        var trial = CompletableFuture.supplyAsync(() -> tryOut(ORDERS, "600s"), threads);
        List<CompletableFuture<Void>> writers = startNoise();
        long began = System.nanoTime();
        Percentiles beside = rounds();
        double perSecond = noise.get() * 1e9 / (System.nanoTime() - began);
        Stream.of("app1", "app2").map(it -> CompletableFuture.supplyAsync(() -> tryOut(it, "10s"), threads)).toList()
                .forEach(it -> assertThat(accepted(it.join()).path("trial").path("instances")).hasSize(1));

        // then all their requests have succeeded, while the trial of orders goes on and its history is full
        assertThat(trial).isNotDone();
        assertThat(accepted(ask(ORDERS, "GET", "revisions?limit=1", null)).path("oldestRevision").asLong()).isGreaterThan(1);
        stopNoise(writers);
        System.out.printf(Locale.ROOT, "alone: %s%nbeside %.0f writes a second: %s%n", alone, perSecond, beside);
    }

    private void start() {
        for (Replica member : cluster.replicas()) {
            member.set(SETTING + "history.revisions", "2000");
            member.set(SETTING + "rights.applications.own", "team-{application}");
            Stream.concat(Stream.of(ORDERS), OTHERS.stream()).forEach(team -> {
                member.set("quarkus.security.users.embedded.users." + team, "of-" + team);
                member.set("quarkus.security.users.embedded.roles." + team, "team-" + team);
            });
        }
        cluster.start();
        List<Replica> instances = RUNNING.stream().map(application -> {
            Replica instance = followers.make(application);
            instance.useApp(ThreeReplicas.app());
            instance.set(SETTING + "application", application);
            instance.start();
            return instance;
        }).toList();
        instances.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
    }

    private List<CompletableFuture<Void>> startNoise() {
        isNoisy = true;
        noise.set(0);
        return Stream.generate(() -> CompletableFuture.runAsync(() -> {
            while (isNoisy) {
                accepted(ask(ORDERS, "PUT", "properties/noise?unknown=accept", "x".repeat(100)));
                noise.incrementAndGet();
            }
        }, threads)).limit(NOISY_CONNECTIONS).toList();
    }

    private void stopNoise(List<CompletableFuture<Void>> writers) {
        isNoisy = false;
        writers.forEach(CompletableFuture::join);
    }

    /** Each team imports what it has exported, and rolls that back. Returns the times of these writes. */
    private Percentiles rounds() {
        List<Duration> times = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (String team : OTHERS) {
                String exported = ask(team, "GET", "export", null).header("ETag");
                String imported = timed(times, () -> ask(team, "POST", "import", "shop.banner=Sale", "If-Match", exported))
                        .header("ETag");
                timed(times,
                        () -> ask(team, "POST", "rollbacks",
                                "{\"toRevision\": " + exported.replaceAll("\"0*(?=\\d)|\"", "") + "}",
                                "If-Match", imported, "Content-Type", "application/json"));
            }
        }
        return new Percentiles(times);
    }

    private static Reply timed(List<Duration> times, Supplier<Reply> request) {
        long began = System.nanoTime();
        Reply reply = request.get();
        times.add(Duration.ofNanos(System.nanoTime() - began));
        accepted(reply);
        return reply;
    }

    private Reply tryOut(String team, String duration) {
        return ask(team, "PUT", "properties/shop.banner?unjudged=accept&trial=" + duration, "Tried");
    }

    /** Each team uses one of the members. */
    private Reply ask(String team, String method, String path, @Nullable String body, String... headers) {
        String login = Base64.getEncoder().encodeToString((team + ":of-" + team).getBytes(StandardCharsets.UTF_8));
        return cluster.replicas().get(Math.floorMod(team.hashCode(), 3)).ask(Duration.ofMinutes(11), method,
                API + path + (path.contains("?") ? "&" : "?") + "application=" + team, body,
                Stream.concat(Stream.of("Authorization", "Basic " + login), Stream.of(headers)).toArray(String[]::new));
    }

    private static JsonNode accepted(Reply reply) {
        assertThat(reply.isSuccess()).as(reply.body()).isTrue();
        return reply.json();
    }
}
