package io.quarkiverse.raftconfig.rest.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;

/** Rights by a pattern of roles. The callers belong to the application {@code orders}. */
@Tag("slow")
class TeamsTest {

    private static final String API = "/raft-config/v1/";
    private static final List<String> CALLERS = List.of("prefix", "reader", "writer", "owner");
    /** What a request is about: an own, a shared and a foreign name. */
    private static final List<String> SUBJECTS = List.of("orders", "", "billing");

    /**
     * For each caller, the status for each subject. A list of shared values has the empty prefix. In a path, the shared
     * application is {@code prod}.
     */
    private static final String ROUTES = """
            route                                 body                                          prefix       reader       writer       owner
            GET properties                        -                                             200 403 403  200 200 403  200 200 403  200 200 403
            GET properties/x                      -                                             200 403 403  200 200 403  200 200 403  200 200 403
            GET properties/x/history              -                                             200 403 403  200 200 403  200 200 403  200 200 403
            PUT properties/x                      2                                             200 403 403  403 403 403  200 403 403  200 403 403
            PUT properties/quarkus.log.level      INFO                                          403 403 403  403 403 403  201 403 403  201 403 403
            PUT properties/pin?secret=true        2                                             201 403 403  403 403 403  201 403 403  201 403 403
            DELETE properties/x                   -                                             200 403 403  403 403 403  200 403 403  200 403 403
            PATCH properties                      {"x":"2"}                                     200 403 403  403 403 403  200 403 403  200 403 403
            POST transactions                     {"success":[{"name":"x","value":"2"}]}        200 403 403  403 403 403  200 403 403  200 403 403
            POST transactions                     {"compare":[{"name":"x","value":"1"}]}        200 403 403  403 403 403  200 200 403  200 200 403
            GET plans                             -                                             200 403 403  200 200 403  200 200 403  200 200 403
            DELETE plans/x                        -                                             404 403 403  403 403 403  404 403 403  404 403 403
            GET proposals                         -                                             200 200 200  200 200 200  200 200 200  200 200 200
            POST proposals/{proposal}/approval    {}                                            200 403 403  403 403 403  200 403 403  200 403 403
            DELETE proposals/{proposal}?comment=no  -                                           200 403 403  403 403 403  200 403 403  200 403 403
            GET revisions                         -                                             200 403 403  200 200 403  200 200 403  200 200 403
            GET revisions/{revision}              -                                             200 403 403  200 200 403  200 200 403  200 200 403
            GET diff?from=0                       -                                             200 403 403  200 200 403  200 200 403  200 200 403
            POST rollbacks                        {"toRevision":0}                              201 403 403  403 403 403  201 403 403  201 403 403
            GET export                            -                                             200 403 403  200 200 403  200 200 403  200 200 403
            POST import                           x=2                                           200 403 403  403 403 403  200 403 403  200 403 403
            HEAD watch                            -                                             200 403 403  200 200 403  200 200 403  200 200 403
            GET nodes/a/effective                 -                                             200 403 403  200 403 403  200 403 403  200 403 403
            GET spring/app/{application}          -                                             403 403 403  200 200 403  200 200 403  200 200 403
            GET applications/{application}/schema  -                                            404 403 403  404 403 403  404 403 403  404 403 403
            GET applications/{application}/instances  -                                         404 403 403  404 403 403  404 403 403  404 403 403
            GET applications/{application}/effective  -                                         404 403 403  404 403 403  404 403 403  404 403 403
            GET applications/{application}/standalone  -                                        404 403 403  404 403 403  404 403 403  404 403 403
            GET applications/{application}/tokens  -                                            403 403 403  403 403 403  403 403 403  200 403 403
            POST applications/{application}/tokens  {}                                          403 403 403  403 403 403  403 403 403  201 403 403
            DELETE applications/{application}/tokens/0123456789abcdef  -                        403 403 403  403 403 403  403 403 403  404 403 403
            GET webhooks                          -                                             403 403 403  403 403 403  403 403 403  200 200 403
            POST webhooks                         {"url":"https://localhost/"}                  403 403 403  403 403 403  403 403 403  400 403 403
            DELETE webhooks/0123456789abcdef      -                                             403 403 403  403 403 403  403 403 403  404 404 403
            POST webhooks/0123456789abcdef/test   -                                             403 403 403  403 403 403  403 403 403  404 404 403
            POST webhooks/resume                  -                                             403 403 403  403 403 403  403 403 403  403 403 403
            DELETE applications/{application}     -                                             403 403 403  403 403 403  403 403 403  200 403 403
            """;

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = Logins.required(
            new QuarkusUnitTest().withApplicationRoot(jar -> jar.addClasses(Logins.class, Ports.class)),
            Map.of("root", "raft-config-admin", "prefix", "of-prefix", "reader", "view-orders", "writer", "team-orders",
                    "owner", "team-orders-owner", "usurper", "team-store-owner,team-prod-owner,team-staging-owner"))
            .overrideConfigKey("quarkus.raft-config.application", "store")
            .overrideConfigKey("quarkus.raft-config.embedded", "false")
            .overrideConfigKey("quarkus.raft-config.node-id", "a")
            .overrideConfigKey("stripe.key", "deployed canary")
            .overrideConfigKey("quarkus.raft-config.peer.secret", "the secret of the peers of this test")
            .overrideConfigKey("quarkus.raft-config.secrets.key", "the key for the secrets of this test")
            .overrideConfigKey("quarkus.raft-config.followers.host", "127.0.0.1")
            .overrideConfigKey("quarkus.raft-config.followers.port", Integer.toString(Ports.free()))
            .overrideConfigKey("quarkus.raft-config.names.approval", "approved")
            .overrideConfigKey("quarkus.raft-config.rights.prefixes.\"%orders.\".write", "of-prefix")
            .overrideConfigKey("quarkus.raft-config.rights.applications.read", "view-{application}")
            .overrideConfigKey("quarkus.raft-config.rights.applications.write", "team-{application}")
            .overrideConfigKey("quarkus.raft-config.rights.applications.own", "team-{application}-owner")
            .overrideConfigKey("quarkus.raft-config.rights.applications.profiles", "prod,eu");

