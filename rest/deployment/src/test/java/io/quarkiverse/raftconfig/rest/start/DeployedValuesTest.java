package io.quarkiverse.raftconfig.rest.start;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import java.util.List;
import java.util.Map;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkus.test.QuarkusUnitTest;

/** A follower that has started without any member. */
@Tag("applications")
class DeployedValuesTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClass(Ports.class))
            .overrideConfigKey("greeting", "deployed")
            .overrideRuntimeConfigKey("quarkus.raft-config.node-id", "follower")
            .overrideRuntimeConfigKey("quarkus.raft-config.follow", "127.0.0.1:" + Ports.free())
            .overrideRuntimeConfigKey("quarkus.raft-config.startup.mode", "best-effort")
            .overrideRuntimeConfigKey("quarkus.raft-config.startup.timeout", "100ms");

    @ConfigProperty(name = "greeting")
    String greeting;

    @Test
    void isReadyWithTheDeployedValues() {
        assertThat(greeting).isEqualTo("deployed");
        when().get("/q/health/started").then().statusCode(200);
        await().atMost(ONE_MINUTE).until(() -> when().get("/q/health/ready").statusCode() == 200);
        when().get("/q/health/group/raft-config").then().statusCode(503)
                .body("checks[0].data.reason", containsString("waiting for the store"));
    }

    @Test
    void showsTheFieldsOfAMemberWithEmptyValues() {
        assertThat(when().get("/q/health/started").jsonPath().<String, Object> getMap("checks[0].data")).containsAllEntriesOf(
                Map.of("role", "OBSERVER", "leader", "", "term", 0, "commitIndex", 0, "lastApplied", 0, "revision", 0,
                        "voters", 0, "reachableVoters", 0));
        assertThat(when().get("/raft-config/v1/status").jsonPath().<String, Object> getMap(""))
                .containsAllEntriesOf(Map.of("term", 0, "snapshotIndex", 0, "featureLevel", 1, "place", "BLANK",
                        "changingMembership", false, "peers", List.of()))
                .containsEntry("leader", null).containsKeys("membership", "committedMembership", "ageMillis");
        when().get("/raft-config/v1/members").then().statusCode(200).header("ETag", "\"0\"").body(equalTo("""
                {"index":0,"joint":false,"members":[],"changing":false,"committed":{"index":0,"joint":false,"members":[]}}"""));
    }

    @Test
    void theHttpApiSaysThatThereIsNoCluster() {
        when().get("/raft-config/v1/status").then().statusCode(200).body("role", equalTo("OBSERVER"));
        when().get("/raft-config/v1/properties?timeout=100ms").then().statusCode(503);
        given().contentType("text/plain").body("hello").put("/raft-config/v1/properties/greeting?timeout=100ms").then()
                .statusCode(503);
    }
}
