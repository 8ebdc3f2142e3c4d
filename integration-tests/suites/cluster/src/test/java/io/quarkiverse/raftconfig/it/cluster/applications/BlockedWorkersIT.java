package io.quarkiverse.raftconfig.it.cluster.applications;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * All workers of three replicas wait for a database, and further requests keep arriving. Some reads of the operator wait for it
 * too, in a filter of the service. The store must work anyway.
 */
@Tag("processes")
class BlockedWorkersIT {
    private static final Path DIRECTORY = ThreeReplicas.directory(BlockedWorkersIT.class);
    private static final int WORKERS = 20;
    private static final int QUEUE_SIZE = 5;
    /** More than a node has workers. */
    private static final int READS_IN_FILTER = 20;
    private static final String LOGIN = "Basic "
            + Base64.getEncoder().encodeToString("admin:of-admin".getBytes(StandardCharsets.UTF_8));

    private final Cluster cluster = Cluster.of(Path.of(ThreeReplicas.required("cluster.embedded")), DIRECTORY, LongLimits.JVM,
            3);
    private final Shell shell = new Shell(DIRECTORY.resolve("home"));
    private final HttpClient customers = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void stop() {
        load.shutdownNow();
        cluster.close();
    }

    @ParameterizedTest(name = "with a bounded queue: {0}")
    @ValueSource(booleans = { false, true })
    void anOperatorCanStillSeeAndChangeValues(boolean hasBoundedQueue) throws IOException {
        start(hasBoundedQueue);
        blockAllWorkers();
        blockReadsInTheFilter();

        // The probes, the console and its reads answer.
        for (Replica replica : cluster.replicas()) {
            for (String path : List.of("/q/health/live", "/q/health/ready", "/q/health/started", "/raft-config/",
                    "/raft-config/v1/status", "/raft-config/v1/properties", "/raft-config/v1/applications",
                    "/raft-config/v1/revisions", "/raft-config/v1/export", "/raft-config/v1/backup")) {
                assertThat(get(replica, path).status()).as(path).isEqualTo(200);
            }
        }

        // A kill switch reaches the beans, and so does its undo.
        long revision = shell.runChecked("raft-config set orders.enabled false --await-all --json").json().path("revision")
                .asLong();
        assertOrdersEnabled(false);
        shell.runChecked("raft-config undo " + revision + " --yes --await-all").success();
        assertOrdersEnabled(true);

        // A temporary value ends.
        shell.runChecked("raft-config set orders.enabled false --for 1s").success();
        soon().untilAsserted(() -> assertThat(status(cluster.replicas().getFirst()).path("revision").asLong())
                .isEqualTo(revision + 3));
        soon().untilAsserted(() -> assertOrdersEnabled(true));

        // A leader that gets SIGTERM hands over, although its workers keep it from ending.
        Replica leader = cluster.replicas().stream().filter(it -> status(it).path("role").asText().equals("LEADER"))
                .findFirst().orElseThrow();
        List<Replica> others = cluster.allBut(leader);
        leader.handle().destroy();
        soon().until(() -> others.stream().anyMatch(it -> status(it).path("role").asText().equals("LEADER")));
        assertThat(leader.isAlive()).isTrue();
        assertThat(others).allSatisfy(it -> assertThat(waitingQueries(it)).isEqualTo(WORKERS + READS_IN_FILTER));

        // Once the database answers, the observers get what they have missed, and what follows.
        load.shutdownNow();
        others.forEach(it -> it.ask(Duration.ofMinutes(1), "POST", "/database", null));
        shell.runChecked("raft-config set shop.discount-percent 10 --for 1s --store " + others.getFirst().uri()).success();
        for (Replica replica : others) {
            soon().untilAsserted(() -> assertThat(replica.get("/changes").body())
                    .isEqualTo("orders.enabled ".repeat(4) + "shop.discount-percent shop.discount-percent"));
            assertThat(replica.get("/orders").body()).isEqualTo("no orders");
            assertThat(replica.get("/q/health").status()).isEqualTo(200);
        }
    }

    private void start(boolean hasBoundedQueue) throws IOException {
        for (Replica replica : cluster.replicas()) {
            replica.set("QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD", "of-admin");
            replica.set("quarkus.thread-pool.max-threads", String.valueOf(WORKERS));
            if (hasBoundedQueue) {
                replica.set("quarkus.thread-pool.queue-size", String.valueOf(QUEUE_SIZE));
            }
        }
        cluster.start();
        Files.createDirectories(DIRECTORY.resolve("home"));
        shell.set("RAFT_CONFIG_STORE",
                cluster.replicas().stream().map(it -> it.uri().toString()).collect(Collectors.joining(",")));
        shell.set("RAFT_CONFIG_USER", "admin");
        shell.set("RAFT_CONFIG_PASSWORD", "of-admin");
    }

    private void blockAllWorkers() {
        for (int i = 0; i < WORKERS + QUEUE_SIZE; i++) {
            requestOrders();
        }
        var _ = load.scheduleWithFixedDelay(this::requestOrders, 0, 500, TimeUnit.MILLISECONDS);
        soon().until(() -> cluster.replicas().stream().allMatch(it -> waitingQueries(it) == WORKERS));
    }

    private void blockReadsInTheFilter() {
        for (Replica replica : cluster.replicas()) {
            HttpRequest read = HttpRequest.newBuilder(replica.uri().resolve("/raft-config/v1/properties"))
                    .headers("Authorization", LOGIN, "Session", "of the operator").build();
            for (int i = 0; i < READS_IN_FILTER; i++) {
                var _ = customers.sendAsync(read, BodyHandlers.discarding());
            }
        }
        soon().until(() -> cluster.replicas().stream().allMatch(it -> waitingQueries(it) == WORKERS + READS_IN_FILTER));
    }

    private void requestOrders() {
        for (Replica replica : cluster.replicas()) {
            var _ = customers.sendAsync(HttpRequest.newBuilder(replica.uri().resolve("/orders")).build(),
                    BodyHandlers.discarding());
        }
    }

    private void assertOrdersEnabled(boolean isEnabled) {
        assertThat(cluster.replicas()).extracting(it -> it.get("/orders/enabled").body())
                .containsOnly(String.valueOf(isEnabled));
    }

    private static int waitingQueries(Replica replica) {
        return Integer.parseInt(replica.get("/database").body());
    }

    private static JsonNode status(Replica replica) {
        return get(replica, "/raft-config/v1/status").json();
    }

    private static Reply get(Replica replica, String path) {
        return replica.ask(Duration.ofMinutes(1), "GET", path, null, "Authorization", LOGIN);
    }
}
