package io.quarkiverse.raftconfig.it.secured;

import static io.quarkiverse.raftconfig.it.secured.SecuredApplication.API;
import static io.quarkiverse.raftconfig.it.secured.SecuredApplication.basic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.InputStream;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.http.Api;
import io.quarkiverse.raftconfig.it.http.Reply;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;

/** Authentication and rights, with passwords and with bearer tokens. */
@QuarkusTest
@WithTestResource(value = SigningKey.class, scope = TestResourceScope.GLOBAL)
class SecuredApiTest {
    private static final String BELOW = "/raft-config/v1";

    private static final String ADMIN = basic("alice");
    /** May only write names that begin with {@code pricing.}. */
    private static final String SELLER = basic("seller");
    private static final String LOG_LEVEL = "quarkus.log.category.orders.level";
    private static final List<String> CALLERS = List.of("", basic("guest"), basic("reader"), SELLER, basic("writer"), ADMIN);
    /** A request for each route that a caller with all rights can make, or that fails only because of its content. */
    private static final String ROUTES = """
            route                             body                                               nobody guest reader seller writer admin
            GET /properties                   -                                                  401 403 200 403 200 200
            PATCH /properties                 {"shop.x":"2"}                                     401 403 403 403 200 200
            GET /properties/{name}            -                                                  401 403 200 403 200 200
            PUT /properties/{name}            3                                                  401 403 403 403 200 200
            DELETE /properties/{name}         -                                                  401 403 403 403 200 404
            GET /properties/{name}/history    -                                                  401 403 200 403 200 200
            POST /transactions                {"success":[{"name":"shop.x","value":"4"}]}        401 403 403 403 200 200
            GET /plans                        -                                                  401 403 200 403 200 200
            DELETE /plans/{name}              -                                                  401 403 403 403 404 404
            GET /proposals                    -                                                  401 403 200 200 200 200
            POST /proposals/{revision}/approval  -                                               401 403 403 412 412 412
            DELETE /proposals/{revision}      -                                                  401 403 403 404 404 404
            GET /revisions                    -                                                  401 403 200 403 200 200
            GET /revisions/{revision}         -                                                  401 403 200 403 200 200
            GET /diff                         -                                                  401 403 400 403 400 400
            POST /rollbacks                   {"toRevision":0,"prefix":"none."}                  401 403 403 403 200 200
            POST /undos                       {"revision":1,"prefix":"none."}                    401 403 403 404 404 404
            GET /export                       -                                                  401 403 200 403 200 200
            POST /import                      shop.x=5                                           401 403 403 403 428 428
            GET /watch                        -                                                  401 403 200 403 200 200
            GET /spring/{application}/{profiles}  -                                              401 403 200 403 200 200
            GET /spring/{application}/{profiles}/{label}  -                                      401 403 200 200 200 200
            GET /spring-strict/{application}/{profiles}  -                                       401 403 200 403 200 200
            GET /spring-strict/{application}/{profiles}/{label}  -                               401 403 200 200 200 200
            GET /spring-current/{application}/{profiles}  -                                      401 403 200 403 200 200
            GET /spring-current/{application}/{profiles}/{label}  -                              401 403 200 200 200 200
            GET /status                       -                                                  401 403 200 200 200 200
            GET /schema                       -                                                  401 403 200 200 200 200
            GET /caller                       -                                                  401 200 200 200 200 200
            GET /nodes/{id}/status            -                                                  401 403 404 404 404 404
            GET /nodes/{id}/effective         -                                                  401 403 404 403 404 404
            GET /applications                 -                                                  401 403 200 200 200 200
            DELETE /applications/{application}  -                                                401 403 403 403 403 404
            POST /restarts                    {}                                                 401 403 403 403 200 200
            GET /applications/{application}/schema  -                                            401 403 404 403 404 404
            GET /applications/{application}/instances  -                                         401 403 404 403 404 404
            GET /applications/{application}/effective  -                                         401 403 404 403 404 404
            GET /applications/{application}/standalone  -                                        401 403 404 403 404 404
            GET /applications/{application}/tokens  -                                            401 403 403 403 403 200
            POST /applications/{application}/tokens  {}                                          401 403 403 403 403 409
            DELETE /applications/{application}/tokens/{id}  -                                    401 403 403 403 403 404
            GET /webhooks                     -                                                  401 403 403 403 403 200
            POST /webhooks                    {}                                                 401 403 403 403 403 400
            DELETE /webhooks/{id}             -                                                  401 403 403 403 403 404
            POST /webhooks/{id}/test          -                                                  401 403 403 403 403 404
            POST /webhooks/resume             -                                                  401 403 403 403 403 200
            GET /backup                       -                                                  401 403 403 403 403 200
            POST /restore                     -                                                  401 403 403 403 403 415
            GET /members                      -                                                  401 403 200 200 200 200
            PUT /members                      {}                                                 401 403 403 403 403 400
            POST /members                     {}                                                 401 403 403 403 403 400
            DELETE /members/{id}              -                                                  401 403 403 403 403 428
            POST /snapshots                   {}                                                 401 403 403 403 403 400
            POST /leader/transfer             {}                                                 401 403 403 403 403 400
            PUT /feature-level                {}                                                 401 403 403 403 403 400
            POST /secrets/encrypt             {}                                                 401 403 403 403 403 409
            """;

