package io.quarkiverse.raftconfig.rest.properties;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.PlainApplicationTest;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.restassured.response.ValidatableResponse;

/** Changes that begin later or end by themselves, over HTTP. */
@Chapter(of = PlainApplicationTest.class)
public class PlansApiChapter {
    private static final String API = "/raft-config/v1/";
    private static final String PROPERTY = API + "properties/{name}";
    private static final String PLAN = API + "plans/{name}";
    private static final String CHRISTMAS = "2926-12-24T18:00:00Z";

    @AfterEach
    void forget() {
        List<String> planned = when().get(API + "plans").then().extract().path("plans.name");
        planned.forEach(name -> when().delete(PLAN, name).then().statusCode(200));
        given().contentType("application/json").header("If-Match", "*").body("{}").queryParam("mode", "replace")
                .post(API + "import").then().statusCode(200);
    }

    @Test
    void aSaleEndsByItself() {
        // given a temporary value, whose response shows its end as long as that is ahead
        put("sale", "0");
        given().contentType("text/plain").body("10").queryParam("until", "1h").put(PROPERTY, "sale").then().statusCode(200)
                .body("value", equalTo("10")).body("planned.kind", equalTo("END")).body("planned.value", equalTo("0"));

        // when it is replaced by one that ends soon
        given().contentType("text/plain").body("20").queryParam("until", "1s").put(PROPERTY, "sale").then().statusCode(200)
                .body("value", equalTo("20"));

        // then the lasting value returns
        await().atMost(ONE_MINUTE).untilAsserted(() -> when().get(PROPERTY, "sale").then().body("value", equalTo("0")));
        when().get(API + "plans").then().statusCode(200).body("plans", empty());
        when().get(API + "properties/sale/history").then().body("revisions[0].comment", equalTo("planned end"));
    }

    @Test
    void whatIsPlannedIsShownWithItsProperty() {
        put("party", "0");
        given().contentType("application/json").body(Map.of("value", "20", "comment", "sale")).queryParam("at", CHRISTMAS)
                .queryParam("until", "2h").put(PROPERTY, "party").then().statusCode(202).header("ETag", nullValue())
                .body("value", equalTo("20")).body("planned.kind", equalTo("BEGIN"));

        // The value is still the old one.
        when().get(API + "properties").then().body("properties", hasSize(1)).body("properties[0].value", equalTo("0"))
                .body("properties[0].planned.value", equalTo("20")).body("properties[0].planned.at", equalTo(CHRISTMAS))
                .body("properties[0].planned.until", equalTo("2926-12-24T20:00:00Z"))
                .body("properties[0].planned.comment", equalTo("sale"));
        when().get(API + "properties/party/history").then().body("planned.at", equalTo(CHRISTMAS))
                .body("revisions", hasSize(1));
        when().get(API + "plans?prefix=party").then().body("plans", hasSize(1)).body("plans[0].name", equalTo("party"));
        when().get(API + "plans?prefix=other").then().body("plans", empty());
    }

    @Test
    void aPlanIsCancelledByRequestOrByALaterWrite() {
        // given two plans
        given().contentType("application/merge-patch+json").body(Map.of("a", "1", "b", "1")).queryParam("until", CHRISTMAS)
                .patch(API + "properties").then().statusCode(200).body("changes", hasSize(2))
                .body("changes[0].planned.kind", equalTo("END"));

        // when one is cancelled, and the property of the other is written
        given().queryParam("comment", "Keep it").delete(PLAN, "a").then().statusCode(200).body("name", equalTo("a"))
                .body("value", nullValue());
        when().get(API + "revisions").then().body("revisions[0].comment", equalTo("Keep it"));
        given().contentType("text/plain").body("2").put(PROPERTY, "b").then().statusCode(200)
                .body("cancelled", hasSize(1)).body("cancelled[0].at", equalTo(CHRISTMAS));

        // then a write that changes nothing does not report what another has cancelled
        for (String nothing : List.of("{}", "{\"c\": null}")) {
            given().contentType("application/merge-patch+json").body(nothing).patch(API + "properties").then().statusCode(200)
                    .body("cancelled", nullValue());
        }

        // and nothing is planned any more, and the values stay
        when().delete(PLAN, "a").then().statusCode(404);
        when().get(API + "plans").then().body("plans", empty());
        when().get(API + "properties").then().body("properties.name", equalTo(List.of("a", "b")));
        put("b", "3").body("cancelled", nullValue());
    }

