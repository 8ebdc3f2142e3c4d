package io.quarkiverse.raftconfig.it.cluster.updates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Fleet;
import io.quarkiverse.raftconfig.it.cluster.fixtures.FleetOfTest;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Trials;
import io.quarkiverse.raftconfig.it.cluster.fixtures.WatchReader;
import io.quarkiverse.raftconfig.it.http.Reply;
import io.restassured.http.ContentType;

/** Replicas of the released version and of this one in the same cluster. */
@ExtendWith(FleetOfTest.class)
@Tag("update")
class ReleasedVersionIT {
    private static final String API = "/raft-config/v1/";
    private static final Path CURRENT = ThreeReplicas.app();

    private static Path released;

    @BeforeAll
    static void buildTheReleasedVersion() {
        released = ReleasedApp.jar();
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void replicasAreUpdatedAndRolledBackOneByOneWhileWritesGoOn(Fleet fleet) throws IOException {
        // given three replicas of the released version that remember each write and its key, keys that were used, and a watch
        List<Replica> replicas = fleet.running(released).with("secrets.key", Cluster.secret())
                .with("idempotency.age", "1h").with("history.revisions", "100000").found("a", "b", "c");
        Replica a = replicas.getFirst();
        Replica c = replicas.getLast();
        List<KeyedRequest> requests = writeEachKind(a);
        try (WatchReader watch = WatchReader.start(replicas, 1)) {

            // when each is replaced by this version, and then each by the released one again
            for (Path app : List.of(CURRENT, released)) {
                String version = app == released ? "released" : "current";
                try (SteadyWrites writes = SteadyWrites.through(replicas)) {
                    writes.awaitMore(100);
                    for (Replica replica : replicas) {
                        Updates.restart(replica, app, replicas, writes);

                        // then retries get the first answers, and either version can lead, try values and end plans
                        requests.forEach(it -> it.assertRepeatedAt(replica));
                        eachLeadsOnce(replicas);
                        if (app == CURRENT) {
                            assertAllTakePartInATrial(replica);
                        }
                        if (replica == a) {
                            assertTemporaryPasswordEnds(a, c, replicas);
                        }
                        writes.awaitMore(100);
                        writes.report(replica + " runs the " + version + " version");
                    }
                    writes.stop();

                    // and no acknowledged write is lost, and every replica has the same properties and the same history
                    writes.assertNoErrors();
                    replicas.forEach(writes::assertNothingLostAt);
                    replicas.forEach(Updates::assertTakesPart);
                    Updates.assertSame(replicas, "properties");
                    Updates.assertSame(replicas, "revisions");
                }
            }

            // and the watch has had every revision once
            long last = replicas.getFirst().api().revision();
            watch.awaitRevision(last);
            assertThat(watch.resets()).isZero();
            assertThat(watch.changes().keySet())
                    .containsExactlyElementsOf(LongStream.rangeClosed(watch.changes().firstKey(), last).boxed().toList());
            System.out.printf("%d revisions watched over %d streams%n", watch.changes().size(), watch.streams());
        }

        // and no secret is in clear text, and the leaders have found the same state on all replicas
        assertThat(a.status().json().at("/secrets/unprotected").asInt(-1)).as("secrets in clear text").isZero();
        for (Replica replica : replicas) {
            assertThat(Files.readString(replica.log())).doesNotContainPattern("RAFTCFG0111[012]");
        }
    }

    /** Writes of each kind with keys. */
    private static List<KeyedRequest> writeEachKind(Replica through) {
        long earlier = through.api().write("shop.rolled-back", "earlier");
        through.api().write("shop.rolled-back", "later");
        return List.of(new KeyedRequest(through, "PUT", "properties/shop.plain", "plain"),
                new KeyedRequest(through, "PUT", "properties/shop.password", "the lasting one"),
                new KeyedRequest(through, "PATCH", "properties?until=1h", "{\"shop.sale\": \"on\", \"shop.absent\": null}",
                        "Content-Type", "application/merge-patch+json"),
                new KeyedRequest(through, "PUT", "properties/shop.later?at=1h", "later"),
                new KeyedRequest(through, "POST", "import", "shop.imported=1", "If-Match",
                        "\"" + through.api().revision() + "\""),
                new KeyedRequest(through, "POST", "rollbacks",
                        "{\"toRevision\": " + earlier + ", \"prefix\": \"shop.rolled-back\"}", "Content-Type",
                        "application/json"));
    }

    /** One version plans the end of an encrypted value, and the other one leads and ends it. */
    private static void assertTemporaryPasswordEnds(Replica through, Replica leader, List<Replica> replicas) {
        Fleet.handOver(leader, replicas);
        Requests.at(through).queryParam("until", "2s").header("If-Match", "*").contentType(ContentType.TEXT)
                .body("the temporary one").put(Requests.property("shop.password")).then().statusCode(200);
        for (Replica replica : replicas) {
            Awaitility.await().atMost(Fleet.TIMEOUT).untilAsserted(() -> {
                assertThat(replica.get(API + "plans").json().findValuesAsText("name")).as("the plans at %s", replica)
                        .contains("shop.sale", "shop.later").doesNotContain("shop.password");
                assertThat(replica.get("/shop/config/password").body()).as("the password at %s", replica)
                        .isEqualTo("the lasting one");
            });
        }
    }

    private static void assertAllTakePartInATrial(Replica through) {
        Operator.soon().untilAsserted(() -> {
            Reply reply = Trials.tryOutIdly(through, Map.of("shop.banner", "Tried through " + through));
            assertThat(reply.status()).as(reply.body()).isEqualTo(200);
            assertThat(reply.json().at("/trial/unable").intValue()).isZero();
        });
    }

    /** So that each version leads the other, and forwards writes to it, with and without a key. */
    private static void eachLeadsOnce(List<Replica> replicas) {
        for (Replica leader : replicas) {
            Fleet.handOver(leader, replicas);
            for (int i = 0; i < replicas.size(); i++) {
                Replica replica = replicas.get(i);
                Replica next = replicas.get((i + 1) % replicas.size());
                String value = "through " + replica + ", led by " + leader;
                long revision = replica.api().write("shop.banner", value);
                assertThat(next.api().readLocal("shop.banner", revision)).isEqualTo(value);
                new KeyedWrite("shop.news", value, replica).assertRepeatedAt(next);
            }
        }
    }

    /** Any request with an idempotency key, and its first answer. */
    private static final class KeyedRequest {
        private final String method;
        private final String path;
        private final String body;
        private final String[] headers;
        private final Reply first;

        KeyedRequest(Replica through, String method, String path, String body, String... headers) {
            this.method = method;
            this.path = path;
            this.body = body;
            this.headers = Stream.concat(Stream.of(headers), Stream.of("Idempotency-Key", UUID.randomUUID().toString()))
                    .toArray(String[]::new);
            this.first = send(through);
            assertThat(first.isSuccess()).as("%s %s: %s", method, path, first.body()).isTrue();
        }

        void assertRepeatedAt(Replica replica) {
            Reply again = send(replica);
            assertThat(withoutVerdicts(again)).as("the retry of %s %s at %s", method, path, replica)
                    .isEqualTo(withoutVerdicts(first));
            assertThat(again.status()).isEqualTo(first.status());
        }

        /** These fields describe the builds that run at the time of the response. */
        private static JsonNode withoutVerdicts(Reply reply) {
            JsonNode json = reply.json();
            for (String field : List.of("effect", "usedBy", "unchecked", "partlyChecked")) {
                json.findParents(field).forEach(parent -> ((ObjectNode) parent).remove(field));
            }
            return json;
        }

        private Reply send(Replica replica) {
            return replica.ask(Fleet.TIMEOUT, method, API + path, body, headers);
        }
    }

    /** A write with an idempotency key, and what was answered to it. */
    private static final class KeyedWrite {
        private final String name;
        private final String value;
        private final String key = UUID.randomUUID().toString();
        private final JsonNode answer;

        KeyedWrite(String name, String value, Replica through) {
            this.name = name;
            this.value = value;
            this.answer = send(through);
        }

        /** Whether it is answered there as it was the first time. */
        void assertRepeatedAt(Replica replica) {
            JsonNode again = send(replica);
            for (String field : List.of("revision", "version")) {
                assertThat(again.path(field)).as("%s of a repeated write at %s", field, replica).isEqualTo(answer.path(field));
            }
        }

        private JsonNode send(Replica replica) {
            Reply reply = replica.put(name, value, "Idempotency-Key", key);
            assertThat(reply.isSuccess()).as("%s: %d %s", replica, reply.status(), reply.body()).isTrue();
            return reply.json();
        }
    }
}
