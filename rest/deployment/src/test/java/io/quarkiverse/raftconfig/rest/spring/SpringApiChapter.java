package io.quarkiverse.raftconfig.rest.spring;

import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import jakarta.inject.Inject;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.rest.LoginsTest;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.restassured.RestAssured;
import io.restassured.response.ValidatableResponse;

/** What applications without this extension get at {@code /spring}. */
@Chapter(of = LoginsTest.class)
public class SpringApiChapter {
    private static final String SPRING = "application/vnd.spring-cloud.config-server.v2+json";

    @Inject
    ConfigStore store;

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
                .body("version", equalTo(String.valueOf(store.list("").getFirst().revision())));

        // and Spring's profile for none has no source of its own
        get("ann", "orders/default").body("profiles", contains("default"))
                .body("propertySources.source", contains(source("fees.card", "1")));
    }

    @Test
    void springGetsNoExpressionThatItWouldRun() {
        // given
        put("fees.card", "1", "%prod.fees.card", "#{'canary'}", "shop.name", "x");

        // when Spring asks for that value, then the error names the property
        for (String address : List.of("spring", "spring-strict", "spring-current")) {
            at(address, "ann", "orders/prod/fees.", SPRING).statusCode(409)
                    .body("detail", containsString("%prod.fees.card")).body(not(containsString("canary")));
        }

        // and other profiles, other labels and other clients are not affected
        by("ann", "orders/default", SPRING).statusCode(200);
        by("ann", "orders/prod/shop.", SPRING).statusCode(200);
        get("ann", "orders/prod/fees.").body(containsString("#{'canary'}"));

        // and an application can allow it
        given().auth().preemptive().basic("ann", "ann").accept(SPRING).header("Prefer", "expressions=allow")
                .get("/raft-config/v1/spring/orders/prod/fees.").then().statusCode(200).body(containsString("#{'canary'}"));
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
        put("old", "x,y");
        store.apply(Changes.none().remove("new").put("new[0]", "x").put("new[1]", "y"));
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

    @Test
    void springGetsListsWholeAndWithoutGaps() {
        // given lists with gaps, of which one has lost a secret
        put("hosts[0]", "a", "hosts[2]", "c", "hosts[10]", "d", "users[0].password", "canary", "users[1].roles[3]", "r",
                "%prod.hosts[2]", "x", "%eu.hosts[11]", "y", "%dev.hosts[0]", "z");
        Map<String, String> plain = source("hosts[0]", "a", "hosts[1]", "c", "hosts[2]", "d", "users[0].roles[0]", "r");

        // then single elements of a profile are sent with the rest of their list
        at("spring-strict", "ann", "orders/prod,eu", SPRING).body("propertySources.source",
                contains(source("hosts[0]", "a", "hosts[1]", "x", "hosts[2]", "d", "hosts[3]", "y"),
                        source("hosts[0]", "a", "hosts[1]", "x", "hosts[2]", "d"), plain));

        // and a list with its first element replaces the others
        at("spring-strict", "ann", "orders/dev,eu", SPRING).body("propertySources.source",
                contains(source("hosts[0]", "z", "hosts[1]", "y"), source("hosts[0]", "z"), plain));

        // but Quarkus gets the indexes as they are
        get("ann", "orders/prod").body("propertySources[0].source", equalTo(source("hosts[2]", "x")));
    }

    @Test
    void theReleasedAddressKeepsTheKeysOfAMapWithNumbers() {
        put("pages[404]", "missing", "pages[500]", "broken", "tags[0]", "a", "tags[2]", "c");

        by("ann", "orders/default", SPRING).body("propertySources[0].source",
                equalTo(source("pages[404]", "missing", "pages[500]", "broken", "tags[0]", "a", "tags[1]", "c")));
    }

    @Test
    void oneElementOfAProfileIsSentWithTheRestOfAListWithCommas() {
        put("hosts", "a,b,c", "%prod.hosts[1]", "x");

        by("ann", "orders/prod", SPRING).body("propertySources[0].source",
                equalTo(source("hosts[0]", "a", "hosts[1]", "x", "hosts[2]", "c")));
    }

    @Test
    void severalLabelsAreSentTogether() {
        put("fees.card", "1", "%prod.shared.a", "2", "shop.name", "x");
        get("ann", "orders/prod/fees.,shared.,").body("label", equalTo("fees.,shared."))
                .body("propertySources.source", contains(source("shared.a", "2"), source("fees.card", "1")));
        get("ann", "orders/default/,").body("propertySources.source", contains(source()));
        by("kim", "orders/prod/fees.,shared.", "*/*").statusCode(403);
        by("ann", "orders/prod/fees.,%25prod.", "*/*").statusCode(400);
    }

    @Test
    void theAddressOfAFileIsNoProfile() {
        put("shop.name", "x");
        for (String file : List.of("orders-prod.yml", "orders-prod.yaml", "orders-prod.properties", "orders-prod.json")) {
            by("ann", "orders./" + file, "*/*").statusCode(404).body("detail", containsString("/export"));
        }
    }

    @Test
    void theStrictAddressesRejectALabelWithoutProperties() {
        put("maintenance.open", "true", "%prod.fees.card", "2");
        get("ann", "orders/prod/master");
        for (String address : List.of("spring-strict", "spring-current")) {
            for (String label : List.of("main", "master", "fees.,none.")) {
                at(address, "ann", "orders/prod/" + label, SPRING).statusCode(404).body("detail", containsString("branch"));
            }
            // Spring asks without its profiles first.
            at(address, "ann", "orders/default/fees.", SPRING).statusCode(200);
            at(address, "ann", "orders/prod", SPRING).statusCode(200).body("propertySources.source",
                    contains(source("fees.card", "2"), source("maintenance.open", "true")));
        }
    }

    @Test
    void aSmallResponseFromALargeStoreDoesNotWaitForLargeOnes() throws IOException {
        // given a large store, and two clients that don't read all of it
        put("fees.card", "1");
        for (int i = 0; i < 20; i++) {
            String prefix = "large" + i + ".p";
            store.apply(Changes.put(IntStream.range(0, 10).boxed()
                    .collect(Collectors.toMap(it -> prefix + it, it -> "x".repeat(60_000)))));
        }
        try (Socket first = stuckClient(); Socket second = stuckClient()) {
            assertThat(List.of(first.getInputStream().read(), second.getInputStream().read())).containsOnly((int) 'H');

            // then a third large response has to wait, but a small one does not
            by("ann", "orders/default", SPRING).statusCode(429);
            get("ann", "orders/default/fees.").body("propertySources.source", contains(source("fees.card", "1")));
        }
    }

    private static Socket stuckClient() throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(1024);
        socket.connect(new InetSocketAddress("localhost", RestAssured.port));
        socket.getOutputStream().write(("GET /raft-config/v1/spring/orders/default HTTP/1.1\r\nHost: localhost\r\n"
                + "Authorization: Basic " + Base64.getEncoder().encodeToString("ann:ann".getBytes(UTF_8)) + "\r\n\r\n")
                .getBytes(UTF_8));
        return socket;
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
        return at("spring", user, path, accept);
    }

    private static ValidatableResponse at(String address, String user, String path, String accept) {
        return given().urlEncodingEnabled(false).auth().preemptive().basic(user, user).accept(accept)
                .get("/raft-config/v1/" + address + "/" + path).then();
    }
}
