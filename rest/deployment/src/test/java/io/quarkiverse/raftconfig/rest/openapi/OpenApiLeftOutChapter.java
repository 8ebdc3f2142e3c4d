package io.quarkiverse.raftconfig.rest.openapi;

import static io.restassured.RestAssured.when;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.OtherExtensionsTest;
import io.quarkiverse.raftconfig.testing.Chapter;

/** By default, the OpenAPI document of an application leaves out the API that it serves. */
@Tag("applications")
@Chapter(of = OtherExtensionsTest.class)
public class OpenApiLeftOutChapter {
    @Test
    void hasOnlyTheOperationsOfTheApplication() {
        when().get("/raft-config/v1/status").then().statusCode(200);
        when().get("/q/openapi").then().statusCode(200).body(containsString("/greeting"))
                .body(not(containsString("/raft-config"))).body(not(containsString("RaftConfig")));
    }
}
