package io.quarkiverse.raftconfig.rest.properties;

import static io.restassured.RestAssured.delete;
import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import java.time.Duration;
import java.util.List;

import org.jboss.logging.Logger;
import org.jboss.logging.Logger.Level;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.PlainApplicationTest;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.restassured.response.ValidatableResponse;

/** Log levels that change while the application runs. */
@Chapter(of = PlainApplicationTest.class)
public class LogLevelsApiChapter {
    private static final String PROPERTIES = "/raft-config/v1/properties/";
    private static final String ORDERS = "quarkus.log.category.\"com.acme.orders\".level";

    @AfterEach
    void deployedLevels() {
        for (String name : given().queryParam("prefix", "quarkus.").get("/raft-config/v1/properties").then().extract()
                .<List<String>> path("properties.name")) {
            delete(PROPERTIES + name).then().statusCode(200);
        }
        awaitLevel("com.acme.orders", Level.INFO);
    }

    @Test
    void aCategoryGetsItsLevelAtOnceAndTheDeployedOneComesBack() {
        awaitLevel("com.acme.orders", Level.INFO);

        put(ORDERS, "debug").statusCode(201).body("effect", equalTo("live")).body("shadowedBy", nullValue());
        awaitLevel("com.acme.orders.web", Level.DEBUG);
        awaitLevel("com.acme", Level.INFO);

        delete(PROPERTIES + ORDERS).then().statusCode(200);
        awaitLevel("com.acme.orders.web", Level.INFO);
    }

    @Test
    void theResponseNamesTheHandlerThatDropsTheLines() {
        put("quarkus.log.category.\"com.acme.console\".level", "TRACE").statusCode(201)
                .body("shadowedBy.name", equalTo("quarkus.log.console.level"));
        put("quarkus.log.category.\"com.acme.terse.web\".level", "DEBUG").statusCode(201)
                .body("shadowedBy.name", equalTo("quarkus.log.handler.console.terse.level"));
        get("/raft-config/v1/nodes/" + get("/raft-config/v1/status").path("nodeId")
                + "/effective?prefix=quarkus.log.category.").then().body("properties.effective", contains(false, false));

        // One handler that takes them is enough.
        put("quarkus.log.category.\"com.acme.traced\".level", "TRACE").statusCode(201).body("shadowedBy", nullValue());
        put("quarkus.log.category.\"com.acme.terse.web\".level", "INFO").statusCode(200).body("shadowedBy", nullValue());
    }

    @Test
    void aLevelEndsByItself() {
        put(ORDERS + "?until=1s", "DEBUG").statusCode(201);
        await().atMost(Duration.ofSeconds(60)).until(() -> get(PROPERTIES + ORDERS).statusCode() == 404);
        awaitLevel("com.acme.orders", Level.INFO);
    }

    @Test
    void aDeployedCategoryGoesBackToItsOwnLevel() {
        awaitLevel("com.acme.quiet", Level.ERROR);

        put("quarkus.log.category.\"com.acme.quiet\".level", "DEBUG").statusCode(201);
        awaitLevel("com.acme.quiet", Level.DEBUG);

        delete(PROPERTIES + "quarkus.log.category.\"com.acme.quiet\".level").then().statusCode(200);
        awaitLevel("com.acme.quiet", Level.ERROR);
    }

    @Test
    void theAuditLogCanNotBeSilenced() {
        // given that the category itself is protected
        put("quarkus.log.category.\"io.quarkiverse.raftconfig.audit\".level", "OFF").statusCode(422);

        // when all categories above it are turned off
        put("quarkus.log.level", "OFF").statusCode(201);
        for (String above : List.of("\"io.quarkiverse.raftconfig\"", "\"io.quarkiverse\"", "\"io\"", "io")) {
            put("quarkus.log.category." + above + ".level", "OFF").statusCode(201);
        }
        awaitLevel("com.acme", null);
        awaitLevel("io.quarkiverse.raftconfig", null);

        // then it goes on
        awaitLevel("io.quarkiverse.raftconfig.audit", Level.INFO);
    }

    @Test
    void theAnswerNamesWhatHidesTheLevel() {
        // given a level below the least one that the build permits
        put(ORDERS, "TRACE").statusCode(201).body("shadowedBy.name", equalTo("quarkus.log.min-level"));
        awaitLevel("com.acme.orders", Level.DEBUG);

        // then a category can permit more
        put("quarkus.log.category.\"com.acme.traced\".level", "TRACE").statusCode(201).body("shadowedBy", nullValue());
        awaitLevel("com.acme.traced", Level.TRACE);
    }

    @Test
    void theOperatorWins() {
        System.setProperty(ORDERS, "WARN");
        try {
            put(ORDERS, "DEBUG").statusCode(201).body("shadowedBy.ordinal", equalTo(400));
            awaitLevel("com.acme.orders", Level.WARN);
        } finally {
            System.clearProperty(ORDERS);
        }
    }

    @Test
    void otherValuesAndNamesAreRejected() {
        put(ORDERS, "LOUD").statusCode(422).body("violations[0].message",
                containsString("must be a log level: OFF, FATAL, ERROR, WARN, INFO, DEBUG, TRACE, ALL"));
        put("quarkus.log.category.com.acme.orders.level", "DEBUG").statusCode(422).body("violations[0].message",
                equalTo("needs quotes around the category: " + ORDERS));
        put("quarkus.log.console.enabled", "false").statusCode(422);
        put("quarkus.log.category.\"com.acme.orders\".use-parent-handlers", "false").statusCode(422);
    }

    private static ValidatableResponse put(String name, String value) {
        return given().contentType("text/plain").body(value).when().put(PROPERTIES + name).then();
    }

    /** @param least the lowest level that is logged; null if nothing is */
    private static void awaitLevel(String category, @Nullable Level least) {
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(least(category)).as(category).isEqualTo(least));
    }

    private static @Nullable Level least(String category) {
        Level least = null;
        for (Level level : Level.values()) {
            least = Logger.getLogger(category).isEnabled(level) ? level : least;
        }
        return least;
    }
}
