package io.quarkiverse.raftconfig.rest.monitoring;

import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import jakarta.inject.Inject;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.rest.PlainApplicationTest;
import io.quarkiverse.raftconfig.testing.Chapter;

/** The health checks. */
@Chapter(of = PlainApplicationTest.class)
public class HealthChapter {
    @Inject
    ConfigStore store;

    @Test
    void theGroupIsNotAmongAllChecks() {
        assertThat(when().get("/q/health").jsonPath().getList("checks")).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({ "started, this node has its first values", "ready, this node has caught up since its start",
            "live, this node responds", "group/raft-config, this node has the current values" })
    void showsWhatItChecksNumbersAndNamesOfNodesAndNothingElse(String check, String checks) {
        store.put("secret.of-the-shop", "hunter2");
        await().atMost(ONE_MINUTE).until(() -> when().get("/q/health/ready").statusCode() == 200);

        String json = when().get("/q/health/" + check).then().statusCode(200).extract().asString();

        assertThat(json.replaceAll("\"(term|commitIndex|lastApplied|revision)\": \\d+", "\"$1\": 0").strip()).isEqualTo("""
                {
                    "status": "UP",
                    "checks": [
                        {
                            "name": "raft-config",
                            "status": "UP",
                            "data": {
                                "checks": "%s",
                                "nodeId": "a",
                                "role": "LEADER",
                                "leader": "a",
                                "term": 0,
                                "commitIndex": 0,
                                "lastApplied": 0,
                                "revision": 0,
                                "voters": 1,
                                "reachableVoters": 1
                            }
                        }
                    ]
                }""".formatted(checks));
    }
}