    @Inject
    ConfigStore store;

    @Inject
    @ConfigProperty(name = "stripe.key")
    Supplier<String> key;

    private long revision;

    @BeforeEach
    void onePropertyOfEach() {
        store.rollback(0, "", WriteOptions.DEFAULTS);
        revision = store.apply(Changes.none().put("x", "1").put("%orders.x", "1").put("%billing.x", "of billing")
                .put("%dev.x", "of billing's laptops")).revision();
    }

    @Test
    void eachRouteIsCalledWithEachRightForAnOwnASharedAndAForeignName() {
        List<String> rows = ROUTES.lines().skip(1).toList();
        List<String> answered = new ArrayList<>();
        for (String row : rows) {
            String[] columns = row.split(" {2,}", -1);
            String statuses = CALLERS.stream()
                    .map(caller -> SUBJECTS.stream().map(subject -> status(caller, subject, columns[0], columns[1]))
                            .collect(Collectors.joining(" ")))
                    .collect(Collectors.joining("  "));
            answered.add(row.substring(0, row.length() - statuses.length()) + statuses);
        }

        assertThat(String.join("\n", answered)).isEqualTo(String.join("\n", rows));
    }

    private String status(String caller, String subject, String route, String body) {
        String path = route.substring(route.indexOf(' ') + 1).replace("{application}", subject.isEmpty() ? "prod" : subject);
        if (path.contains("{proposal}")) {
            path = path.replace("{proposal}",
                    put("root", subject, "approved", "1").extract().path("proposal.revision").toString());
        }
        RequestSpecification request = route.contains("{application}") ? by(caller) : by(caller, subject);
        if (!body.equals("-")) {
            request.contentType(route.startsWith("PATCH") ? "application/merge-patch+json"
                    : body.startsWith("{") ? "application/json" : "text/plain").body(body);
        }
        if (path.equals("import")) {
            request.header("If-Match", "*");
        }
        Response response = request.request(route.substring(0, route.indexOf(' ')),
                API + path.replace("{revision}", Long.toString(revision)));

        assertThat(response.asString()).as("%s by %s", route, caller).doesNotContain("of billing");
        if (!subject.equals("billing")) {
            assertThat(response.asString()).as("%s by %s", route, caller).doesNotContain("billing");
        }
        if (response.statusCode() < 300 && !route.matches("(GET|HEAD) .*")) {
            onePropertyOfEach();
        }
        return Integer.toString(response.statusCode());
    }