    @BeforeEach
    void twoProperties() {
        put(ADMIN, "shop.x", "canary");
        put(ADMIN, "pricing.x", "1");
    }

    @Test
    void eachRouteIsForThoseWithItsRight() {
        // given the routes of the OpenAPI document
        SortedSet<String> documented = new TreeSet<>();
        API.below("/q/openapi").get("?format=json").json().get("paths").properties().forEach(
                path -> path.getValue().properties().stream().filter(it -> it.getValue().has("operationId"))
                        .forEach(it -> documented
                                .add(it.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey().replace(BELOW, ""))));

        // when each caller sends each request
        List<String> rows = ROUTES.lines().skip(1).toList();
        List<String> answered = new ArrayList<>();
        for (String row : rows) {
            String[] columns = row.split(" {2,}", -1);
            StringBuilder statuses = new StringBuilder();
            for (String caller : CALLERS) {
                HttpResponse<InputStream> response = call(caller, columns[0], columns[1].equals("-") ? "" : columns[1]);
                int status = response.statusCode();
                statuses.append(' ').append(status);
                if (status == 401 || status == 403) {
                    assertThat(Reply.of(response).json().get("type").textValue()).as(row)
                            .isEqualTo("urn:raft-config:problem:" + (status == 401 ? "unauthorized" : "forbidden"));
                }
            }
            answered.add(row.substring(0, row.length() - statuses.length() + 1) + statuses.substring(1));
        }

        // then each route is in the table, and the responses match it
        assertThat(rows.stream().map(it -> it.substring(0, it.indexOf("  ")))).containsExactlyInAnyOrderElementsOf(documented);
        assertThat(String.join("\n", answered)).isEqualTo(String.join("\n", rows));
    }

    private static HttpResponse<InputStream> call(String caller, String route, String body) {
        String path = route.replace("{name}", "shop.x").replace("{revision}", "1").replace("{id}", "none")
                .replace("{application}", "orders").replace("{profiles}", "default").replace("{label}", "pricing.");
        String type = route.startsWith("PATCH") ? "application/merge-patch+json"
                : body.startsWith("{") ? "application/json" : "text/plain";
        HttpResponse<InputStream> response = API.as(caller).open(path, body, "Content-Type", type);
        if (path.equals("GET /watch") && response.statusCode() == 200) {
            close(response);
        }
        return response;
    }

    @Test
    void whoIsNotAuthenticatedIsToldHow() {
        for (String credentials : List.of("", "Basic eDp5", "Basic ?", "Bearer x",
                SigningKey.token("x", "sales", Duration.ofHours(-1)))) {
            Reply answer = API.as(credentials).get("/status");
            assertThat(answer.status()).as(credentials).isEqualTo(401);
            assertThat(answer.header("WWW-Authenticate")).as(credentials).matches("(?i)(basic|bearer).*");
            assertThat(answer.header("Content-Type")).isEqualTo("application/problem+json");
            assertThat(answer.header("Cache-Control")).isEqualTo("no-store");
            // Unauthenticated callers must not learn anything about the cluster.
            assertThat(answer.headers().map().keySet()).noneMatch(it -> it.startsWith("raft-config"));
            assertThat(answer.json().get("type").textValue()).isEqualTo("urn:raft-config:problem:unauthorized");
        }
        assertThat(API.get("/no/such/path").status()).isEqualTo(401);
        assertThat(API.send("TRACE /status", "").status()).isEqualTo(401);
    }

