package io.quarkiverse.raftconfig.rest;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.nullValue;

import java.util.LinkedHashMap;
import java.util.Map;

import jakarta.inject.Inject;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.response.ValidatableResponse;

/** What applications without this extension get at {@code /spring}. */
class SpringApiTest {
    private static final String SPRING = "application/vnd.spring-cloud.config-server.v2+json";
    private static final Map<String, String> USERS = Map.of("ann", "raft-config-write", "kim", "kims", "bot", "bots");

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = application();

    @Inject
    ConfigStore store;

    private static QuarkusUnitTest application() {
        return Logins.required(new QuarkusUnitTest().withEmptyApplication(), USERS)
                .overrideRuntimeConfigKey("quarkus.raft-config.rights.prefixes.\"fees.\".read", "kims,bots")
                .overrideRuntimeConfigKey("quarkus.raft-config.rights.prefixes.\"%prod.fees.\".read", "kims");
    }

    @AfterEach
    void forget() {
        store.planned("").forEach(it -> store.cancelPlanned(it.name()));
        store.list("").forEach(it -> store.delete(it.name()));
    }

    @Test
    void hasASourceForEachProfileAndTheStrongestFirst() {
        // given a property with values for profiles
        put("fees.card", "1", "%prod.fees.card", "2", "%eu.fees.card", "3", "%dev.fees.card", "4");

        // when a client with two of them asks
        get("ann", "orders/prod,eu").contentType("application/json")
                // then the last of its profiles comes first, and the names without a profile last
                .body("propertySources.name", contains("raft-config-eu", "raft-config-prod", "raft-config"))
                .body("propertySources.source", contains(source("fees.card", "3"), source("fees.card", "2"),
                        source("fees.card", "1")))
                // and what else clients read is there
                .body("name", equalTo("orders")).body("profiles", contains("prod", "eu")).body("label", nullValue())
                .body("version", equalTo(String.valueOf(store.list("").get(0).revision())));

        // and Spring's profile for none has no source of its own
        get("ann", "orders/default").body("profiles", contains("default"))
                .body("propertySources.source", contains(source("fees.card", "1")));
    }

    @Test
    void aLabelIsTheBeginningOfNames() {
        put("fees.card", "1", "%prod.fees.card", "2", "fees/eu.card", "3", "shop.name", "x", "%prod.shop.name", "y");
        get("ann", "orders/prod/fees.").body("label", equalTo("fees."))
                .body("propertySources.source", contains(source("fees.card", "2"), source("fees.card", "1")));
        get("ann", "orders/default/none.").body("propertySources.source", contains(source()));
        // Spring's client replaces the slash.
        get("ann", "orders/default/fees(_)eu").body("propertySources.source", contains(source("fees/eu.card", "3")));
        by("ann", "orders/prod/%25prod.fees.", "*/*").statusCode(400).body("violations.field", hasItem("label"));
        by("ann", "orders/prod?label=fees.", "*/*").statusCode(400).body("violations.field", hasItem("label"));
    }

    @Test
    void callersNeedTheRightToReadAllOfIt() {
        put("fees.card", "1", "%prod.fees.card", "2", "shop.name", "x");
        get("kim", "orders/prod/fees.")
                .body("propertySources.source", contains(source("fees.card", "2"), source("fees.card", "1")));
        get("bot", "orders/default/fees.").body("propertySources.source", contains(source("fees.card", "1")));
        by("bot", "orders/prod/fees.", "*/*").statusCode(403).body("detail", containsString("%prod.fees."));
        by("kim", "orders/default", "*/*").statusCode(403).body("detail", containsString("fees."));
        given().get("/raft-config/v1/spring/orders/default").then().statusCode(401);
    }

    @Test
    void leavesOutSecretsAndWhatOnlyThisExtensionUnderstands() {
        put("fees.card", "1", "fees.api-key", "canary", "db.password", "canary");
        given().auth().preemptive().basic("ann", "ann").contentType("text/plain").body("2")
                .put("/raft-config/v1/properties/fees.card?until=1h").then().statusCode(200);
        get("ann", "orders/prod").body("propertySources.source", contains(source(), source("fees.card", "2")));
    }

    @Test
    void hasTheFormOfAListThatWasWrittenLast() {
        put("old[0]", "a", "old[1]", "b", "new", "a,b", "hosts[0].name", "h");
        put("old", "x,y", "new[0]", "x", "new[1]", "y");
        get("ann", "orders/default").body("propertySources.source",
                contains(source("hosts[0].name", "h", "new[0]", "x", "new[1]", "y", "old", "x,y")));
    }

    @Test
    void eachClientGetsNamesAndValuesInItsOwnForm() {
        put("fees.\"a.b\"", "\\$5", "text", "\"Grüße\"\n$5");
        get("ann", "orders/default").body("propertySources.source",
                contains(source("fees.\"a.b\"", "\\\\$5", "text", "\"Grüße\"\n$5")));
        by("ann", "orders/default", SPRING).statusCode(200).contentType(SPRING).body("propertySources.source",
                contains(source("fees[a.b]", "\\$5", "text", "\"Grüße\"\n$5")));
        by("ann", "orders/default", "application/xml").statusCode(406);
        by("ann", "orders/default?useDefaultLabel=true", "*/*").statusCode(400)
                .body("detail", equalTo("useDefaultLabel is unknown; expected no parameters"));
    }

    private void put(String... namesAndValues) {
        source(namesAndValues).forEach(store::put);
    }

    private static Map<String, String> source(String... namesAndValues) {
        Map<String, String> source = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            source.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return source;
    }

    private static ValidatableResponse get(String user, String path) {
        return by(user, path, "application/json").statusCode(200);
    }

    private static ValidatableResponse by(String user, String path, String accept) {
        return given().urlEncodingEnabled(false).auth().preemptive().basic(user, user).accept(accept)
                .get("/raft-config/v1/spring/" + path).then();
    }
}
