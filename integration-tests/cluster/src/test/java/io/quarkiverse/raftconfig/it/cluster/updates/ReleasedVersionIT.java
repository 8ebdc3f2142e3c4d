package io.quarkiverse.raftconfig.it.cluster.updates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.Reply;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Api;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Fleet;
import io.quarkiverse.raftconfig.it.cluster.fixtures.FleetOfTest;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.cluster.fixtures.WatchReader;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;

/** Replicas of the released version and of this one in the same cluster. */
@ExtendWith(FleetOfTest.class)
@Tag("all-updates")
class ReleasedVersionIT {
    private static final String API = "/raft-config/v1/";
    private static final String SETTINGS = "quarkus.raft-config.";
    private static final Path CURRENT = ThreeReplicas.app();
    private static final int LARGE_PROPERTIES = 20;
    private static final int LARGE_VALUE_BYTES = 60_000;

    private static Path released;

    @BeforeAll
    static void buildTheReleasedVersion() {
        released = ReleasedApp.jar();
    }

    @Test
    @Tag("update")
    @SuppressWarnings("ReferenceEquality")
    void replicasAreUpdatedAndRolledBackOneByOneWhileWritesGoOn(Fleet fleet) {
        // given three replicas of the released version that remember a key for each write, a watch, and a key that was used
        List<Replica> replicas = fleet.running(released).inPlainText().with("idempotency.keys", "100000").found("a", "b", "c");
        try (WatchReader watch = WatchReader.start(replicas, 1)) {
            var first = new KeyedWrite("shop.first", "first", replicas.get(0));

            // when each is replaced by this version, which then makes a trial, and then each by the released one again
            for (Path app : List.of(CURRENT, released)) {
                String version = app == released ? "released" : "current";
                try (SteadyWrites writes = SteadyWrites.through(replicas)) {
                    writes.awaitMore(100);
                    for (Replica replica : replicas) {
                        restart(replica, app, replicas, writes);
                        first.assertRepeatedAt(replica);
                        eachLeadsOnce(replicas);
                        if (app == CURRENT) {
                            Operator.soon().untilAsserted(() -> unable(replica, "Tried through " + replica));
                        }
                        writes.awaitMore(100);
                        writes.report(replica + " runs the " + version + " version");
                    }
                    writes.stop();

                    // then no acknowledged write is lost, and every replica has the same properties and the same history
                    writes.assertNoErrors();
                    replicas.forEach(writes::assertNothingLostAt);
                    replicas.forEach(ReleasedVersionIT::assertTakesPart);
                    assertSame(replicas, "properties");
                    assertSame(replicas, "revisions");
                }
            }

            // and the watch has had every revision once
            long last = Api.revision(replicas.get(0));
            watch.awaitRevision(last);
            assertThat(watch.resets()).isZero();
            assertThat(watch.changes().keySet())
                    .containsExactlyElementsOf(LongStream.rangeClosed(watch.changes().firstKey(), last).boxed().toList());
            System.out.printf("%d revisions watched over %d streams%n", watch.changes().size(), watch.streams());
        }
    }

    @Test
    void aClusterWithoutTlsMovesToItWhileWritesGoOn(Fleet fleet) {
        // given three replicas of the released version, which has no TLS
        List<Replica> replicas = fleet.running(released).inPlainText().with("idempotency.keys", "100000").found("a", "b", "c");
        String secret = Cluster.secret();
        try (SteadyWrites writes = SteadyWrites.through(replicas)) {
            writes.awaitMore(200);
            writes.report("before");

            // when each is replaced by this version, with a secret
            for (Replica replica : replicas) {
                replica.set(SETTINGS + "peer.secret", secret);
                restart(replica, CURRENT, replicas, writes);
                writes.awaitMore(100);
                writes.report(replica + " has a secret");
            }

            // then they have stopped talking in plain text, though they would still accept it
            replicas.forEach(ReleasedVersionIT::awaitNoPlainText);

            // when they are restarted without the consent to plain text
            for (Replica replica : replicas) {
                replica.unset(SETTINGS + "peer.insecure");
                restart(replica, CURRENT, replicas, writes);
                writes.awaitMore(100);
                writes.report(replica + " accepts only TLS");
            }
            writes.stop();

            // then no acknowledged write is lost
            replicas.forEach(ReleasedVersionIT::awaitNoPlainText);
            writes.assertNoErrors();
            replicas.forEach(writes::assertNothingLostAt);
            replicas.forEach(ReleasedVersionIT::assertTakesPart);
        }
    }

