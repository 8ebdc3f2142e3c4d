package io.quarkiverse.raftconfig.rest.properties;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;

import java.time.OffsetDateTime;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.ShortHistoryTest;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;

/** The history of properties, reads of older revisions, and differences between revisions. */
@Chapter(of = ShortHistoryTest.class)
public class HistoryApiChapter {
    private static final String V1 = "/raft-config/v1";
    private static final String LIST = V1 + "/properties";
    private static final String ONE = LIST + "/{name}";
    private static final String HISTORY = ONE + "/history";
    private static final String REVISIONS = V1 + "/revisions";
    private static final String DIFF = V1 + "/diff";

    @Test
    void showsTheHistoryOfAProperty() {
        // given a property that was created, replaced and removed
        long created = put("told.a", "1", "first");
        long replaced = put("told.a", "2", "second");
        long removed = given().delete(ONE, "told.a").then().statusCode(200).extract().jsonPath().getLong("revision");

        // then its history has these changes, the newest first
        given().get(HISTORY, "told.a").then().statusCode(200).contentType("application/json")
                .body("name", equalTo("told.a")).body("revision", equalTo((int) removed))
                .body("oldestRevision", greaterThan(0)).body("next", nullValue())
                .body("revisions.revision", contains((int) removed, (int) replaced, (int) created))
                .body("revisions.type", contains("REMOVE", "UPDATE", "NEW"))
                .body("revisions.value", contains(null, "2", "1")).body("revisions.old", contains("2", "1", null))
                .body("revisions.comment", contains(null, "second", "first"))
                .body("revisions[0].by", equalTo("")).body("revisions[0].at", containsString("T"));
        problem(given().get(HISTORY, "told.never"), 404, "not-found");
    }

    @Test
    void listsWhatWasChangedInATime() {
        put("time.a", "1", null);
        String first = given().queryParam("prefix", "time.").get(REVISIONS).path("revisions[0].at");
        String later = OffsetDateTime.parse(first).plusDays(1).toString();

        given().queryParam("prefix", "time.").queryParam("since", first).queryParam("until", later).get(REVISIONS).then()
                .statusCode(200).body("revisions", hasSize(1));
        given().queryParam("prefix", "time.").queryParam("since", later).get(REVISIONS).then().body("revisions", hasSize(0));
        given().queryParam("prefix", "time.").queryParam("until", first).get(REVISIONS).then().body("revisions", hasSize(0));
        problem(given().queryParam("since", "yesterday").get(REVISIONS), 400, "invalid-request")
                .body("violations.field", contains("since"));

        // and with the time zone of the caller, whether its plus sign is encoded or not
        for (String plus : List.of("+", "%2B")) {
            given().urlEncodingEnabled(false).get(REVISIONS + "?prefix=time.&since=2020-01-01T01:00:00" + plus + "01:00").then()
                    .statusCode(200).body("revisions", hasSize(1));
        }

        // and by whom: here, nobody has a name
        given().queryParam("prefix", "time.").queryParam("by", "alice").get(REVISIONS).then().body("revisions", hasSize(0));
    }

    @Test
    void findsChangesByAPartOfTheName() {
        put("part.shop.discountPercent", "1", null);
        put("part.shop.banner", "1", null);

        given().queryParam("contains", "DISCOUNTp").get(REVISIONS).then().statusCode(200)
                .body("revisions.changes.name.flatten()", contains("part.shop.discountPercent"));
        given().queryParam("prefix", "part.").queryParam("contains", "part").get(REVISIONS).then().body("revisions",
                hasSize(0));
    }

    @Test
    void aPropertyMayHaveTheNameOfTheVersion() {
        given().contentType("text/plain").body("1").put(ONE, "v1").then().statusCode(201);
        given().get(HISTORY, "v1").then().statusCode(200).body("revisions", hasSize(1));
    }

