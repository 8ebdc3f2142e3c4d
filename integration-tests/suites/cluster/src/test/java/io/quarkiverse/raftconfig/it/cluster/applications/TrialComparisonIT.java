package io.quarkiverse.raftconfig.it.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * A service with 20 requests a second, of which one is a payment, notices what its operator would notice.
 * {@code TrafficSimulationTest} shows how reliably.
 */
@Tag("processes")
class TrialComparisonIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicLong requests = new AtomicLong();
    @AutoClose("shutdownNow")
    private final ScheduledExecutorService customers = Executors.newSingleThreadScheduledExecutor();
    @AutoClose
    private final Cluster cluster = Cluster.of(Path.of(ThreeReplicas.required("cluster.live")),
            ThreeReplicas.directory(TrialComparisonIT.class), LongLimits.JVM, 1);
    private final Replica service = cluster.replicas().getFirst();

    @Test
    void refusalsDelaysARareRouteAndAJobFailTheirTrials() {
        // given
        service.set("tolls.billed-every", "1s");
        service.set("quarkus.raft-config.names.trial", "tolls.divisor");
        service.set("quarkus.raft-config.trials.min-duration", "20s");
        cluster.start();
        // The first requests of a process are slow, and would be what is usual.
        Awaitility.await().atMost(PATIENCE).until(() -> service.get("/tolls/roads/first").isSuccess()
                && service.ask(PATIENCE, "POST", "/tolls/pay", null).isSuccess());
        assertThat(tryOut("divisor?dryRun=true", "3").status()).isEqualTo(200);
        var _ = customers.scheduleAtFixedRate(this::request, 0, 50, TimeUnit.MILLISECONDS);

        // then each objection has its numbers, but neither a path nor the message of an error
        assertThat(objection("rate-limit?trial=14s", "0")).contains("\"objections\":\"refusals\"")
                .containsPattern(
                        "(GET /tolls/roads/\\{road}|all routes): \\d+ of \\d+ requests are refused; before, 0 of \\d+");
        assertThat(objection("delay-millis?trial=20s", "1500"))
                .containsPattern("(GET /tolls/roads/\\{road}|all routes): \\d+ of \\d+ requests (take m|hang)");
        assertThat(objection("divisor?trial=10s", "0")).contains("must take at least 20 seconds");
        assertThat(objection("divisor?trial=20s", "0"))
                .containsPattern("POST /tolls/pay: (\\d+) of \\1 requests fail; before, 0 of \\d+");
        assertThat(objection("batch-size?trial=20s", "0"))
                .containsPattern("logger io.quarkus.scheduler.\\S+: \\d+ errors in \\d+ s; before, 0 in \\d+ s");

        // when the refusals are intended, then the value is written, and the response says what was seen
        Reply accepted = tryOut("rate-limit?trial=10s&refusals=accept", "0");
        System.out.println(accepted.body());
        assertThat(accepted.status()).as(accepted.body()).isEqualTo(201);
        JsonNode trial = accepted.json().path("trial");
        assertThat(trial.at("/instances/0/text").asText()).contains(" HTTP requests on 2 routes", "Accepted: ", "are refused");
        assertThat(trial.at("/comparison/during/refused").asLong()).isGreaterThan(50);
        assertThat(trial.at("/comparison/tooFewRequests").asBoolean(true)).isFalse();
    }

    private void request() {
        long number = requests.incrementAndGet();
        HttpRequest request = number % 20 == 0
                ? HttpRequest.newBuilder(service.uri().resolve("/tolls/pay")).POST(BodyPublishers.noBody()).build()
                : HttpRequest.newBuilder(service.uri().resolve("/tolls/roads/canary-" + number)).build();
        var _ = http.sendAsync(request, BodyHandlers.discarding());
    }

    private String objection(String nameAndQuery, String value) {
        Reply reply = tryOut(nameAndQuery, value);
        System.out.println(reply.body());
        assertThat(reply.status()).as(reply.body()).isEqualTo(422);
        assertThat(reply.body()).doesNotContain("canary", "by zero");
        return reply.body();
    }

    private Reply tryOut(String nameAndQuery, String value) {
        return service.ask(PATIENCE, "PUT", "/raft-config/v1/properties/tolls." + nameAndQuery, value);
    }
}
