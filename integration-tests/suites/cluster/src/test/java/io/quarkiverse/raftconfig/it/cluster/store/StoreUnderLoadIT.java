package io.quarkiverse.raftconfig.it.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** Three members of the ready-made store, with the options of their image and the default time limits. */
@Tag("alone")
@Tag("long")
class StoreUnderLoadIT {
    /** That of the readiness probe in the chart. */
    private static final int PROBE_TIMEOUT_MILLIS = 2_000;
    private static final Duration OVERLOAD = Duration.ofSeconds(15);

    private static final Cluster CLUSTER = StoreMembers.asInImage(ThreeReplicas.directory(StoreUnderLoadIT.class), 3, "512m");

    @BeforeAll
    static void start() {
        CLUSTER.start();
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }

    @Test
    void withTenTimesTheWritesThatItCanTakeItKeepsItsLeaderAndStaysReady() throws Exception {
        // given how many writes a second it can take
        int capacity = capacity();
        List<Long> terms = terms();
        long revision = revision();

        // when one login sends ten times as many, while Kubernetes probes each member, and somebody else writes too
        Queue<String> probes = new ConcurrentLinkedQueue<>();
        Queue<String> writesOfAnn = new ConcurrentLinkedQueue<>();
        int count = 10 * capacity * (int) OVERLOAD.toSeconds();
        Map<Integer, Integer> statuses;
        ScheduledExecutorService others = Executors.newScheduledThreadPool(6);
        try (WriteFlood flood = new WriteFlood(CLUSTER.replicas(), 300)) {
            for (Replica member : CLUSTER.replicas()) {
                repeat(others, () -> probe(member), probes);
                repeat(others, () -> writeAsAnn(member), writesOfAnn);
            }
            long begunNanos = System.nanoTime();
            statuses = flood.send(count, OVERLOAD);
            System.out.printf("capacity: %d writes a second; %d writes were answered in %d s: %s; %d probes%n", capacity, count,
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begunNanos), statuses, probes.size());
        } finally {
            others.shutdown();
        }
        assertThat(others.awaitTermination(1, TimeUnit.MINUTES)).isTrue();

        // then the excess gets 429, and all other writes are stored
        assertThat(statuses.keySet()).contains(200, 429).isSubsetOf(200, 201, 429);
        assertThat(writesOfAnn).isNotEmpty().isSubsetOf("200", "201");
        assertThat(revision() - revision).isEqualTo(count - statuses.getOrDefault(429, 0) + writesOfAnn.size());

        // and each probe succeeds, and there was no election
        assertThat(probes).hasSizeGreaterThan(10).containsOnly("200");
        assertThat(terms()).isEqualTo(terms);

        // and afterwards it rejects nothing
        try (WriteFlood usual = new WriteFlood(CLUSTER.replicas(), 64)) {
            assertThat(usual.send(1000, Duration.ZERO).keySet()).isSubsetOf(200, 201);
        }
    }

    /** The best of three measurements, because the JVMs get faster. */
    private static int capacity() throws IOException {
        int writes = 2000;
        long shortestNanos = Long.MAX_VALUE;
        try (WriteFlood flood = new WriteFlood(CLUSTER.replicas(), 32)) {
            for (int i = 0; i < 3; i++) {
                long begunNanos = System.nanoTime();
                assertThat(flood.send(writes, Duration.ZERO).keySet()).isSubsetOf(200, 201);
                shortestNanos = Math.min(shortestNanos, System.nanoTime() - begunNanos);
            }
        }
        return (int) (TimeUnit.SECONDS.toNanos(writes) / shortestNanos);
    }

    private static void repeat(ScheduledExecutorService threads, Supplier<String> request, Queue<String> results) {
        var _ = threads.scheduleWithFixedDelay(() -> {
            try {
                results.add(request.get());
            } catch (RuntimeException e) {
                results.add(e.toString());
            }
        }, 0, 1, TimeUnit.SECONDS);
    }

    /** As the kubelet does, over a new connection. Returns the status, or the failure. */
    private static String probe(Replica member) {
        try {
            HttpURLConnection connection = (HttpURLConnection) member.uri().resolve("/q/health/ready").toURL().openConnection();
            connection.setConnectTimeout(PROBE_TIMEOUT_MILLIS);
            connection.setReadTimeout(PROBE_TIMEOUT_MILLIS);
            connection.setRequestProperty("Connection", "close");
            return String.valueOf(connection.getResponseCode());
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static String writeAsAnn(Replica member) {
        return String.valueOf(RawRequest.of("ann", "PUT", "/properties/banner", "text/plain", "Hello").sendTo(member).status());
    }

    private static List<Long> terms() {
        return CLUSTER.replicas().stream().map(member -> read(member, "/status").required("term").asLong()).toList();
    }

    private static long revision() {
        return read(CLUSTER.replicas().getFirst(), "/properties?limit=1").required("revision").asLong();
    }

    private static JsonNode read(Replica member, String target) {
        return RawRequest.of("admin", "GET", target, "text/plain", "").sendTo(member).json();
    }
}