    @Test
    void aRevisionHasAllItsChanges() {
        put("batch.b", "old", null);
        long revision = given().contentType("application/merge-patch+json").body("{\"batch.a\": \"1\", \"batch.b\": null}")
                .patch(LIST).then().statusCode(200).extract().jsonPath().getLong("revision");
        given().get(REVISIONS + "/{n}", revision).then().statusCode(200)
                .body("revision", equalTo((int) revision)).body("at", notNullValue())
                .body("changes.name", contains("batch.a", "batch.b")).body("changes.type", contains("NEW", "REMOVE"))
                .body("changes.value", contains("1", null)).body("changes.old", contains(null, "old"));
        problem(given().get(REVISIONS + "/{n}", revision + 1000), 404, "not-found");
        problem(given().get(REVISIONS + "/0"), 404, "not-found");
        problem(given().get(REVISIONS + "/x"), 400, "invalid-request").body("violations.field", contains("revision"));
    }

    @Test
    void revisionsComeInPagesTheNewestFirst() {
        List<Integer> written = List.of((int) put("pages.a", "1", null), (int) put("pages.b", "1", null),
                (int) put("pages.a", "2", null));
        String next = given().queryParam("limit", 2).queryParam("prefix", "pages.").get(REVISIONS).then().statusCode(200)
                .body("revisions.revision", contains(written.get(2), written.get(1)))
                .body("revisions[1].changes.name", contains("pages.b")).extract().path("next");
        // writes in between do not shift the pages
        put("pages.c", "1", null);
        given().queryParam("limit", 2).queryParam("prefix", "pages.").queryParam("after", next).get(REVISIONS).then()
                .statusCode(200).body("revisions.revision", contains(written.get(0))).body("next", nullValue());
    }

    @Test
    void anOlderRevisionCanBeRead() {
        long first = put("past.a", "1", null);
        put("past.a", "2", null);
        given().delete(ONE, "past.a").then().statusCode(200);
        given().queryParam("revision", first).get(ONE, "past.a").then().statusCode(200).body("value", equalTo("1"))
                .body("revision", equalTo((int) first)).header("ETag", "\"" + first + "\"");
        given().queryParam("revision", first).queryParam("prefix", "past.").get(LIST).then().statusCode(200)
                .body("revision", equalTo((int) first)).body("properties.name", contains("past.a"))
                .body("properties.value", contains("1"));
        given().queryParam("revision", first - 1).queryParam("prefix", "past.").get(LIST).then().statusCode(200)
                .body("properties", empty());
        problem(given().queryParam("revision", 999_999).get(LIST), 404, "not-found");
        problem(given().queryParam("revision", 999_999).get(ONE, "past.a"), 404, "not-found");
        problem(given().queryParam("revision", "x").get(ONE, "past.a"), 400, "invalid-request");
    }

    @Test
    void aDiffHasTheChangedValues() {
        long from = put("diff.kept", "same", null);
        put("diff.changed", "1", null);
        long middle = put("diff.removed", "1", null);
        put("diff.changed", "2", null);
        put("diff.kept", "same", null);
        given().delete(ONE, "diff.removed").then().statusCode(200);
        long to = put("other.new", "1", null);
        diff(middle, to, "diff.").body("from", equalTo((int) middle)).body("to", equalTo((int) to))
                .body("changes.name", contains("diff.changed", "diff.removed"))
                .body("changes.type", contains("UPDATE", "REMOVE")).body("changes.value", contains("2", null))
                .body("changes.old", contains("1", "1"));
        diff(to, middle, "diff.").body("changes.type", contains("UPDATE", "NEW")).body("changes.value", contains("1", "1"));
        given().queryParam("from", from).get(DIFF).then().statusCode(200).body("changes.name", hasItem("other.new"));
        problem(given().get(DIFF), 400, "invalid-request").body("violations.field", contains("from"));
        problem(given().queryParam("from", 999_999).get(DIFF), 404, "not-found");
    }