    @Test
    void aBrowserAsksForThePasswordBeforeItShowsTheConsole() {
        Api console = API.below("/raft-config");

        assertThat(console.get("/").status()).isEqualTo(401);
        assertThat(console.get("/").header("WWW-Authenticate")).startsWithIgnoringCase("basic");
        assertThat(console.as(basic("nobody")).get("/").status()).isEqualTo(401);
        assertThat(console.get("/console.js").status()).isEqualTo(200);
        // Those without a right get the page too, and it shows what they may do.
        assertThat(console.as(basic("guest")).get("/").header("Content-Type")).startsWith("text/html");
        assertThat(console.as(basic("guest")).get("/v1/caller").body())
                .isEqualTo(
                        "{\"name\":\"guest\",\"authenticated\":true,\"read\":[],\"write\":[],\"readable\":[],\"writable\":[],"
                                + "\"admin\":false,\"approves\":false,\"applications\":[]}");
        assertThat(console.as(SELLER).get("/v1/caller").body())
                .isEqualTo(
                        "{\"name\":\"seller\",\"authenticated\":true,\"read\":[\"pricing.\"],\"write\":[\"pricing.\"],"
                                + "\"readable\":[\"pricing.\"],\"writable\":[\"pricing.\"],\"admin\":false,\"approves\":true,\"applications\":[]}");
    }

    @Test
    void theAnswerNamesTheMissingRightAndWhatTheCallerMayUse() {
        JsonNode problem = API.as(SELLER).get("/properties").json();

        assertThat(problem.get("detail").textValue()).isEqualTo(
                "Missing right: read for all properties. You have it for properties that begin with \"pricing.\"");
        assertThat(problem.get("right").textValue()).isEqualTo("read");
        assertThat(problem.get("prefixes")).hasToString("[\"pricing.\"]");

        // and a prefix is quoted, because a dot at its end matters
        assertThat(API.as(SELLER).get("/properties?prefix=pricing").json().get("detail").textValue()).isEqualTo(
                "Missing right: read for all properties that begin with \"pricing\". "
                        + "You have it for properties that begin with \"pricing.\"");
    }

    @Test
    void eachNameInABodyNeedsARight() {
        Map<String, List<String>> calls = Map.of(
                "PATCH /properties", List.of("{\"pricing.x\":\"2\"}",
                        "{\"pricing.x\":\"2\",\"shop.x\":\"2\"}", "{\"pricingx\":\"2\"}", "{\"PRICING.x\":\"2\"}",
                        "{\"%test.pricing.x\":\"2\"}", "{\"\\\"pricing\\\".x\":\"2\"}", "{\"pricing\":\"2\"}",
                        "{\"\\u0073hop.x\":\"2\"}"),
                "POST /transactions", List.of(
                        "{\"compare\":[{\"name\":\"pricing.x\",\"absent\":true}],\"failure\":[{\"name\":\"pricing.x\",\"value\":\"2\"}]}",
                        "{\"compare\":[{\"name\":\"shop.x\",\"value\":\"canary\"}],\"success\":[{\"name\":\"pricing.x\",\"value\":\"2\"}]}",
                        "{\"compare\":[{\"name\":\"pricing.x\",\"absent\":true}],\"success\":[{\"name\":\"shop.x\",\"value\":\"2\"}]}",
                        "{\"compare\":[{\"name\":\"pricing.x\",\"absent\":true}],\"failure\":[{\"name\":\"shop.x\",\"value\":\"2\"}]}"),
                "POST /rollbacks", List.of("{\"toRevision\":0,\"prefix\":\"pricing.\"}", "{\"toRevision\":0}",
                        "{\"toRevision\":0,\"prefix\":\"pricing\"}", "{\"toRevision\":0,\"prefix\":\"\"}"),
                "POST /import", List.of("pricing.x=3", "pricing.x=3\nshop.x=3", "shop.x=3", "pricing[0]=3"),
                "POST /import?mode=replace", List.of("shop.x=3", "pricing.x=3"));

        calls.forEach((call, bodies) -> {
            for (String query : List.of(call + (call.contains("?") ? "&" : "?") + "dryRun=true", call)) {
                for (String body : bodies) {
                    String type = call.startsWith("PATCH") ? "application/merge-patch+json"
                            : body.startsWith("{") ? "application/json" : "text/plain";
                    Reply answer = API.as(SELLER).send(query, body, "Content-Type", type, "If-Match", "*");
                    boolean allowed = body.equals(bodies.getFirst()) && !call.contains("replace");
                    assertThat(answer.status()).as(query + " " + body).isIn(allowed ? List.of(200, 201) : List.of(403));
                }
            }
        });
        assertThat(API.as(ADMIN).get("/properties/shop.x").json().get("value").textValue()).isEqualTo("canary");
    }

    @Test
    void aCallerWithAPrefixRollsBackATemporaryValue() {
        // given a value that ends by itself
        put(SELLER, "pricing.sale", "1");
        long before = API.as(ADMIN).get("/status").json().get("revision").longValue();
        API.as(SELLER).send("PUT /properties/pricing.sale?until=1h", "2", "Content-Type", "text/plain");

        // then the right for its prefix is enough, although the plan is stored under another name
        assertThat(API.as(SELLER).send("POST /rollbacks", "{\"toRevision\":" + before + ",\"prefix\":\"pricing.\"}",
                "Content-Type", "application/json").status()).isEqualTo(201);
    }

