package io.quarkiverse.raftconfig.it.cluster.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Orphans;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Fleet;
import io.quarkiverse.raftconfig.it.cluster.fixtures.FleetOfTest;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.restassured.http.ContentType;
import io.restassured.response.Response;

/** The alerts and the dashboard of {@code k8s/monitoring}, in a Prometheus that scrapes three nodes. */
@ExtendWith(FleetOfTest.class)
@Tag("monitoring")
class MonitoringIT {
    private static final Path FILES = Path.of("../../../k8s/monitoring").toAbsolutePath().normalize();
    private static final Path DIRECTORY = ThreeReplicas.directory(MonitoringIT.class).toAbsolutePath().resolve("prometheus");

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String UNREACHABLE = "RaftConfigMemberUnreachable";
    private static final String HEALTH_OF_ALERTS = "data.groups.rules.flatten().health";

    @BeforeAll
    static void requirePrometheus() {
        assertThat(List.of("prometheus", "promtool")).as("Install Prometheus (Debian: apt install prometheus), with promtool")
                .allMatch(tool -> Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(it -> Files.isExecutable(Path.of(it, tool))));
    }

    @Test
    void theTestsOfTheAlertsPass() throws Exception {
        Process tests = new ProcessBuilder("promtool", "test", "rules", FILES.resolve("alerts-test.yaml").toString())
                .redirectErrorStream(true).start();
        String output = new String(tests.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(tests.waitFor()).as(output).isZero();
    }

    @Test
    void everyQueryOfTheDashboardHasAResultAndTheRightAlertsFire(Fleet fleet) throws Exception {
        // given three nodes, and a Prometheus that scrapes them
        List<Replica> replicas = fleet.found("a", "b", "c");
        int port = Ports.free();
        Process prometheus = prometheus(port, replicas);
        try {
            // when they write, read and take snapshots, then each query has a result, and no alert fires
            try (SteadyWrites writes = SteadyWrites.through(replicas)) {
                writes.awaitMore(100);
                replicas.forEach(MonitoringIT::takeSnapshot);
                replicas.get(0).api().write("shop.read", "1");
                for (String query : queries()) {
                    await().atMost(PATIENCE).until(() -> {
                        replicas.forEach(it -> it.api().readLinearizable("shop.read"));
                        return !results(port, "query", Map.of("query", query), "data.result").isEmpty();
                    });
                }
                int alerts = (int) Files.readAllLines(FILES.resolve("alerts.yaml")).stream()
                        .filter(it -> it.contains("- alert: ")).count();
                await().atMost(PATIENCE).untilAsserted(() -> assertThat(results(port, "rules", Map.of(), HEALTH_OF_ALERTS))
                        .hasSize(alerts).containsOnly("ok"));
                assertThat(firing(port)).isEmpty();
            }

            // when a value needs a restart, then an alert fires for each node, until the value is removed again
            replicas.get(0).api().write("seller.name", "Mugs");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(firing(port)).hasSize(3).containsOnly("RaftConfigRestartPending"));
            Requests.at(replicas.get(0)).delete(Requests.property("seller.name")).then().statusCode(200);
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(firing(port)).isEmpty());

            // when one node fails, and then another
            replicas.get(2).kill();
            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(firing(port)).containsExactlyInAnyOrder("RaftConfigOneFailureFromNoMajority",
                                    UNREACHABLE));
            replicas.get(1).kill();
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(firing(port))
                    .containsExactlyInAnyOrder("RaftConfigNoLeader", UNREACHABLE, UNREACHABLE));

            // when no node is left that could report a problem
            replicas.get(0).kill();
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(firing(port)).hasSize(3).containsOnly(UNREACHABLE));
        } finally {
            prometheus.destroy();
            prometheus.waitFor(20, TimeUnit.SECONDS);
        }
    }

    private static void takeSnapshot(Replica replica) {
        Requests.at(replica).contentType(ContentType.JSON).body("{\"nodeId\": \"" + replica + "\"}")
                .post("/raft-config/v1/snapshots").then().statusCode(200);
    }

    private static List<Object> firing(int port) {
        return results(port, "alerts", Map.of(), "data.alerts.findAll { it.state == 'firing' }.labels.alertname");
    }

    /** With alerts that fire at once. */
    private static Process prometheus(int port, List<Replica> replicas) throws IOException {
        Cluster.delete(DIRECTORY);
        Files.createDirectories(DIRECTORY);
        Path alerts = DIRECTORY.resolve("alerts.yaml");
        Files.writeString(alerts, Files.readString(FILES.resolve("alerts.yaml")).replaceAll("for: \\w+", "for: 0s"));
        Path config = DIRECTORY.resolve("prometheus.yaml");
        Files.writeString(config, """
                global: {scrape_interval: 1s, evaluation_interval: 1s}
                rule_files: [%s]
                scrape_configs:
                  - job_name: shop
                    metrics_path: /q/metrics
                    static_configs: [{targets: [%s], labels: {namespace: test}}]
                """.formatted(alerts,
                replicas.stream().map(it -> "'127.0.0.1:" + it.httpPort() + "'").collect(Collectors.joining(", "))));
        return Orphans.watch(
                new ProcessBuilder("prometheus", "--config.file=" + config, "--storage.tsdb.path=" + DIRECTORY.resolve("data"),
                        "--web.listen-address=127.0.0.1:" + port).redirectErrorStream(true)
                        .redirectOutput(DIRECTORY.resolve("prometheus.log").toFile()).start());
    }

    /** With values for the variables of the dashboard. */
    private static List<String> queries() throws IOException {
        List<String> queries = new ArrayList<>();
        for (JsonNode panel : new ObjectMapper().readTree(FILES.resolve("dashboard.json").toFile()).get("panels")) {
            panel.get("targets").forEach(target -> queries.add(target.get("expr").asText()
                    .replace("$__rate_interval", "10s").replace("$namespace", ".*").replace("$job", ".*")));
        }
        assertThat(queries).hasSizeGreaterThan(20);
        return queries;
    }

    /** Empty until Prometheus answers. */
    private static List<Object> results(int port, String path, Map<String, String> parameters, String list) {
        try {
            Response response = given().queryParams(parameters).get("http://127.0.0.1:" + port + "/api/v1/" + path);
            return response.statusCode() == 200 ? response.jsonPath().getList(list) : List.of();
        } catch (Exception e) {
            // RestAssured throws it undeclared.
            if (e instanceof ConnectException) {
                return List.of();
            }
            throw e;
        }
    }
}