    @Test
    void aPlannedChangeHasTheVersionOfItsProperty() {
        put("gala", "0").body("revision", not(nullValue()));
        put("gala", "1");
        int created = when().get(PROPERTY, "gala").then().extract().path("createdRevision");
        given().contentType("text/plain").body("2").queryParam("at", "1h").put(PROPERTY, "gala").then().statusCode(202)
                .body("createdRevision", equalTo(created)).body("version", equalTo(2));

        // One that does not exist yet has none.
        given().contentType("text/plain").body("1").queryParam("at", "1h").put(PROPERTY, "ball").then().statusCode(202)
                .body("createdRevision", equalTo(0)).body("version", equalTo(0));
    }

    @Test
    void whatStoresPlansIsShownNowhere() {
        // given a temporary value, a planned one, and a watch from before
        put("sale", "0");
        int before = when().get(API + "status").then().extract().path("revision");
        given().contentType("text/plain").body("20").queryParam("until", "1h").put(PROPERTY, "sale").then().statusCode(200);
        given().contentType("text/plain").body("1").queryParam("at", CHRISTMAS).put(PROPERTY, "party").then().statusCode(202);

        // then each revision is there, without the names under which these are stored
        for (String path : List.of("properties", "revisions?limit=2", "export?format=json", "diff?from=" + before, "effective",
                "revisions/" + (before + 1), "revisions/" + (before + 2))) {
            String body = when().get(API + path).then().extract().asString();
            assertThat(body).as(path).doesNotContain("%");
        }
        when().get(API + "revisions").then().body("revisions[0].revision", equalTo(before + 2))
                .body("revisions[0].changes", empty()).body("revisions[1].changes.name", equalTo(List.of("sale")));
    }

    @Test
    void anExportHasWhatStaysAndItsImportKeepsTheEnd() {
        // given a temporary value, and one that did not exist before
        put("sale", "0");
        given().contentType("text/plain").body("20").queryParam("until", "1h").put(PROPERTY, "sale").then().statusCode(200);
        given().contentType("text/plain").body("x").queryParam("until", "1h").put(PROPERTY, "debug").then().statusCode(201);

        // when the configuration is exported and imported again, in place of all that is there
        String exported = when().get(API + "export?format=json").then().statusCode(200).extract().asString();
        assertThat(exported).contains("\"0\"").doesNotContain("20").doesNotContain("debug");
        given().contentType("application/json").header("If-Match", "*").body(exported).queryParam("mode", "replace")
                .post(API + "import").then().statusCode(200).body("changes", empty());

        // then the values are still temporary
        when().get(API + "plans").then().body("plans.name", containsInAnyOrder("debug", "sale"));

        // and a rollback brings them back with their ends
        int revision = when().get(API + "status").then().extract().path("revision");
        put("sale", "5");
        given().contentType("application/json").body(Map.of("toRevision", revision, "prefix", "sa")).post(API + "rollbacks")
                .then().statusCode(201).body("changes.name", equalTo(List.of("sale")));
        when().get(PROPERTY, "sale").then().body("value", equalTo("20"));
        when().get(API + "plans").then().body("plans.name", containsInAnyOrder("debug", "sale"));
    }

    @Test
    void anOlderExportCanBeImported() {
        given().contentType("text/plain").header("If-Match", "*")
                .body("sale=20\n%until-29261224T180000Z.sale=0\n%at-29261224T180000Z-absent.party=1\n").post(API + "import")
                .then().statusCode(200).body("changes.name", equalTo(List.of("sale")));
        when().get(API + "plans").then().body("plans.name", equalTo(List.of("party", "sale")))
                .body("plans.value", equalTo(List.of("1", "0")));
    }