    @Test
    void onlyAnAdministratorChangesLogLevels() {
        // given a log level that has changed
        String writer = basic("writer");
        long before = API.as(ADMIN).get("/status").json().get("revision").longValue();
        assertThat(put(ADMIN, LOG_LEVEL, "DEBUG").status()).isEqualTo(201);

        // then a caller who may write all other properties can't change or remove it
        String json = "application/json";
        Map<String, List<String>> calls = Map.of(
                "PUT /properties/" + LOG_LEVEL, List.of("text/plain", "OFF"),
                "DELETE /properties/" + LOG_LEVEL, List.of("text/plain", ""),
                "PATCH /properties", List.of("application/merge-patch+json", "{\"" + LOG_LEVEL + "\":null}"),
                "POST /transactions", List.of(json, "{\"success\":[{\"name\":\"" + LOG_LEVEL + "\",\"value\":\"OFF\"}]}"),
                "POST /rollbacks", List.of(json, "{\"toRevision\":" + before + "}"));
        calls.forEach((call, sent) -> {
            Reply answer = API.as(writer).send(call, sent.get(1), "Content-Type", sent.get(0));
            assertThat(answer.status()).as(call).isEqualTo(403);
            assertThat(answer.json().get("right").textValue()).as(call).isEqualTo("admin");
        });

        // nor what a setting of logging refers to
        assertThat(put(writer, "LOG_FORMAT", "%{i,Authorization}").body()).contains("LOG_FORMAT", "admin");
        assertThat(put(ADMIN, "LOG_FORMAT", "combined").status()).isEqualTo(201);

        // and an import by this caller leaves it as it is
        String file = LOG_LEVEL + "=OFF\nshop.x=canary";
        assertThat(importBy(writer, "", file).status()).isEqualTo(422);
        assertThat(importBy(writer, "?skip=refused", file).json().get("skipped").get(0).get("name").textValue())
                .isEqualTo(LOG_LEVEL);
        assertThat(importBy(writer, "?mode=replace", "shop.x=canary").status()).isEqualTo(200);
        assertThat(API.as(writer).get("/properties/" + LOG_LEVEL).json().get("value").textValue()).isEqualTo("DEBUG");

        // but an administrator can
        assertThat(API.as(ADMIN).send("POST /rollbacks", "{\"toRevision\":" + before + "}", "Content-Type", json).status())
                .isEqualTo(201);
        assertThat(API.as(ADMIN).get("/properties/" + LOG_LEVEL).status()).isEqualTo(404);
    }

    private static Reply importBy(String caller, String query, String file) {
        return API.as(caller).send("POST /import" + query, file, "Content-Type", "text/plain", "If-Match", "*");
    }

    @Test
    void whatIsShownIsNeverFilteredSilently() {
        for (String path : List.of("/properties?", "/export?", "/diff?from=0&", "/revisions?", "/watch?",
                "/nodes/" + API.as(ADMIN).get("/status").json().get("nodeId").textValue() + "/effective?")) {
            HttpResponse<InputStream> response = API.as(SELLER).open("GET " + path + "prefix=pricing.", "");
            assertThat(response.statusCode()).as(path).isEqualTo(200);
            close(response);
            for (String prefix : List.of("", "prefix=", "prefix=pricing", "prefix=pric", "prefix=shop.",
                    "prefix=%25test.pricing.",
                    "prefix=pricing.&prefix=shop.")) {
                assertThat(API.as(SELLER).open("GET " + path + prefix, "").statusCode()).as(path + prefix).isIn(403, 400);
            }
        }
    }

