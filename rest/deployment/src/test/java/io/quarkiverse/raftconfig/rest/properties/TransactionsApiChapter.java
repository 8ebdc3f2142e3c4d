package io.quarkiverse.raftconfig.rest.properties;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.oneOf;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.PlainApplicationTest;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;

/** Transactions with conditions. */
@Chapter(of = PlainApplicationTest.class)
public class TransactionsApiChapter {
    private static final String V1 = "/raft-config/v1";
    private static final String ONE = V1 + "/properties/{name}";

    @Test
    void theConditionsDecideWhichChangesAreMade() {
        put("tx.old", "1");
        // when all conditions hold, then the changes in success are made as one revision
        int revision = transact("""
                {"compare": [{"name": "tx.old", "value": "1"}, {"name": "tx.none", "absent": true}],
                 "success": [{"name": "tx.old", "value": null}, {"name": "tx.new", "value": "2"}],
                 "failure": [{"name": "tx.failed", "value": "x"}], "comment": "moved"}""")
                .statusCode(200).body("succeeded", equalTo(true))
                .body("changes.name", contains("tx.old", "tx.new")).body("changes.value", contains(null, "2"))
                .extract().path("revision");
        given().get(V1 + "/revisions/{n}", revision).then().statusCode(200).body("comment", equalTo("moved"))
                .body("changes.name", contains("tx.old", "tx.new"));

        // when one does not hold, then the changes in failure are made, and the response is 200
        transact("""
                {"compare": [{"name": "tx.old", "absent": false}], "success": [{"name": "tx.new", "value": "3"}],
                 "failure": [{"name": "tx.failed", "value": "x"}]}""")
                .statusCode(200).body("succeeded", equalTo(false)).body("changes.name", contains("tx.failed"));
        given().get(ONE, "tx.new").then().body("value", equalTo("2"));
    }

    @Test
    void revisionsAndVersionsCanBeCompared() {
        put("cmp.a", "1");
        int revision = put("cmp.a", "2");
        for (String holds : List.of("\"revision\": " + revision, "\"version\": 2", "\"absent\": false", "\"value\": \"2\"")) {
            transact("{\"compare\": [{\"name\": \"cmp.a\", " + holds + "}]}").statusCode(200)
                    .body("succeeded", equalTo(true)).body("changes", empty()).body("revision", equalTo(revision));
        }
        for (String not : List.of("\"revision\": 1", "\"version\": 1", "\"absent\": true", "\"value\": \"1\"")) {
            transact("{\"compare\": [{\"name\": \"cmp.a\", " + not + "}]}").statusCode(200)
                    .body("succeeded", equalTo(false));
        }
    }

    @Test
    void aRepetitionGetsTheFirstOutcome() {
        String body = """
                {"compare": [{"name": "once.a", "absent": true}], "success": [{"name": "once.a", "value": "1"}],
                 "failure": [{"name": "once.b", "value": "1"}]}""";
        String first = json(body).header("Idempotency-Key", "tx-once").post(V1 + "/transactions").then().statusCode(200)
                .body("succeeded", equalTo(true)).extract().asString();
        json(body).header("Idempotency-Key", "tx-once").post(V1 + "/transactions").then().statusCode(200)
                .body(equalTo(first));
        problem(given().get(ONE, "once.b"), 404, "not-found");
    }

    @Test
    void ifMatchNamesTheRevisionOfTheStore() {
        int revision = put("whole.a", "1");
        String body = "{\"success\": [{\"name\": \"whole.a\", \"value\": \"2\"}]}";
        problem(json(body).header("If-Match", "\"" + (revision + 1000) + "\"").post(V1 + "/transactions"), 412,
                "revision-mismatch");
        json(body).header("If-Match", given().get(V1 + "/properties").header("ETag")).post(V1 + "/transactions").then()
                .statusCode(200);
    }

    @Test
    void aDryRunChangesNothing() {
        json("{\"success\": [{\"name\": \"dry.a\", \"value\": \"2\"}]}").queryParam("dryRun", true)
                .post(V1 + "/transactions").then().statusCode(200).body("dryRun", equalTo(true))
                .body("changes.name", contains("dry.a"));
        problem(given().get(ONE, "dry.a"), 404, "not-found");
    }

