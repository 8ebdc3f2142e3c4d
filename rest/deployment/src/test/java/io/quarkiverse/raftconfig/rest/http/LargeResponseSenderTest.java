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
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.response.Response;

/** Only a few large responses are sent at a time, because each of them needs memory until the client has read it. */
@Tag("applications")
class LargeResponseSenderTest {
    private static final String V1 = "/raft-config/v1";
    private static final String LIST = V1 + "/properties";
    private static final int CHANGES = 12;

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(LargeChange.class, SlowReader.class));

    /** More than the buffers of two connections. */
    @BeforeEach
    void fill() {
        for (int i = given().get(LIST).path("revision"); i < CHANGES; i++) {
            LargeChange.below("large." + (char) ('a' + i) + ".");
        }
    }

    @Test
    void onlyTwoLargeResponsesAreSentAtATime() throws IOException {
        // given two clients that do not read their responses
        try (SlowReader first = new SlowReader(); SlowReader second = new SlowReader()) {
            first.ask("backup");
            second.ask("export");

            // when others request a large response, then they get 429
            for (String path : List.of("/backup", "/export", "/diff?from=0")) {
                given().get(V1 + path).then().statusCode(429).contentType("application/problem+json")
                        .header("Retry-After", "1").body("type", equalTo("urn:raft-config:problem:too-many-requests"));
            }
            // and small responses still work
            given().queryParam("from", CHANGES - 1).get(V1 + "/diff").then().statusCode(200)
                    .body("changes", hasSize(LargeChange.PROPERTIES));
        }

        // when the two disconnect, then large responses work again
        for (int i = 0; i < 4; i++) {
            await().atMost(ONE_MINUTE).until(() -> given().head(V1 + "/backup").statusCode() == 200);
            Response backup = given().get(V1 + "/backup");
            backup.then().statusCode(200).header("ETag", "\"" + CHANGES + "\"");
            assertThat(Backup.read(backup.asByteArray()).state().properties()).hasSize(CHANGES * LargeChange.PROPERTIES);
        }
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
}