    @Test
    void noSpellingOfAPathLeadsPastTheRights() {
        // given other spellings of the paths of a property and a backup
        List<String> paths = List.of("/properties/shop%2Ex", "/properties/%73hop.x", "/properties/shop.x/",
                "/properties//shop.x",
                "/properties/./shop.x", "/properties/pricing.x/../shop.x", "/properties/pricing.x/%2e%2e/shop.x",
                "/properties/pricing.x%2F..%2Fshop.x", "/properties/shop.x;pricing.x", "/properties;a=b/shop.x",
                "/properties/shop.x/history", "/properties/shop.x/%68istory", "/%70roperties/shop.x", "/PROPERTIES/shop.x",
                "/properties/pricing.x/v1/properties/shop.x", "/v1/properties/shop.x", "/../v1/properties/shop.x",
                "//properties/shop.x", "/properties/shop.x?name=pricing.x", "/export?prefix=pricing%2E&prefix=shop.",
                "/backup", "/backup/", "/%62ackup", "/status/../backup", "/backup/v1/status", "/backup;/v1/status",
                "/backup%2F",
                "/backup?/v1/status", "/BACKUP", "//backup", "/properties/x/v1/backup", "/backup/../backup");

        for (String path : paths) {
            for (String caller : List.of("", SELLER)) {
                // then they need the same rights as the usual path
                for (String method : List.of("GET ", "HEAD ", "PUT ", "DELETE ")) {
                    Reply answer = API.as(caller).send(method + path, method.equals("PUT ") ? "2" : "", "Content-Type",
                            "text/plain", "X-HTTP-Method-Override", "GET", "X-Forwarded-Prefix", "/raft-config/v1/status");
                    assertThat(answer.status()).as(method + path)
                            .isIn(caller.isEmpty() ? List.of(401) : List.of(400, 403, 404, 405));
                    assertThat(answer.body()).as(method + path).doesNotContain("canary");
                }
            }
        }
        assertThat(API.as(ADMIN).get("/properties/shop.x").json().get("value").textValue()).isEqualTo("canary");
    }

    @Test
    void aBearerTokenIsAsGoodAndAWatchEndsWithIt() {
        // given a program that writes with a token
        String token = SigningKey.token("price-robot", "sales", Duration.ofHours(1));
        assertThat(put(token, "pricing.x", "7").status()).isEqualTo(200);
        assertThat(put(token, "shop.x", "7").status()).isEqualTo(403);
        assertThat(API.as(ADMIN).get("/properties/pricing.x").json().get("modifiedBy").textValue()).isEqualTo("price-robot");

        // when it watches with one that expires soon. After a stall, it needs a new one for the first event
        String expiring = await().atMost(Duration.ofMinutes(1)).pollDelay(Duration.ZERO).pollInSameThread().until(
                () -> SigningKey.token("price-robot", "sales", Duration.ofSeconds(3)),
                it -> API.as(it).get("/watch?prefix=pricing.").body().contains("price-robot"));

        // then the watch has ended, and not before the token has expired
        assertThat(API.as(expiring).get("/status").status()).isEqualTo(401);
    }

    @Test
    void whoDidWhatIsLoggedWithoutValues() throws InterruptedException {
        try (AuditLog log = new AuditLog()) {
            put(SELLER, "pricing.x", "secret value");
            put(SELLER, "shop.x", "secret value");
            API.as(SELLER).send("DELETE /properties/pricing.none", "");
            API.as(SELLER).send("POST /rollbacks", "{\"toRevision\":0,\"prefix\":\"pricing.\",\"comment\":\"secret value\"}",
                    "Content-Type", "application/json");
            API.as(ADMIN).send("PUT /properties/pricing.x", "secret value", "Content-Type", "text/plain", "If-Match", "\"1\"");
            API.as(ADMIN).send("POST /import", "quarkus.x=secret value", "Content-Type", "text/plain", "If-Match", "*");
            API.as(ADMIN).get("/backup");
            API.as(SELLER).get("/backup");
            for (int i = 0; i < 30; i++) {
                API.get("/status");
            }

            List<String> lines = log.lines();
            assertThat(lines).anyMatch(it -> it.matches("seller: put pricing.x. Revision \\d+."))
                    .contains("seller: rejected: shop.x (missing right: write).")
                    .anyMatch(it -> it.matches("seller: roll back pricing.\\* to revision 0. Revision \\d+."))
                    .contains("alice: rejected: put pricing.x (revision mismatch).")
                    .contains("alice: rejected: import quarkus.x (refused).")
                    .contains("alice: take a backup.")
                    .contains("seller: rejected: GET /backup (missing right: admin).");
            assertThat(lines).noneMatch(it -> it.contains("secret value"));
            assertThat(lines.stream().filter(it -> it.startsWith("No valid credentials"))).hasSizeLessThanOrEqualTo(10);
        }
    }

    @Test
    void strangersCanNotSendALargeBody() {
        assertThat(API.open("POST /import", "x".repeat(1 << 20), "Content-Type", "text/plain").statusCode()).isEqualTo(401);
    }

    private static Reply put(String caller, String name, String value) {
        return API.as(caller).send("PUT /properties/" + name, value, "Content-Type", "text/plain");
    }

    private static void close(HttpResponse<InputStream> response) {
        try {
            response.body().close();
        } catch (java.io.IOException e) {
            throw new AssertionError(e);
        }
    }
}
