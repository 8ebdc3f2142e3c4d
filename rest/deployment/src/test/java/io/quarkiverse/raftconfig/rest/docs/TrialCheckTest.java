package io.quarkiverse.raftconfig.rest.docs;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.sun.net.httpserver.HttpServer;

import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.response.ValidatableResponse;

/** The health check for trials in the page about trials, in an application without customers. */
@Tag("applications")
class TrialCheckTest {
    private static final Path PAGE = Path.of("../../docs/how-to/safe-changes.md");
    private static final Path CHECK = Path.of("src/test/java/io/quarkiverse/raftconfig/rest/docs/PaymentCheck.java");
    /** How long the payment service needs. */
    private static final int ANSWER_MILLIS = 300;

    private static final ScheduledExecutorService THREAD = Executors.newSingleThreadScheduledExecutor();
    private static final HttpServer PAYMENTS = payments();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(PaymentCheck.class, StoredState.class))
            .overrideConfigKey("payments.timeout", "60s")
            .overrideRuntimeConfigKey("payments.url", "http://127.0.0.1:" + PAYMENTS.getAddress().getPort())
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", StoredState.newDirectory().toString());

    private static HttpServer payments() {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                var _ = THREAD.schedule(() -> {
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                    return null;
                }, ANSWER_MILLIS, TimeUnit.MILLISECONDS);
            });
            server.start();
            return server;
        } catch (IOException e) {
            throw new AssertionError("the payment service can't start", e);
        }
    }

    @AfterAll
    static void close() {
        PAYMENTS.stop(0);
        THREAD.shutdownNow();
    }

    @Test
    void findsABadTimeoutWithoutAnyRequest() {
        // when a timeout is tried that is too short for the payment service, then the check objects
        tried("100ms").statusCode(422).body("detail", containsString("health check payments is DOWN"));
        given().get("/raft-config/v1/properties/payments.timeout").then().statusCode(404);

        // and a good one is written, because the check has judged it
        tried("50s").statusCode(201).body("trial.fine", equalTo(1))
                .body("trial.instances[0].text", containsString("0 HTTP requests"))
                .body("trial.instances[0].text", containsString("health check payments"));
    }

    private static ValidatableResponse tried(String timeout) {
        return given().contentType("text/plain").body(timeout).put("/raft-config/v1/properties/payments.timeout?trial=10s")
                .then();
    }

    @Test
    void isTheOneOnThePage() throws IOException {
        String source = Files.readString(CHECK);
        assertThat(Files.readString(PAGE)).contains("```java\n" + source.substring(source.indexOf("@HealthGroup(")) + "```");
    }
}
