package io.quarkiverse.raftconfig.rest.http;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.nullValue;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import io.restassured.response.Response;

/** Large requests and responses share the memory of a node. A response keeps its part until the client has read it. */
@Tag("applications")
class LargeResponseSenderTest {
    private static final String V1 = "/raft-config/v1";
    private static final String LIST = V1 + "/properties";
    private static final int CHANGES = 12;

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(LargeChange.class, SlowReader.class, TinyHeap.class));

    /** More than the buffers of two connections. */
    @BeforeEach
    void fill() {
        for (int i = given().get(LIST).path("revision"); i < CHANGES; i++) {
            LargeChange.below("large." + (char) ('a' + i) + ".");
        }
    }

    @Test
    void largeRequestsGet429WhileOthersUseTheMemory() throws IOException {
        // given two clients that do not read their responses
        try (SlowReader first = new SlowReader(); SlowReader second = new SlowReader()) {
            first.ask("export");
            second.ask("backup");

            // when others request a large response, then they get 429
            for (String path : List.of("/backup", "/export", "/diff?from=0")) {
                given().get(V1 + path).then().statusCode(429).contentType("application/problem+json")
                        .header("Retry-After", "1").body("type", equalTo("urn:raft-config:problem:too-many-requests"));
            }
            // and so does a large import, before its body is read
            try (Socket socket = new Socket("localhost", RestAssured.port)) {
                socket.getOutputStream()
                        .write(("POST " + V1 + "/import HTTP/1.1\r\nHost: localhost\r\nContent-Length: 8000000\r\n\r\na=")
                                .getBytes(StandardCharsets.US_ASCII));
                assertThat(socket.getInputStream().readAllBytes()).asString(StandardCharsets.UTF_8).startsWith("HTTP/1.1 429 ")
                        .contains("Retry-After: 1");
            }

            // and so does a small import that would list many old values
            given().contentType("text/plain").header("If-Match", "*").body("a=1").post(V1 + "/import?mode=replace&dryRun=true")
                    .then()
                    .statusCode(429);

            // and small responses still work
            given().get(LIST + "/large.a.0").then().statusCode(200);
        }

        // when the two disconnect, then large responses work again
        await().atMost(ONE_MINUTE).until(() -> given().head(V1 + "/export").statusCode() == 200);
        for (int i = 0; i < 4; i++) {
            await().atMost(ONE_MINUTE).until(() -> given().head(V1 + "/backup").statusCode() == 200);
            Response backup = given().get(V1 + "/backup");
            backup.then().statusCode(200).header("ETag", "\"" + CHANGES + "\"");
            assertThat(Backup.read(backup.asByteArray()).state().properties()).hasSize(CHANGES * LargeChange.PROPERTIES);
        }
        await().atMost(ONE_MINUTE).until(() -> given().head(V1 + "/diff?from=0").statusCode() == 200);
        given().queryParam("from", 0).get(V1 + "/diff").then().statusCode(200)
                .body("changes", hasSize(CHANGES * LargeChange.PROPERTIES));
    }

    @Test
    void aPageOfLargeValuesEndsEarly() {
        List<String> names = new ArrayList<>();
        Response page = given().queryParam("limit", 1000).get(LIST);
        page.then().statusCode(200).body("properties.size()", lessThan(CHANGES * LargeChange.PROPERTIES / 2));
        while (page.path("next") != null) {
            names.addAll(page.path("properties.name"));
            page = given().queryParam("limit", 1000).queryParam("after", page.<String> path("next")).get(LIST);
        }
        page.then().statusCode(200).header("Link", nullValue());
        names.addAll(page.path("properties.name"));
        assertThat(names).hasSize(CHANGES * LargeChange.PROPERTIES).doesNotHaveDuplicates().isSorted();
    }

    /** An export of the store needs more than half of its budget. */
    static class TinyHeap {
        @Produces
        @Singleton
        MemoryBudget budget(Node node) {
            return new MemoryBudget(160 << 20, node.workers());
        }
    }
}