    private static void awaitNoPlainText(Replica replica) {
        Awaitility.await().atMost(Fleet.TIMEOUT)
                .until(() -> replica.status().json().path("peersInPlainText").asInt(-1) == 0);
    }

    @Test
    void eachVersionCatchesUpFromASnapshotOfTheOther(Fleet fleet) throws IOException {
        // given three replicas of the released version, with a short history, so that a snapshot is smaller than the log
        List<Replica> replicas = fleet.running(released).inPlainText().with("history.revisions", "1").found("a", "b", "c");
        Replica a = replicas.get(0);
        Replica b = replicas.get(1);
        Replica c = replicas.get(2);

        // when one misses more than the logs of the others hold, and comes back with this version
        a.stop();
        writeMoreThanLogsHold(List.of(b, c));
        a.useApp(CURRENT);
        a.start();
        a.awaitReady(Cluster.START_TIMEOUT);

        // then it was caught up by a snapshot of the released version
        assertThat(snapshotsInstalled(a)).isEqualTo(1);
        assertSame(replicas, "properties");

        // when two run this version, and the third, still the released one, misses as much
        restart(b, CURRENT);
        c.stop();
        writeMoreThanLogsHold(List.of(a, b));
        c.start();
        c.awaitReady(Cluster.START_TIMEOUT);

        // then it was caught up by a snapshot of this version
        assertThat(snapshotsInstalled(c)).isEqualTo(1);
        assertSame(replicas, "properties");
        replicas.forEach(ReleasedVersionIT::assertTakesPart);
    }

    @Test
    void theReleasedVersionRefusesToStartOnceTheFeatureLevelWasRaised(Fleet fleet) throws IOException {
        // given three replicas, of which one still runs the released version
        List<Replica> replicas = fleet.running(released).inPlainText().found("a", "b", "c");
        Replica a = replicas.get(0);
        Replica c = replicas.get(2);
        int next = a.status().json().path("featureLevel").asInt(1) + 1;
        restart(a, CURRENT);
        Assumptions.assumeTrue(next <= a.status().json().required("newestFeatureLevel").asInt(),
                "This version knows all feature levels.");
        restart(replicas.get(1), CURRENT);

        // then the feature level can't be raised
        raiseFeatureLevel(a, next).then().statusCode(409);

        // when it is updated too, then it can
        restart(c, CURRENT);
        raiseFeatureLevel(a, next).then().statusCode(200).body("featureLevel", is(next));
        Awaitility.await().atMost(Fleet.TIMEOUT).until(() -> c.status().json().path("featureLevel").asInt() == next);

        // when one goes back to the released version
        c.stop();
        c.useApp(released);
        c.start();

        // then it does not start, and its log says why
        Awaitility.await().atMost(Cluster.START_TIMEOUT).until(() -> !c.isAlive());
        assertThat(Files.readString(c.log())).contains("RAFTCFG02005", "was written by a later version of this software");

        // and with this version it starts again
        c.useApp(CURRENT);
        c.start();
        c.awaitReady(Cluster.START_TIMEOUT);
        assertTakesPart(c);
    }

