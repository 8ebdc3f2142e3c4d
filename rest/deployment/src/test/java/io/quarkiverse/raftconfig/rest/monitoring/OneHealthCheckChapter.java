package io.quarkiverse.raftconfig.rest.monitoring;

import static io.restassured.RestAssured.when;
import static org.hamcrest.Matchers.hasSize;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.OtherExtensionsTest;
import io.quarkiverse.raftconfig.testing.Chapter;

/** Applications turn off single health checks by the names of their classes. */
@Tag("applications")
@Chapter(of = OtherExtensionsTest.class)
public class OneHealthCheckChapter {
    @Test
    void canBeTurnedOff() {
        when().get("/q/health/ready").then().statusCode(200).body("checks", hasSize(0));
        when().get("/q/health/live").then().statusCode(200).body("checks", hasSize(1));
        when().get("/q/health/started").then().statusCode(200).body("checks", hasSize(1));
    }
}
