package io.quarkiverse.raftconfig.it.secured;

import static io.quarkiverse.raftconfig.it.secured.SecuredApplication.API;
import static io.quarkiverse.raftconfig.it.secured.SecuredApplication.basic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import com.sun.net.httpserver.HttpServer;

import io.quarkiverse.raftconfig.it.http.Api;
import io.quarkiverse.raftconfig.it.http.Reply;
import io.quarkiverse.raftconfig.it.secured.ApprovedSecretTest.Guarded;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusIntegrationTest;
import io.quarkus.test.junit.TestProfile;

/** Logins, rights, approvals, metrics and traces in the native executable. Only {@code -Dnative} runs this. */
@QuarkusIntegrationTest
@TestProfile(Guarded.class)
@WithTestResource(PackagedIT.Collector.class)
@Tag("native")
class PackagedIT {
    private static final Api ROOT = API.below("");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    @SuppressWarnings("JUnitMethodInvoked")
    void aSecretReachesItsBeanAfterAnApproval() {
        new ApprovedSecretTest().theBeanGetsItWhenASecondPersonHasApprovedIt();
    }

    @Test
    void callersNeedALoginAndTheRightForAName() throws IOException {
        String token = SigningKey.token("pipeline", "raft-config-write", PATIENCE);
        String name = "shop." + UUID.randomUUID();

        assertThat(put("", name).status()).isEqualTo(401);
        assertThat(put(basic("seller"), name).status()).isEqualTo(403);
        assertThat(put(basic("seller"), "pricing.x").json().path("modifiedBy").asText()).isEqualTo("seller");
        assertThat(put(token, name).json().path("modifiedBy").asText()).isEqualTo("pipeline");
        assertThat(Files.readString(Path.of(Guarded.AUDIT_FILE))).contains("pipeline: put " + name);
    }

    @Test
    void theApplicationWritesInTheNameOfItsCaller() {
        assertThat(ROOT.as(basic("seller")).send("PUT /prices/cup", "5").body()).isEqualTo("seller");
        assertThat(ROOT.as(basic("seller")).send("PUT /prices/cup/reactive", "6").body()).isEqualTo("seller");
    }

    @ParameterizedTest
    @CsvSource({ "bank.retries, 10, 11, @Max",
            "bank.receiver, io.quarkiverse.raftconfig.it.secured.Payments, no.such.Type, class" })
    void valuesAreChecked(String name, String valid, String invalid, String reason) {
        Reply rejected = API.as(basic("alice")).send("PUT /properties/" + name, invalid, "Content-Type", "text/plain");

        assertThat(rejected.status()).isEqualTo(422);
        assertThat(rejected.body()).contains(reason);
        assertThat(API.as(basic("alice")).send("PUT /properties/" + name, valid, "Content-Type", "text/plain").status())
                .isEqualTo(201);
    }

    @Test
    void theConsoleNeedsALogin() {
        assertThat(ROOT.get("/raft-config/").status()).isEqualTo(401);
        assertThat(ROOT.as(basic("alice")).get("/raft-config/").header("Content-Type")).startsWith("text/html");
    }

    @Test
    void aWriteIsCountedAndTraced() {
        assertThat(put(basic("alice"), "shop.traced").status()).isEqualTo(201);

        assertThat(ROOT.get("/q/metrics").body()).containsPattern("raft_config_leading(\\{.*})? 1")
                .containsPattern("raft_config_writes.*count\\{.*} [1-9]");
        await().atMost(PATIENCE).until(() -> Collector.RECEIVED.stream().anyMatch(it -> it.contains("raft-config write")));
    }

    private static Reply put(String caller, String name) {
        return API.as(caller).send("PUT /properties/" + name, "1", "Content-Type", "text/plain");
    }

    /** Receives spans by OTLP. Their names are plain text in its messages. */
    public static final class Collector implements QuarkusTestResourceLifecycleManager {
        static final List<String> RECEIVED = new CopyOnWriteArrayList<>();

        private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

        public Collector() throws IOException {
        }

        @Override
        public Map<String, String> start() {
            server.createContext("/", exchange -> {
                RECEIVED.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1));
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            server.start();
            return Map.of("quarkus.otel.exporter.otlp.endpoint", "http://127.0.0.1:" + server.getAddress().getPort(),
                    "quarkus.otel.exporter.otlp.protocol", "http/protobuf", "quarkus.otel.bsp.schedule.delay", "100ms");
        }

        @Override
        public void stop() {
            server.stop(0);
        }
    }
}