    @Test
    void aTeamListsItsOwnAndTheSharedValuesInPages() {
        store.apply(Changes.none().put("%prod.y", "2").put("mail.password", "canary"));

        String next = by("reader").get(API + "properties?limit=2").then()
                .body("properties.name", contains("%orders.x", "%prod.y"))
                .extract().path("next");

        by("reader").get(API + "properties?limit=2&after=" + next).then()
                .body("properties.name", contains("mail.password", "x"))
                .body("properties.value", contains(null, "1"));
        by("reader").get(API + "caller").then().body("applications", contains(Map.of("name", "orders", "right", "read")))
                .body("sharedProfiles", contains("eu", "prod"));
    }

    @Test
    void aWatchOfATeamLeavesOutOtherApplications() throws IOException {
        HttpURLConnection watch = (HttpURLConnection) URI.create("http://localhost:" + RestAssured.port + API + "watch").toURL()
                .openConnection();
        watch.setRequestProperty("Accept", "text/event-stream");
        watch.setRequestProperty("Authorization",
                "Basic " + Base64.getEncoder().encodeToString("reader:reader".getBytes(StandardCharsets.UTF_8)));
        watch.setReadTimeout(60_000);
        try (BufferedReader events = new BufferedReader(
                new InputStreamReader(watch.getInputStream(), StandardCharsets.UTF_8))) {
            store.put("%billing.x", "2");
            store.apply(Changes.none().put("%billing.x", "3").put("x", "shared"));
            store.put("%orders.x", "own");

            assertThat(events.lines().filter(it -> it.startsWith("data:") && it.contains("name")).limit(3).toList())
                    .noneMatch(it -> it.contains("billing"))
                    .satisfiesExactly(snapshot -> assertThat(snapshot).contains("%orders.x"),
                            change -> assertThat(change).contains("shared"), change -> assertThat(change).contains("own"));
        } finally {
            watch.disconnect();
        }
    }

    @Test
    void theDeployedValueOfAPropertyThatIsMarkedSecretIsHidden() {
        by("root").get(API + "nodes/a/effective?prefix=stripe").then().body(containsString("deployed canary"));

        by("root", "store").contentType("text/plain").body("canary").put(API + "properties/stripe.key?secret=true").then()
                .statusCode(201);

        assertThat(by("root").get(API + "nodes/a/effective").asString()).contains("stripe.key").doesNotContain("canary");
    }

    @Test
    void aTeamRollsBackAcrossItsLogLevel() {
        by("writer", "orders").contentType("text/plain").body("DEBUG").put(API + "properties/quarkus.log.level?until=10m")
                .then()
                .statusCode(201);

        rollBack("prefix").statusCode(403).body("right", equalTo("admin"));
        rollBack("writer").statusCode(201).body("changes.name", contains("%orders.quarkus.log.level"));
        by("writer", "orders").get(API + "revisions?limit=1").then()
                .body("revisions.comment", contains("Rollback to revision " + revision));
    }

