package io.quarkiverse.raftconfig.rest.monitoring;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.OtherExtensionsTest;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.restassured.specification.RequestSpecification;

/** An application with a registry has the metrics that {@code docs/reference/metrics.md} lists. */
@Tag("applications")
@Chapter(of = OtherExtensionsTest.class)
public class MetricsChapter {
    private static final Path PAGE = Path.of("../../docs/reference/metrics.md");
    private static final String PROPERTY = "/raft-config/v1/properties/size";
    private static final Pattern DOCUMENTED = Pattern.compile("`(raft\\.config\\.[a-z.]+)`(?=[^|]*\\| )");
    private static final Pattern SCRAPED = Pattern.compile(
            "^(raft_config_\\w+?)(_total|_bytes|_days|_seconds_(count|sum|max))?[{ ]",
            Pattern.MULTILINE);
    /** Those that a cluster of one without certificate files and webhooks does not have. */
    private static final Set<String> OF_OTHERS = Set.of("raft.config.peer.round.trip", "raft.config.peer.lag",
            "raft.config.certificate.remaining", "raft.config.webhook.failing");

    private static String scraped() {
        return given().get("/q/metrics").then().statusCode(200).extract().asString();
    }

    @Test
    void showsWhatTheDocsList() throws IOException {
        // given a node that has written, read and taken a snapshot
        given().contentType("text/plain").body("1").put("/raft-config/v1/properties/shop.a").then().statusCode(201);
        given().get("/raft-config/v1/properties/shop.a").then().statusCode(200);
        ofApplication("billing").contentType("text/plain").body("1").put(PROPERTY).then().statusCode(201);
        await().atMost(Duration.ofMinutes(1)).until(() -> scraped().contains("application=\"billing\""));
        String node = given().get("/raft-config/v1/status").header("Raft-Config-Node");
        given().contentType("application/json").body("{\"nodeId\": \"" + node + "\"}").post("/raft-config/v1/snapshots").then()
                .statusCode(200);

        // then it has each documented metric, and no other
        Set<String> documented = DOCUMENTED.matcher(Files.readString(PAGE)).results().map(it -> it.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> names = SCRAPED.matcher(scraped()).results().map(it -> it.group(1).replace('_', '.'))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(documented).containsAll(OF_OTHERS);
        documented.removeAll(OF_OTHERS);
        assertThat(names).isEqualTo(documented);
    }

    @Test
    void anApplicationHasASizeAsLongAsItHasProperties() {
        ofApplication("orders").contentType("text/plain").body("x".repeat(1_000)).put(PROPERTY).then().statusCode(201);
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(scraped())
                .containsPattern("raft_config_application_size_bytes\\{.*application=\"orders\".*} 1\\d{3}\\b"));

        ofApplication("orders").delete(PROPERTY).then().statusCode(200);
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(scraped()).doesNotContain("application=\"orders\""));
    }

    private static RequestSpecification ofApplication(String application) {
        return given().queryParam("application", application);
    }

    @Test
    void countsByOutcome() {
        // when one write is applied, and another is rejected
        given().contentType("text/plain").body("1").put("/raft-config/v1/properties/shop.b").then().statusCode(201);
        given().contentType("text/plain").header("If-Match", "\"1000\"").body("1").put("/raft-config/v1/properties/shop.b")
                .then().statusCode(412);

        // then both are counted, and no name or value is shown
        assertThat(scraped()).containsPattern("raft_config_writes_seconds_count\\{.*outcome=\"applied\".*} [1-9]")
                .containsPattern("raft_config_writes_seconds_count\\{.*outcome=\"rejected\".*} [1-9]")
                .containsPattern("raft_config_leading(\\{.*})? 1")
                .doesNotContain("shop.b");
    }
}