    @Test
    void aDiffDoesNotRevealWhetherASecretIsTheSame() {
        long from = put("hidden.password", "s3cret", null);
        for (String guess : List.of("wrong", "s3cret")) {
            long to = given().contentType("text/plain").header("If-Match", "*").body(guess).put(ONE, "hidden.password")
                    .jsonPath()
                    .getLong("revision");
            diff(from, to, "hidden.").body("changes.name", contains("hidden.password")).body("changes.masked", contains(true));
        }
    }

    @Test
    void aDroppedRevisionIsReported() {
        long first = put("gone.a", "first", null);
        for (int i = 0; i < 25; i++) {
            put("gone.a", "later " + i, null);
        }
        for (var response : List.of(given().get(REVISIONS + "/{n}", first), given().queryParam("from", first - 1).get(DIFF),
                given().queryParam("revision", first).get(LIST), given().queryParam("revision", first).get(ONE, "gone.a"))) {
            problem(response, 410, "revision-compacted").body("oldestRevision", greaterThan((int) first));
        }
        given().get(HISTORY, "gone.a").then().statusCode(200).body("revisions", hasSize(20));
        int oldest = given().get(REVISIONS).then().statusCode(200).extract().path("oldestRevision");
        given().get(REVISIONS + "/{n}", oldest).then().statusCode(200);
    }

    @Test
    void secretsStaySecret() {
        long before = put("hist.password", "canary-1", null);
        long after = given().contentType(ContentType.TEXT).header("If-Match", "\"" + before + "\"").body("canary-2")
                .put(ONE, "hist.password").then().statusCode(200).extract().jsonPath().getLong("revision");
        given().get(HISTORY, "hist.password").then().statusCode(200).body("revisions.masked", contains(true, true))
                .body("revisions.value", contains(null, null)).body(not(containsString("canary")));
        given().get(REVISIONS).then().statusCode(200).body(not(containsString("canary")));
        given().get(REVISIONS + "/{n}", after).then().statusCode(200).body("changes.type", contains("UPDATE"))
                .body(not(containsString("canary")));
        diff(before, after, "hist.").body("changes.masked", contains(true)).body("changes.old", contains(nullValue()));
        given().queryParam("revision", before).get(ONE, "hist.password").then().statusCode(200).body("value", nullValue());
    }

    @Test
    void invalidMethodsMediaTypesAndParametersAreRejected() {
        for (String path : List.of(LIST + "/a/history", REVISIONS, REVISIONS + "/1", DIFF)) {
            problem(given().put(path), 405, "method-not-allowed").header("Allow", "GET, HEAD");
            problem(given().accept("text/plain").get(path), 406, "not-acceptable");
            problem(given().queryParam("unknown", "1").get(path), 400, "invalid-request")
                    .body("violations.field", hasItem("unknown"));
        }
        problem(given().get(LIST + "/no*name/history"), 400, "invalid-request");
        problem(given().get(LIST + "/a/b/history"), 404, "not-found");
        problem(given().queryParam("after", "?").get(REVISIONS), 400, "invalid-request");
    }

    private static ValidatableResponse diff(long from, long to, String prefix) {
        return given().queryParam("from", from).queryParam("to", to).queryParam("prefix", prefix).get(DIFF).then()
                .statusCode(200);
    }

    private static long put(String name, String value, @Nullable String comment) {
        String body = "{\"value\": \"" + value + "\", \"comment\": " + (comment == null ? "null" : "\"" + comment + "\"") + "}";
        var response = given().contentType(ContentType.JSON).body(body).put(ONE, name);
        response.then().statusCode(org.hamcrest.Matchers.oneOf(200, 201));
        return response.jsonPath().getLong("revision");
    }

    private static ValidatableResponse problem(io.restassured.response.Response response, int status, String type) {
        return response.then().statusCode(status).contentType("application/problem+json")
                .body("type", equalTo("urn:raft-config:problem:" + type));
    }
}