    @Test
    void aTeamUndoesOnlyWhatItMayWriteAndLearnsNoForeignName() {
        long foreign = store.put("%billing.y", "1").revision();
        long shared = store.apply(Changes.none().put("y", "1").put("%orders.y", "1")).revision();

        undo("writer", Map.of("revision", foreign)).statusCode(404).body(not(containsString("billing")));
        undo("writer", Map.of("revision", shared)).statusCode(403);
        undo("writer", Map.of("revision", revision)).statusCode(409).body("code", equalTo("undo-incomplete"))
                .body(not(containsString("billing")));
        undo("reader", Map.of("revision", revision, "prefix", "%orders.")).statusCode(403);
        undo("writer", Map.of("revision", revision, "prefix", "%orders.")).statusCode(201).body("changes.name",
                contains("%orders.x"));
    }

    private ValidatableResponse undo(String caller, Map<String, Object> body) {
        return by(caller).contentType("application/json").body(body).post(API + "undos").then();
    }

    private ValidatableResponse rollBack(String caller) {
        return by(caller, "orders").contentType("application/json").body(Map.of("toRevision", revision)).post(API + "rollbacks")
                .then();
    }

    @Test
    void theTokenOfAnOwnerHasOnlyAllowedProfilesAndNoSharedSecrets() {
        store.put("mail.password", "canary");

        token("owner", "orders", "eu").statusCode(201).body("readsSharedSecrets", equalTo(false)).body("sharedSecrets", empty())
                .body("follow", containsString("localhost:"));
        token("root", "orders", "eu").statusCode(201).body("readsSharedSecrets", equalTo(true))
                .body("sharedSecrets", contains("mail.password"));
        for (String profile : List.of("billing", "store", "dev")) {
            token("owner", "orders", profile).statusCode(403).body("detail", containsString("rights.applications.profiles"));
        }
    }

    @Test
    void anOwnerCanNotFillTheStoreWithTokens() {
        while (by("owner").get(API + "applications/orders/tokens").jsonPath().getList("tokens").size() < 20) {
            token("owner", "orders", "prod").statusCode(201);
        }

        token("owner", "orders", "prod").statusCode(409);
        by("owner").delete(API + "applications/orders").then().statusCode(200).body("tokens.size()", equalTo(20));
    }

    @Test
    void noRoleMatchesTheMembersOrAProfile() {
        token("root", "billing", "staging").statusCode(201);

        by("usurper").get(API + "caller").then().body("applications", empty()).body("read", empty());
        by("root").delete(API + "applications/staging").then().statusCode(400);
        by("root").delete(API + "applications/eu").then().statusCode(400);
    }

    @Test
    void theParameterIsRejectedIfItIsNoApplication() {
        put("root", "orders", "%billing.x", "2").statusCode(400).body(containsString("Leave out the profile"));
        for (String application : List.of("prod", "a.b", "%orders")) {
            put("root", application, "x", "2").statusCode(400).body("violations.field", hasItem("application"));
        }
        by("root").queryParam("application", "").contentType("text/plain").body("2").put(API + "properties/x").then()
                .statusCode(400);
        assertThat(store.snapshot().revision()).isEqualTo(revision);
    }

    private static ValidatableResponse token(String caller, String application, String profile) {
        return by(caller).contentType("application/json").body(Map.of("profiles", List.of(profile)))
                .post(API + "applications/" + application + "/tokens").then();
    }

    private static ValidatableResponse put(String caller, String application, String name, String value) {
        return by(caller, application).contentType("text/plain").body(value).put(API + "properties/{name}", name).then();
    }

    /** @param application empty for shared names */
    private static RequestSpecification by(String caller, String application) {
        return application.isEmpty() ? by(caller) : by(caller).queryParam("application", application);
    }

    private static RequestSpecification by(String caller) {
        return RestAssured.given().auth().preemptive().basic(caller, caller);
    }
}
