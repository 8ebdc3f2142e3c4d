package io.quarkiverse.raftconfig.rest.properties;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.notNullValue;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.PlainApplicationTest;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.restassured.http.ContentType;

/** Revisions with thousands of changes. */
@Tag("applications")
@Chapter(of = PlainApplicationTest.class)
public class LargeHistoryChapter {
    private static final String V1 = "/raft-config/v1";
    private static final String LIST = V1 + "/properties";
    private static final String REVISIONS = V1 + "/revisions";

    @Test
    void aPageOfManySmallChangesEndsEarly() {
        // given revisions of thousands of changes, each to a value of one letter
        String prefix = "many." + "x".repeat(200) + ".";
        for (int i = 0; i < 4; i++) {
            String value = String.valueOf(i);
            String file = IntStream.range(0, 5_000).mapToObj(it -> prefix + it + "=" + value).collect(Collectors.joining("\n"));
            given().contentType(ContentType.TEXT).header("If-Match", given().get(LIST).header("ETag")).body(file)
                    .queryParam("timeout", "60s").post(V1 + "/import").then().statusCode(200);
        }

        // when all are requested at once, then they come in several pages
        given().queryParam("limit", 1000).queryParam("prefix", prefix).get(REVISIONS).then().statusCode(200)
                .body("revisions", hasSize(lessThan(4))).body("next", notNullValue());
    }
}
