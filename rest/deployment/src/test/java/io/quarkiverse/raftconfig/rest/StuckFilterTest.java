package io.quarkiverse.raftconfig.rest;

import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.lessThan;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Semaphore;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.container.ContainerRequestContext;

import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;

/** Requests whose clients have left wait in a filter of the application. All requests have the same login. */
class StuckFilterTest {
    private static final String API = "/raft-config/v1/";
    /** What one login gets of the threads for reads. */
    private static final int THREADS = 200;

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Lookup.class, BlockingFilterTest.Greeting.class));

    @Inject
    Lookup lookup;

    @Singleton
    public static class Lookup {
        final Semaphore answers = new Semaphore(0);

        @ServerRequestFilter
        void lookUp(ContainerRequestContext request) {
            if (request.getHeaderString("Stuck") != null) {
                answers.acquireUninterruptibly();
            }
        }
    }

    @AfterEach
    void answer() {
        lookup.answers.release(lookup.answers.getQueueLength());
        await().atMost(ONE_MINUTE).until(() -> !lookup.answers.hasQueuedThreads());
    }

    @Test
    void otherRequestsDoNotWaitForThem() throws IOException {
        abandon("GET", 2);
        abandon("DELETE", 2);

        given().contentType("text/plain").body("off").put(API + "properties/switch").then().statusCode(lessThan(300));
        given().get(API + "properties/switch").then().statusCode(200);
    }

    @Test
    void ifReadsHaveUsedUpTheirThreadsFurtherReadsAreRejectedAndEverythingElseWorks() throws IOException {
        abandon("GET", THREADS);

        given().get(API + "status").then().statusCode(429).body("type", endsWith("too-many-requests"));
        given().contentType("text/plain").body("x".repeat(60_000)).put(API + "properties/large").then().statusCode(201);
        given().get("/raft-config/").then().statusCode(200);
        given().get("/greeting").then().statusCode(200);

        // and reads work again once the filter does
        answer();
        await().atMost(ONE_MINUTE).untilAsserted(() -> given().get(API + "status").then().statusCode(200));
    }

    private void abandon(String method, int requests) throws IOException {
        for (int i = 0; i < requests; i++) {
            int waiting = lookup.answers.getQueueLength();
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), RestAssured.port)) {
                socket.getOutputStream().write(
                        (method + " " + API + "properties/a HTTP/1.1\r\nHost: localhost\r\nStuck: yes\r\n\r\n")
                                .getBytes(US_ASCII));
                await().atMost(ONE_MINUTE).pollInterval(Duration.ofMillis(1))
                        .until(() -> lookup.answers.getQueueLength() > waiting);
            }
        }
    }
}