    @Test
    void theValueOfASecretCanNotBeComparedAndOverwritingItNeedsACondition() {
        int revision = put("tx.password", "canary-1");
        problem(transact("{\"compare\": [{\"name\": \"tx.password\", \"value\": \"canary-1\"}]}"), 422, "refused")
                .body(not(containsString("canary")));
        String change = "\"success\": [{\"name\": \"tx.password\", \"value\": \"canary-2\"}]}";
        problem(transact("{" + change), 428, "precondition-required").body(not(containsString("canary")));
        transact("{\"compare\": [{\"name\": \"tx.password\", \"revision\": " + revision + "}], " + change).statusCode(200)
                .body("succeeded", equalTo(true)).body("changes.masked", contains(true)).body(not(containsString("canary")));
    }

    /** The number of reported violations is limited. Otherwise a response could be much larger than the request. */
    @Test
    void onlyTheFirstViolationsAreReported() {
        String zeros = "[0" + ",0".repeat(50) + "]";
        problem(transact("{\"success\": " + zeros + "}"), 400, "invalid-request").body("violations", hasSize(20));
        problem(given().contentType("application/merge-patch+json").body("{\"a\": " + zeros + IntStream.range(0, 50)
                .mapToObj(i -> ", \"b" + i + "\": 0").collect(Collectors.joining()) + "}").patch(V1 + "/properties"), 400,
                "invalid-request").body("violations", hasSize(20));
    }

    @Test
    void eachViolationHasItsPath() {
        wrong("{}", "success");
        wrong("{\"success\": {}}", "success");
        wrong("{\"success\": [{\"name\": \"a\"}]}", "success[0]");
        wrong("{\"success\": [{\"value\": \"a\"}]}", "success[0]");
        wrong("{\"success\": [{\"name\": \"a\", \"value\": 1}]}", "success[0]");
        wrong("{\"success\": [{\"name\": \"no*name\", \"value\": \"1\"}]}", "success[0].name");
        wrong("{\"success\": [{\"name\": \"a\", \"value\": \"1\"}, {\"name\": \"a\", \"value\": \"2\"}]}", "success");
        wrong("{\"compare\": [{\"name\": \"a\"}]}", "compare[0]");
        wrong("{\"compare\": [{\"name\": \"a\", \"value\": \"1\", \"version\": 1}]}", "compare[0]");
        wrong("{\"compare\": [{\"name\": \"a\", \"revision\": 0}]}", "compare[0]");
        wrong("{\"compare\": [{\"name\": \"a\", \"revision\": 1.5}]}", "compare[0]");
        wrong("{\"succes\": []}", "succes");
        problem(transact("{\"success\": [{\"name\": \"quarkus.http.port\", \"value\": \"1\"}]}"), 422, "refused");
        problem(transact("{\"failure\": [{\"name\": \"a\", \"value\": \"${b}\"}]}"), 422, "refused");
        problem(given().contentType(ContentType.TEXT).body("x").post(V1 + "/transactions"), 415, "unsupported-media-type");
        problem(given().get(V1 + "/transactions"), 405, "method-not-allowed").header("Allow", "POST");
    }

    private static void wrong(String body, String field) {
        problem(json(body).post(V1 + "/transactions"), 400, "invalid-request").body("violations.field", hasItem(field));
    }

    private static io.restassured.specification.RequestSpecification json(String body) {
        return given().contentType(ContentType.JSON).body(body);
    }

    private static ValidatableResponse transact(String body) {
        return json(body).post(V1 + "/transactions").then();
    }

    private static int put(String name, String value) {
        Response response = given().contentType(ContentType.TEXT).body(value).put(ONE, name);
        response.then().statusCode(oneOf(200, 201));
        return response.jsonPath().getInt("revision");
    }

    private static ValidatableResponse problem(Response response, int status, String type) {
        return problem(response.then(), status, type);
    }

    private static ValidatableResponse problem(ValidatableResponse response, int status, String type) {
        return response.statusCode(status).contentType("application/problem+json")
                .body("type", equalTo("urn:raft-config:problem:" + type));
    }
}