    @Test
    void trialsAndPlansWorkWhileOneReplicaRunsTheReleasedVersion(Fleet fleet) {
        // given three replicas, of which the leader still runs the released version
        List<Replica> replicas = fleet.running(released).inPlainText().found("a", "b", "c");
        Replica a = replicas.get(0);
        Replica c = replicas.get(2);
        assumeUnknown(a, "plans");
        restart(a, CURRENT);
        restart(replicas.get(1), CURRENT);
        Fleet.handOver(c, replicas);

        // when a value is tried, then that replica does not take part
        assertThat(unable(a, "Sale")).isEqualTo(1);
        assertThat(Api.readLinearizable(c, "shop.banner")).isEqualTo("Sale");

        // and it rejects trials and plans, with the parameter that it does not know
        Reply rejected = Api.tryOut(c, Map.of("shop.banner", "Sale"));
        assertThat(rejected.status()).isEqualTo(400);
        assertThat(rejected.json().path("violations").findValuesAsText("field")).containsExactly("trial");
        endSoon(c, "Last day").then().statusCode(400).body("violations.field", hasItem("until"));

        // when a change is to end, then a leader of this version ends it
        endSoon(a, "Last day").then().statusCode(200);
        assertThat(Api.readLinearizable(c, "shop.banner")).isEqualTo("Last day");
        Fleet.handOver(a, replicas);
        awaitBanner(c, "Sale");

        // when the last one is updated too, then it can do the same
        restart(c, CURRENT);
        assertThat(unable(c, "Welcome")).isZero();
        Fleet.handOver(c, replicas);
        endSoon(c, "Last day").then().statusCode(200);
        awaitBanner(a, "Welcome");
    }

    @Test
    void proposalsAreRejectedUntilAllReplicasKnowThem(Fleet fleet) {
        // given three replicas of the released version, of which one is replaced by an application that knows its callers
        List<Replica> replicas = fleet.running(released).inPlainText().found("a", "b", "c");
        Replica a = replicas.get(0);
        assumeUnknown(a, "proposals");
        a.stop();
        a.useApp(Path.of(ThreeReplicas.required("cluster.secured")));
        a.set("quarkus.raft-config.names.approval", "shop.*");
        a.set("quarkus.oidc.tenant-enabled", "false");
        a.set("ALICE_PASSWORD", "alice");
        a.start();
        Awaitility.await().atMost(Cluster.START_TIMEOUT).ignoreExceptions()
                .until(() -> byAlice(a).get(API + "status").jsonPath().getBoolean("caughtUp"));

        // then a change that needs approval is rejected, with the reason and the way out
        propose(a).then().statusCode(409).body("detail", containsString("feature level"))
                .body("detail", containsString("approval=none"));

        // when the others are updated too, then it waits for a second person
        restart(replicas.get(1), CURRENT);
        propose(a).then().statusCode(409);
        restart(replicas.get(2), CURRENT);
        propose(a).then().statusCode(202).body("proposal.by", is("alice"));
        assertThat(Api.at(replicas.get(2)).get(Api.property("shop.banner")).statusCode()).isEqualTo(404);
    }

    @Test
    void requestsThatTheReleasedVersionHasAnsweredAreRetriedOnThisOne(Fleet fleet) {
        // given writes of each kind with keys, which the released version has made
        List<Replica> replicas = foundWithSecrets(fleet);
        Replica a = replicas.get(0);
        Replica c = replicas.get(2);
        long earlier = Api.write(a, "shop.rolled-back", "earlier");
        Api.write(a, "shop.rolled-back", "later");
        List<KeyedRequest> requests = new ArrayList<>();
        requests.add(new KeyedRequest(a, "PUT", "properties/shop.plain", "plain"));
        requests.add(new KeyedRequest(a, "PUT", "properties/shop.password", "secret"));
        requests.add(new KeyedRequest(a, "PATCH", "properties?until=1h", "{\"shop.sale\": \"on\", \"shop.absent\": null}",
                "Content-Type", "application/merge-patch+json"));
        requests.add(new KeyedRequest(a, "PUT", "properties/shop.later?at=1h", "later"));
        requests.add(new KeyedRequest(a, "POST", "import", "shop.imported=1", "If-Match", "\"" + Api.revision(a) + "\""));
        requests.add(new KeyedRequest(a, "POST", "rollbacks",
                "{\"toRevision\": " + earlier + ", \"prefix\": \"shop.rolled-back\"}", "Content-Type", "application/json"));
        long revision = Api.revision(a);

        // when they are retried through this version, while the released one leads, then they get the first answers
        restart(a, CURRENT);
        Fleet.handOver(c, replicas);
        requests.forEach(it -> it.assertRepeatedAt(a));

        // and so they do when all replicas run this version
        restart(replicas.get(1), CURRENT);
        restart(c, CURRENT);
        requests.forEach(it -> it.assertRepeatedAt(c));
        assertThat(c.get(API + "properties").json().path("revision").longValue()).isEqualTo(revision);
    }

