package io.quarkiverse.raftconfig.it.cluster.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ApiDocument;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Repetitions;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.WebhookReceiver;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;

/** The HTTP API of three replicas does what its OpenAPI document says, and nothing else. */
@Tag("processes")
@ClassTemplate
@ExtendWith(Repetitions.class)
@ExtendWith(NarrowReplicas.class)
class ApiIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String FOLLOWER = "a follower";
    private static final String LEADER = "the leader";

    @AutoClose
    private static final WebhookReceiver RECEIVER = new WebhookReceiver(exchange -> WebhookReceiver.respond(exchange, 204));

    /** A client of one replica. */
    private record Client(ApiDocument document, String asked, Replica replica) {
        RequestSpecification ask() {
            return Requests.at(replica).basePath(ApiDocument.BASE).filter(document.noting(asked));
        }

        RequestSpecification send(Object json) {
            return ask().contentType(ContentType.JSON).body(json);
        }
    }

    @BeforeAll
    static void configure(Cluster cluster) {
        // A leader must outlast a paused majority, a request that times out, and a stall.
        cluster.replicas().forEach(it -> it.set("quarkus.raft-config.election-timeout", "8s"));
        // With a name, they expect other applications.
        cluster.replicas().forEach(it -> it.set("quarkus.raft-config.application", "shop"));
        cluster.replicas().forEach(Followers::serve);
        cluster.replicas().forEach(it -> it.set("quarkus.raft-config.webhooks.hosts", RECEIVER.origin()));
    }

    @Test
    void doesWhatItsDocumentSays(Cluster cluster) {
        // given three replicas to which nothing was written
        ApiDocument document = ApiDocument.read();
        Replica leads = cluster.awaitLeader(SOON);
        Replica follows = cluster.allBut(leads).get(0);
        Replica third = cluster.allBut(leads).get(1);
        Client follower = new Client(document, FOLLOWER, follows);
        Client leader = new Client(document, LEADER, leads);

        // when a client of the one, and then of the other, does all that can be done
        List.of(follower, leader).forEach(ApiIT::backUpAndRestore);
        for (Client client : List.of(follower, leader)) {
            changeProperties(client);
            lookBack(client);
            moveFiles(client);
            changePlans(client);
            lookAtNodes(client, third);
            lookAtApplications(client);
            manageWebhooks(client);
            changeMembers(client, third);
        }
        is(200, follower.send(Map.of("to", follows.id())).post("/leader/transfer"));
        is(200, new Client(document, LEADER, cluster.awaitLeader(SOON)).send(Map.of("to", leads.id()))
                .post("/leader/transfer"));

        // and all that can't
        askForWhatCanNotBe(follower);
        writeWhileOthersStandStill(cluster, document);
        changeMembersWhileOneStandsStill(cluster, document);

        // then all of the document was met, and nothing else
        document.assertAllMet(FOLLOWER, LEADER);
    }

    private static void lookAtApplications(Client client) {
        is(200, client.ask().get("/applications"));
        is(200, client.ask().get("/applications/shop/schema"));
        is(200, client.ask().get("/applications/shop/instances"));
        is(200, client.ask().get("/applications/shop/effective"));
        is(200, client.ask().get("/applications/shop/standalone"));
        is(200, client.send(Map.of()).queryParam("application", "shop").post("/restarts"));
        String tokens = "/applications/orders/tokens";
        String id = is(201, client.send(Map.of("profiles", List.of("prod", "eu"), "comment", "why")).post(tokens)).path("id");
        assertThat(is(200, client.ask().get(tokens)).jsonPath().getList("tokens.id")).containsExactly(id);
        is(200, client.ask().delete(tokens + "/" + id));
        problem(404, "not-found", client.ask().delete(tokens + "/" + id));
        problem(400, "invalid-request", client.send(Map.of("profiles", List.of("a b"))).post(tokens));
        problem(400, "invalid-request", client.send(Map.of()).post("/applications/prod/tokens"));
        problem(400, "invalid-request", client.send(Map.of("profiles", List.of("shop"))).post(tokens));
        is(201, client.send(Map.of()).post(tokens));
        is(201, client.send(Map.of("value", "1")).queryParam("application", "orders").put("/properties/limit"));
        is(200, client.ask().queryParam("dryRun", true).delete("/applications/orders"));
        is(200, client.ask().delete("/applications/orders"));
        problem(404, "not-found", client.ask().delete("/applications/orders"));
        problem(409, "conflict", client.ask().delete("/applications/shop"));
        is(201, client.send(Map.of("value", "1")).queryParam("secret", true).put("/properties/pin"));
        is(200, client.ask().delete("/properties/pin"));
    }

    private static void manageWebhooks(Client client) {
        String id = is(201, client.send(Map.of("url", RECEIVER.origin(), "comment", "why")).post("/webhooks")).path("id");
        assertThat(is(200, client.send(Map.of()).post("/webhooks/" + id + "/test")).jsonPath().getInt("result.status"))
                .isEqualTo(204);
        assertThat(is(200, client.ask().get("/webhooks")).jsonPath().getList("webhooks.id")).containsExactly(id);
        is(200, client.send(Map.of()).post("/webhooks/resume"));
        is(200, client.ask().delete("/webhooks/" + id));
        problem(404, "not-found", client.ask().delete("/webhooks/" + id));
        problem(400, "invalid-request", client.send(Map.of("url", "http://127.0.0.1:1/")).post("/webhooks"));
    }

    private static void backUpAndRestore(Client client) {
        byte[] backup = is(200, client.ask().get("/backup")).asByteArray();
        is(200, client.ask().contentType(ContentType.BINARY).body(backup).post("/restore"));
    }

    private static void changeProperties(Client client) {
        Response created = is(201, client.send(Map.of("value", "1", "comment", "why")).queryParam("await", "applied")
                .put("/properties/it.a"));
        assertThat(created.jsonPath().getList("appliedOn")).hasSize(3);
        is(200, client.ask().get("/properties/it.a"));
        is(304, client.ask().header("If-None-Match", created.header("ETag")).get("/properties/it.a"));
        is(200, client.ask().queryParam("prefix", "it.").get("/properties"));
        for (String address : List.of("/spring", "/spring-strict", "/spring-current")) {
            for (String path : List.of("/shop/prod", "/shop/prod/it.")) {
                assertThat(is(200, client.ask().get(address + path)).jsonPath().getString("name")).isEqualTo("shop");
            }
        }
        is(200, client.ask().contentType("application/merge-patch+json").body(Map.of("it.a", "2", "it.b", "2"))
                .patch("/properties"));
        is(200, client.send(Map.of("compare", List.of(Map.of("name", "it.a", "value", "2")),
                "success", List.of(Map.of("name", "it.a", "value", "3")))).post("/transactions"));
        is(200, client.ask().delete("/properties/it.a"));
    }

    private static void changePlans(Client client) {
        is(200, client.send(Map.of("value", "4")).queryParam("until", "1h").put("/properties/it.b"));
        assertThat(is(200, client.ask().get("/plans")).jsonPath().getList("plans")).hasSize(1);
        is(200, client.ask().delete("/plans/it.b"));
        assertThat(is(200, client.ask().get("/proposals")).jsonPath().getList("proposals")).isEmpty();
    }

    private static void lookBack(Client client) {
        long revision = is(200, client.ask().get("/revisions")).jsonPath().getLong("revision");
        is(200, client.ask().get("/revisions/" + revision));
        is(200, client.ask().get("/properties/it.a/history"));
        is(200, client.ask().queryParam("from", revision - 1).get("/diff"));
        is(201, client.send(Map.of("toRevision", revision - 1, "prefix", "it.")).post("/rollbacks"));
        long mistake = is(200, client.send(Map.of("value", "mistake")).put("/properties/it.a")).jsonPath().getLong("revision");
        is(201, client.send(Map.of("revision", mistake)).post("/undos"));
        for (int i = 0; i < NarrowReplicas.REVISIONS; i++) {
            is(200, client.send(Map.of("value", "" + i)).put("/properties/it.a"));
        }
        is(200, client.ask().delete("/properties/it.a"));
        // A reader that has missed forgotten revisions gets an error, which ends the stream.
        assertThat(is(200, client.ask().queryParam("from", revision).get("/watch")).asString()).contains("event: reset");
    }

    private static void moveFiles(Client client) {
        Response file = is(200, client.ask().queryParam("format", "json").get("/export"));
        is(200, client.send(Map.of("it.b", client.asked)).header("If-Match", file.header("ETag")).post("/import"));
    }

    private static void lookAtNodes(Client client, Replica other) {
        int level = is(200, client.ask().get("/status")).jsonPath().getInt("featureLevel");
        is(200, client.send(Map.of("level", level)).put("/feature-level"));
        is(200, client.ask().get("/schema"));
        is(200, client.ask().get("/caller"));
        for (String id : List.of(client.replica.id(), other.id())) {
            assertThat(is(200, client.ask().get("/nodes/" + id + "/effective")).jsonPath().getString("nodeId")).isEqualTo(id);
            assertThat(is(200, client.ask().get("/nodes/" + id + "/status")).jsonPath().getString("nodeId")).isEqualTo(id);
            assertThat(is(200, client.send(Map.of("nodeId", id)).post("/snapshots")).jsonPath().getString("nodeId"))
                    .isEqualTo(id);
        }
        is(200, client.send(Map.of()).post("/secrets/encrypt"));
    }

    /** @param other goes and comes back, twice */
    @SuppressWarnings("ReferenceEquality")
    private static void changeMembers(Client client, Replica other) {
        Response members = is(200, client.ask().get("/members"));
        List<Map<String, Object>> all = members.jsonPath().getList("members");
        Map<String, Object> back = all.stream().filter(it -> other.id().equals(it.get("id"))).findFirst().orElseThrow();
        List<Map<String, Object>> rest = all.stream().filter(it -> it != back).map(it -> Map.of("id", it.get("id"))).toList();
        Map<String, Object> wanted = Map.of("id", other.id(), "address", back.get("address"));

        String etag = members.header("ETag");
        etag = is(200, client.send(Map.of("members", rest)).header("If-Match", etag).put("/members")).header("ETag");
        etag = is(200, client.send(wanted).header("If-Match", etag).post("/members")).header("ETag");
        etag = is(200, client.ask().header("If-Match", etag).delete("/members/" + other.id())).header("ETag");
        is(200, client.send(wanted).header("If-Match", etag).post("/members"));
    }

    private static void askForWhatCanNotBe(Client client) {
        problem(400, "invalid-request", client.ask().queryParam("limit", 0).get("/properties"));
        problem(404, "not-found", client.ask().get("/properties/it.none"));
        problem(405, "method-not-allowed", client.ask().delete("/status"));
        problem(406, "not-acceptable", client.ask().accept(ContentType.HTML).get("/properties"));
        problem(409, "conflict", client.send(Map.of("nodeId", "nobody")).post("/snapshots"));
        problem(410, "revision-compacted", client.ask().get("/revisions/1"));
        problem(412, "revision-mismatch",
                client.send(Map.of("value", "1")).header("If-Match", "\"1\"").put("/properties/it.b"));
        problem(413, "too-large", client.send(Map.of("value", "x".repeat((64 << 10) + 1))).put("/properties/it.b"));
        problem(415, "unsupported-media-type", client.ask().contentType(ContentType.XML).body("<a/>").put("/properties/it.b"));
        problem(422, "refused", client.send(Map.of("value", "1")).put("/properties/quarkus.http.port"));
        is(201, client.send(Map.of("value", "1")).put("/properties/it.password"));
        problem(428, "precondition-required", client.send(Map.of("value", "2")).put("/properties/it.password"));
        for (int i = 0; i < NarrowReplicas.KEYS; i++) {
            is(200, client.send(Map.of("value", "1")).header("Idempotency-Key", "key-" + i).put("/properties/it.b"));
        }
        problem(429, "too-many-requests",
                client.send(Map.of("value", "1")).header("Idempotency-Key", "one more").put("/properties/it.b"));
        problem(503, "unchecked",
                client.send(Map.of("value", "1")).queryParam("unchecked", "reject").put("/properties/{name}", "%absent.a"));
        Map<String, String> many = new TreeMap<>();
        for (int i = 0; i < NarrowReplicas.PROPERTIES; i++) {
            many.put("it.many." + i, "1");
        }
        problem(507, "store-full", client.ask().contentType("application/merge-patch+json").body(many).patch("/properties"));
    }

    private static void writeWhileOthersStandStill(Cluster cluster, ApiDocument document) {
        Client leader = new Client(document, LEADER, cluster.awaitLeader(SOON));
        Replica third = cluster.allBut(leader.replica).get(0);
        Replica follower = cluster.allBut(leader.replica).get(1);

        // one of them: a write is done, and the answer names the replicas that have it
        third.pause();
        // After a stall, the timeout may expire before the others have answered.
        await().atMost(SOON).pollDelay(Duration.ZERO).untilAsserted(() -> {
            Response written = is(200, leader.send(Map.of("value", "1")).queryParam("await", "applied")
                    .queryParam("timeout", "1s").put("/properties/it.b"));
            assertThat(written.jsonPath().getList("notYetOn", String.class)).containsExactly(third.id());
        });

        // both: the leader may still complete accepted writes; then it notices that it has no followers
        follower.pause();
        // With a plain name, the leader would first read which property that means, and so write nothing.
        problem(504, "outcome-unknown", leader.send(Map.of("value", "2")).header("Prefer", "names=stored")
                .queryParam("timeout", "200ms").put("/properties/it.b"));
        await().atMost(SOON).untilAsserted(() -> problem(503, "no-leader",
                leader.send(Map.of("value", "3")).queryParam("timeout", "200ms").put("/properties/it.b")));
        follower.resume();
        third.resume();
    }

    private static void changeMembersWhileOneStandsStill(Cluster cluster, ApiDocument document) {
        cluster.replicas().forEach(it -> it.awaitCurrent(SOON));
        Client leader = new Client(document, LEADER, cluster.awaitLeader(SOON));
        Replica stays = cluster.allBut(leader.replica).get(0);
        String path = "/members/" + cluster.allBut(leader.replica).get(1).id();
        String etag = leader.ask().get("/members").header("ETag");

        // of the two that are to stay one can't agree, so the change is not over, and another one can't begin
        stays.pause();
        is(202, leader.ask().header("If-Match", etag).queryParam("timeout", "1s").delete(path));
        etag = leader.ask().get("/members").header("ETag");
        problem(409, "membership-change-in-progress", leader.ask().header("If-Match", etag).delete(path));
        stays.resume();
    }

    private static Response is(int status, Response response) {
        assertThat(response.statusCode()).as(response.asString()).isEqualTo(status);
        return response;
    }

    private static void problem(int status, String type, Response response) {
        assertThat(is(status, response).jsonPath().getString("type")).isEqualTo("urn:raft-config:problem:" + type);
    }
}
