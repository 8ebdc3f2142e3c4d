package io.quarkiverse.raftconfig.it.cluster.applications;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas.directory;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas.required;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.oneOf;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.PaymentService;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Trials;
import io.quarkiverse.raftconfig.it.http.Reply;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;

/**
 * Three replicas and a follower with a {@code @ConfigScoped} bean whose constructor throws, hangs or is slow, and with a REST
 * client.
 */
@Tag("processes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LiveIT {
    private static final String OPENING = "drawer.opening";
    private static final String BANK = "quarkus.rest-client.bank.url";
    private static final String SIGN = "door.sign";
    private static final String THROWS = "-1s";
    private static final String HANGS = "1h";

    private final Path app = Path.of(required("cluster.live"));
    private final Cluster cluster = Cluster.of(app, directory(LiveIT.class), LongLimits.JVM_WITH_EXPIRING_LIMITS, 3);
    private final Followers followers = new Followers(cluster, directory(LiveIT.class), LongLimits.JVM_WITH_EXPIRING_LIMITS);
    private final List<Replica> all = new ArrayList<>(cluster.replicas());
    private final Replica writer = all.getFirst();
    private final String key = Cluster.secret();

    @BeforeAll
    void start() {
        cluster.replicas().forEach(this::encryptsTheSign);
        cluster.replicas().forEach(it -> it.set("quarkus.raft-config.followers.write", "drawer."));
        Replica follower = followers.make("follower");
        follower.useApp(app);
        encryptsTheSign(follower);
        follower.start();
        cluster.start();
        follower.awaitReady(Cluster.START_TIMEOUT);
        all.add(follower);
    }

    @AfterEach
    void removeTheOpening() {
        Requests.at(writer).delete(Requests.property(OPENING)).then().statusCode(oneOf(200, 404));
        awaitEverywhere("0", 0);
    }

    @AfterAll
    void close() {
        followers.close();
        cluster.close();
    }

    @Test
    void callersKeepTheOldInstanceAndATrialKeepsTheValueOut() throws IOException {
        long revision = writer.api().revision();
        Map<Replica, Long> failures = all.stream().collect(Collectors.toMap(it -> it, LiveIT::failedCreations));

        // when a value is tried with which the constructor throws, then one instance sees it, and it is not stored
        Reply thrown = Trials.tryOutIdly(writer, Map.of(OPENING, THROWS));
        assertThat(thrown.status()).as(thrown.body()).isEqualTo(422);
        assertThat(thrown.body()).contains("can't use the new values in", "Drawer");
        assertThat(all).filteredOn(it -> failedCreations(it) > failures.getOrDefault(it, 0L)).hasSize(1);

        // and the same if it hangs
        Reply hung = Trials.tryOutIdly(writer, Map.of(OPENING, HANGS));
        assertThat(hung.status()).as(hung.body()).isEqualTo(422);
        assertThat(hung.body()).contains("is still creating", "Drawer");
        assertThat(writer.api().revision()).isEqualTo(revision);
        awaitEverywhere("0", 0);

        // when it is only a little slow, then the value is stored
        Reply slow = Trials.tryOutIdly(writer, Map.of(OPENING, "500ms"));
        assertThat(slow.status()).as(slow.body()).isEqualTo(200);
        awaitEverywhere("500", 0);

        // when such values are written without a trial, then each instance serves with the old one, and reports it
        writer.api().write(OPENING, THROWS);
        awaitEverywhere("500", 1);
        writer.api().write(OPENING, "2h");
        await().atMost(Cluster.START_TIMEOUT)
                .until(() -> all.stream().allMatch(it -> it.logTail(20).contains("opens in PT2H")));
        all.forEach(it -> assertThat(it.get("/drawer").body()).isEqualTo("500"));

        // and the correction arrives, though it is slow and the former constructor still hangs
        writer.api().write(OPENING, "2s");
        awaitEverywhere("2000", 0);
        for (Replica replica : all) {
            assertThat(Files.readString(replica.log())).doesNotContain("a drawer can't open");
        }
    }

    @Test
    void aWriteWaitsForTheBeansOfAllMembersAndNamesThoseThatFail() {
        List<Replica> members = cluster.replicas();
        String[] ids = members.stream().map(Replica::id).toArray(String[]::new);

        // when a constructor is slow, then each member has the new instance when the response comes
        assertThat(awaited(writer, "1s").getList("appliedOn")).containsExactlyInAnyOrder((Object[]) ids);
        members.forEach(it -> assertThat(it.get("/drawer").body()).isEqualTo("1000"));

        // when it throws, then no member uses the write, and each node names its bean
        JsonPath rejected = awaited(writer, THROWS);
        assertThat(rejected.getList("appliedOn")).isEmpty();
        assertThat(rejected.getList("rejectedBy.node", String.class))
                .containsExactlyInAnyOrderElementsOf(all.stream().map(Replica::id).toList());
        assertThat(rejected.getList("rejectedBy.place", String.class)).allMatch(it -> it.endsWith(".Drawer"));
        for (String id : ids) {
            JsonPath effective = Requests.at(writer).get("/raft-config/v1/nodes/" + id + "/effective?prefix=" + OPENING)
                    .jsonPath();
            assertThat(effective.getList("properties.effective")).containsExactly(false);
        }

        // and a follower waits for its own beans
        Replica follower = all.get(members.size());
        assertThat(awaited(follower, "1500ms").getMap("$")).doesNotContainKeys("notYetOn", "rejectedBy");
        assertThat(follower.get("/drawer").body()).isEqualTo("1500");
        assertThat(awaited(follower, THROWS).getList("rejectedBy.node")).containsExactly(follower.id());
    }

    private static JsonPath awaited(Replica through, String opening) {
        return Requests.at(through).queryParam("await", "applied").queryParam("timeout", "60s").contentType(ContentType.TEXT)
                .body(opening).put(Requests.property(OPENING)).then().statusCode(oneOf(200, 201)).extract().jsonPath();
    }

    @Test
    void aWrongAddressOfAClientReachesOneReplica() {
        // given payments at each replica
        try (PaymentService bank = new PaymentService()) {
            writer.api().write(BANK, bank.good());
            await().atMost(Cluster.START_TIMEOUT).until(() -> failing().isEmpty());

            // when an address is tried at which there is no bank
            CompletableFuture<Reply> trial = CompletableFuture
                    .supplyAsync(() -> Trials.tryOut(writer, Map.of(BANK, bank.wrong())));
            Set<Replica> harmed = new HashSet<>();
            while (!trial.isDone()) {
                harmed.addAll(failing());
            }

            // then only one has failed payments, and the address is not stored
            assertThat(trial.join().status()).as(trial.join().body()).isEqualTo(422);
            assertThat(harmed).hasSize(1);
            await().atMost(Cluster.START_TIMEOUT).until(() -> failing().isEmpty());
        }
    }

    @Test
    void anEncryptedSecretAndARestoredBackupReachTheBeans(@TempDir Path directory) {
        // given a secret that each bean has, a size of the pool, and a backup that does not show the secret
        writer.api().write(SIGN, "only for members");
        writer.api().write("quarkus.datasource.jdbc.max-size", "6");
        all.forEach(it -> awaitProbe(it, "bean", "only for members"));
        byte[] backup = Requests.at(writer).get("/raft-config/v1/backup").then().statusCode(200).extract().asByteArray();
        assertThat(backup).asString(StandardCharsets.ISO_8859_1).contains(SIGN).doesNotContain("only for members");

        try (Cluster other = Cluster.of(app, directory, LongLimits.JVM, 1)) {
            // when it is restored into a running application
            Replica restored = other.replicas().getFirst();
            encryptsTheSign(restored);
            other.start();
            awaitProbe(restored, "bean", "Hello");
            Requests.at(restored).contentType(ContentType.BINARY).body(backup).post("/raft-config/v1/restore").then()
                    .statusCode(200);

            // then its bean and its pool follow
            awaitProbe(restored, "bean", "only for members");
            awaitProbe(restored, "pool", "6");
        }
    }

    private static long failedCreations(Replica replica) {
        return replica.logTail(Integer.MAX_VALUE).lines().filter(it -> it.contains("RAFTCFG05307")).count();
    }

    private void encryptsTheSign(Replica replica) {
        replica.set("quarkus.raft-config.names.secret", SIGN);
        replica.set("quarkus.raft-config.secrets.key", key);
    }

    private static void awaitProbe(Replica replica, String probe, String value) {
        await().atMost(Cluster.START_TIMEOUT).until(() -> replica.get("/probes/" + probe).body(), value::equals);
    }

    private List<Replica> failing() {
        return all.stream().filter(it -> !it.get("/till/pay").isSuccess()).toList();
    }

    private void awaitEverywhere(String millis, int stale) {
        await().atMost(Cluster.START_TIMEOUT).untilAsserted(() -> {
            for (Replica replica : all) {
                assertThat(replica.get("/drawer").body()).as(replica.id()).isEqualTo(millis);
                assertThat(replica.status().json().get("stale")).as(replica.id()).hasSize(stale);
            }
        });
    }
}