    @Test
    void aTemporaryPasswordEndsWhileReplicasRunBothVersions(Fleet fleet) throws IOException {
        // given an encrypted password, and three replicas, of which only one runs this version and does not lead
        List<Replica> replicas = foundWithSecrets(fleet);
        Replica a = replicas.get(0);
        Replica c = replicas.get(2);
        Api.write(c, "shop.password", "the lasting one");
        restart(a, CURRENT);
        Fleet.handOver(c, replicas);

        // when it gets a temporary value through this version, then the released one ends it
        writeTemporaryPassword(a);
        awaitLastingPassword(replicas);
        assertThat(Api.leader(a)).isEqualTo(c.id());

        // when it gets one through the released version, then it ends at the latest when this version leads
        writeTemporaryPassword(c);
        Fleet.handOver(a, replicas);
        awaitLastingPassword(replicas);

        // and the leaders have found the same state on all replicas, each time that they compared them
        assertThat(a.status().json().at("/secrets/unprotected").asInt(-1)).as("secrets in clear text").isZero();
        assertSame(replicas, "properties");
        for (Replica replica : replicas) {
            assertTakesPart(replica);
            assertThat(Files.readString(replica.log())).doesNotContainPattern("RAFTCFG0111[012]");
        }
    }

    /** Three replicas of the released version that encrypt secrets. Skips the test if that version has no plans. */
    private static List<Replica> foundWithSecrets(Fleet fleet) {
        List<Replica> replicas = fleet.running(released).inPlainText().with("secrets.key", Cluster.secret())
                .found("a", "b", "c");
        Assumptions.assumeTrue(replicas.get(0).get(API + "plans").isSuccess(), "This version has no plans.");
        return replicas;
    }

    private static void writeTemporaryPassword(Replica through) {
        Api.at(through).queryParam("until", "3s").header("If-Match", "*").contentType(ContentType.TEXT)
                .body("the temporary one").put(Api.property("shop.password")).then().statusCode(200);
        assertThat(password(through)).isEqualTo("the temporary one");
    }

    private static void awaitLastingPassword(List<Replica> replicas) {
        for (Replica replica : replicas) {
            Awaitility.await().atMost(Fleet.TIMEOUT).untilAsserted(() -> {
                assertThat(replica.get(API + "plans").json().get("plans")).as("the plans at %s", replica).isEmpty();
                assertThat(password(replica)).as("the password at %s", replica).isEqualTo("the lasting one");
            });
        }
    }

    /** As the application reads it. */
    private static String password(Replica at) {
        return at.get("/shop/config/password").body();
    }

    private static void assumeUnknown(Replica released, String route) {
        Assumptions.assumeTrue(Api.at(released).get(API + route).statusCode() == 404,
                "This version already has " + route + ".");
    }

    private static Response propose(Replica through) {
        return byAlice(through).contentType(ContentType.TEXT).body("Sale").put(Api.property("shop.banner"));
    }

    private static RequestSpecification byAlice(Replica replica) {
        return Api.at(replica).auth().preemptive().basic("alice", "alice");
    }

    /** Tries the banner, and returns how many replicas could not. */
    private static int unable(Replica through, String banner) {
        Reply reply = Api.tryOutIdly(through, Map.of("shop.banner", banner));
        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
        return reply.json().path("trial").path("unable").intValue();
    }