    @Test
    void onlyAnImportHasTheNamesOfStoredPlans() {
        for (String name : List.of("%until-29261227T000000Z.sale", "%at-29261227T000000Z-absent.sale")) {
            List<ValidatableResponse> responses = List.of(put(name, "1"), when().delete(PROPERTY, name).then(),
                    given().contentType("application/merge-patch+json").body(Map.of("a", "1", name, "1"))
                            .patch(API + "properties").then(),
                    given().contentType("application/json")
                            .body(Map.of("failure", List.of(Map.of("name", name, "value", "1")), "compare",
                                    List.of(Map.of("name", "a", "absent", false))))
                            .post(API + "transactions").then());
            responses.forEach(it -> it.statusCode(422).body("type", equalTo("urn:raft-config:problem:refused"))
                    .body("violations.message", hasItem(containsString("Write sale instead")))
                    .body("violations.hint", hasItem(containsString("?at= or ?until="))));
        }
        when().get(API + "plans").then().body("plans", empty());
        when().get(API + "properties").then().body("properties", empty());
    }

    @Test
    void aSecretIsNotShownInAPlan() {
        put("db.password", "old");
        given().contentType("text/plain").body("new").header("If-Match", "*").queryParam("until", CHRISTMAS)
                .put(PROPERTY, "db.password").then().statusCode(200).body("planned.value", nullValue())
                .body("planned.masked", equalTo(true));
        when().get(API + "plans").then().body("plans[0].value", nullValue()).body("plans[0].masked", equalTo(true));
        given().contentType("text/plain").body("newer").queryParam("at", CHRISTMAS).put(PROPERTY, "db.password").then()
                .statusCode(428);
        // The import after each test keeps secrets.
        when().delete(PROPERTY, "db.password").then().statusCode(200);
    }

    @Test
    void aDryRunPlansNothing() {
        given().contentType("text/plain").body("1").queryParam("until", "1h").queryParam("dryRun", true)
                .put(PROPERTY, "a").then().statusCode(200).body("dryRun", equalTo(true));
        when().get(API + "plans").then().body("plans", empty());
    }

    @Test
    void timesAreChecked() {
        invalid("until", "soon").body("detail", containsString("a duration such as"));
        invalid("until", "0s").body("detail", containsString("in the future"));
        invalid("at", "2020-01-01T00:00:00Z").body("detail", containsString("in the future"));
        given().contentType("application/json").body(Map.of("success", List.of())).queryParam("until", "1h")
                .post(API + "transactions").then().statusCode(400).body("violations.field", hasItem("until"));
        given().contentType("text/plain").body("1").queryParam("at", CHRISTMAS).put(PROPERTY, "quarkus.http.port").then()
                .statusCode(422).body("violations.field", not(hasItem(startsWith("%"))));
    }

    @Test
    void theHistoryShowsWhatWasPlannedAndCancelled() {
        given().contentType("text/plain").body("20").queryParam("at", CHRISTMAS).put(PROPERTY, "sale").then().statusCode(202);

        // when it is cancelled, first as a dry run
        given().queryParam("dryRun", true).delete(PLAN, "sale").then().statusCode(200).body("dryRun", equalTo(true));
        when().delete(PLAN, "sale").then().statusCode(200).body("value", equalTo("20"));

        // then both revisions say what they did
        when().get(API + "revisions?prefix=sale").then().body("revisions[0].changes", equalTo(List.of()))
                .body("revisions[0].plans.event", equalTo(List.of("CANCELLED")))
                .body("revisions[1].plans.event", equalTo(List.of("PLANNED")))
                .body("revisions[1].plans[0].name", equalTo("sale")).body("revisions[1].plans[0].at", equalTo(CHRISTMAS));
        when().get(API + "plans").then().body("plans", equalTo(List.of())).body("dropped", equalTo(List.of()));
    }

    private static ValidatableResponse invalid(String parameter, String value) {
        return given().contentType("text/plain").body("1").queryParam(parameter, value).put(PROPERTY, "a").then()
                .statusCode(400).body("violations.field", equalTo(List.of(parameter)));
    }

    private static ValidatableResponse put(String name, String value) {
        return given().contentType("text/plain").body(value).put(PROPERTY, name).then();
    }
}
