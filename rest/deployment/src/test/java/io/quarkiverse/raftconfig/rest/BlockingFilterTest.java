package io.quarkiverse.raftconfig.rest;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.lessThan;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import io.restassured.specification.RequestSpecification;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpServerResponse;

/** The application guards all routes with a filter that blocks. */
class BlockingFilterTest {
    private static final String API = "/raft-config/v1/";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Guard.class, BodyGuard.class, Stopwatch.class, Greeting.class));

    @Inject
    Node node;

    @Provider
    public static class Guard implements ContainerRequestFilter, ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            if (!lookUpKey().equals(request.getHeaderString("Key"))) {
                request.abortWith(Response.status(401).build());
            }
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Guarded", lookUpKey().length());
        }

        /** Mutiny throws if this runs on an event loop. */
        private static String lookUpKey() {
            return Uni.createFrom().completionStage(CompletableFuture.completedFuture("sesame")).await().indefinitely();
        }
    }

    @Provider
    public static class BodyGuard implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) throws IOException {
            byte[] body = request.getEntityStream().readAllBytes();
            request.setEntityStream(new ByteArrayInputStream(body));
            if (new String(body, StandardCharsets.UTF_8).endsWith("forbidden")) {
                request.abortWith(Response.status(403).build());
            }
        }
    }

    /** A response has only one handler for its end, so this replaces any other. */
    public static class Stopwatch {
        @ServerRequestFilter
        public void start(HttpServerResponse response) {
            response.endHandler(ended -> {
            });
        }
    }

    @Path("/greeting")
    public static class Greeting {
        @GET
        public String greet() {
            return "Hello";
        }
    }

    @Test
    void theFilterStillGuardsTheApi() {
        given().get(API + "status").then().statusCode(401);
    }

    @Test
    void writesReadsAndLargeResponsesWork() {
        withKey().contentType("text/plain").body("1").put(API + "properties/a").then().statusCode(201).header("Guarded", "6");
        withKey().contentType("text/plain").body(new ByteArrayInputStream(new byte[] { '2' })).put(API + "properties/a").then()
                .statusCode(200);

        withKey().get(API + "properties/a").then().statusCode(200).body("value", equalTo("2"));
        withKey().get(API + "properties/b").then().statusCode(404).header("Guarded", "6");
        withKey().get(API + "backup").then().statusCode(200);
    }

    @ParameterizedTest
    @ValueSource(ints = { 0, 20_000, 60_000 })
    void aFilterSeesTheWholeBody(int padding) {
        String path = API + "properties/guarded";
        byte[] forbidden = ("x".repeat(padding) + "forbidden").getBytes(StandardCharsets.UTF_8);

        withKey().contentType("text/plain").body(forbidden).put(path).then().statusCode(403);
        withKey().contentType("text/plain").body(new ByteArrayInputStream(forbidden)).put(path).then().statusCode(403);
        withKey().get(path).then().statusCode(404);

        String allowed = "x".repeat(padding) + "allowed";
        withKey().contentType("text/plain").body(allowed).put(path).then().statusCode(201).body("value", equalTo(allowed));
        withKey().delete(path);
    }

    @Test
    void aWriteFreesItsPlaceAlthoughAFilterHasReplacedTheEndHandler() {
        for (int i = 0; i <= WriteBacklog.LATE_WRITES_MAX; i++) {
            withKey().contentType("text/plain").body("" + i).put(API + "properties/ended").then().statusCode(lessThan(300));
        }
        long lateAtMillis = node.clock().nowMillis() + node.limits().lateWriteMillis();
        await().atMost(ONE_MINUTE).until(() -> node.clock().nowMillis() > lateAtMillis);

        withKey().contentType("text/plain").body("last").put(API + "properties/ended").then().statusCode(200);
    }

    @Test
    void aWatchDeliversChanges() throws IOException {
        URLConnection watch = URI.create("http://localhost:" + RestAssured.port + API + "watch").toURL().openConnection();
        watch.setRequestProperty("Key", "sesame");
        watch.setRequestProperty("Accept", "text/event-stream");
        watch.setReadTimeout(60_000);
        try (var events = new BufferedReader(new InputStreamReader(watch.getInputStream(), StandardCharsets.UTF_8))) {
            withKey().contentType("text/plain").body("1").put(API + "properties/watched").then().statusCode(201);

            assertThat(events.lines().filter(line -> line.contains("watched")).findFirst()).isPresent();
        }
    }

    private static RequestSpecification withKey() {
        return given().header("Key", "sesame");
    }
}