    private static Response endSoon(Replica through, String banner) {
        return Api.at(through).queryParam("until", "1s").contentType(ContentType.TEXT).body(banner)
                .put(Api.property("shop.banner"));
    }

    private static void awaitBanner(Replica at, String banner) {
        Awaitility.await().atMost(Fleet.TIMEOUT).until(() -> Api.readLinearizable(at, "shop.banner").equals(banner));
    }

    private static Response raiseFeatureLevel(Replica through, int level) {
        return Api.at(through).contentType(ContentType.JSON).body("{\"level\": " + level + "}").put(API + "feature-level");
    }

    /** The same under writes, which go through it again once it is ready, as behind a load balancer. */
    private static void restart(Replica replica, Path app, List<Replica> replicas, SteadyWrites writes) {
        assertTakesPart(replica);
        replica.stop();
        writes.awaitMore(20);
        writes.goThrough(replicas.stream().filter(it -> it != replica).toList());
        start(replica, app);
        writes.goThrough(replicas);
    }

    /** Stops it in order and starts it with another build. */
    private static void restart(Replica replica, Path app) {
        assertTakesPart(replica);
        replica.stop();
        start(replica, app);
    }

    private static void start(Replica replica, Path app) {
        replica.useApp(app);
        replica.start();
        replica.awaitReady(Cluster.START_TIMEOUT);
    }

    /** So that each version leads the other, and forwards writes to it, with and without a key. */
    private static void eachLeadsOnce(List<Replica> replicas) {
        for (Replica leader : replicas) {
            Fleet.handOver(leader, replicas);
            for (int i = 0; i < replicas.size(); i++) {
                Replica replica = replicas.get(i);
                Replica next = replicas.get((i + 1) % replicas.size());
                String value = "through " + replica + ", led by " + leader;
                long revision = Api.write(replica, "shop.banner", value);
                assertThat(Api.readLocal(next, "shop.banner", revision)).isEqualTo(value);
                new KeyedWrite("shop.news", value, replica).assertRepeatedAt(next);
            }
        }
    }

    private static void writeMoreThanLogsHold(List<Replica> replicas) {
        for (int i = 0; i < 3 * LARGE_PROPERTIES; i++) {
            Api.write(replicas.get(0), "shop.large-" + i % LARGE_PROPERTIES, i + "x".repeat(LARGE_VALUE_BYTES));
        }
        for (Replica replica : replicas) {
            Api.at(replica).contentType(ContentType.JSON).body("{\"nodeId\": \"" + replica + "\"}").post(API + "snapshots")
                    .then().statusCode(200);
        }
    }

    private static long snapshotsInstalled(Replica replica) throws IOException {
        return Files.readAllLines(replica.log()).stream().filter(it -> it.contains("caught up by a snapshot")).count();
    }

    private static void assertTakesPart(Replica replica) {
        JsonNode status = replica.status().json();
        assertThat(status.path("degraded").isNull()).as("%s takes part: %s", replica, status).isTrue();
    }

    /** @param what a list of the API; it has to fit on one page */
    private static void assertSame(List<Replica> replicas, String what) {
        long revision = replicas.stream().mapToLong(Api::revision).max().orElseThrow();
        String path = API + what + "?limit=1000&consistency=local&minRevision=" + revision;
        JsonNode expected = replicated(replicas.get(0).get(path));
        assertThat(expected.path(what)).as("%s", expected).isNotEmpty();
        for (Replica replica : replicas) {
            assertThat(replicated(replica.get(path))).as("%s at %s", what, replica).isEqualTo(expected);
        }
    }

    /** A replica only lists the trials that it has seen since its start. */
    private static JsonNode replicated(Reply list) {
        return ((ObjectNode) list.json()).without("tried");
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
            // eef403d4 has wrongly counted a property as created when its value was only planned.
            return json.at("/planned/kind").asText().equals("BEGIN")
                    ? ((ObjectNode) json).remove(List.of("createdRevision", "version"))
                    : json;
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
