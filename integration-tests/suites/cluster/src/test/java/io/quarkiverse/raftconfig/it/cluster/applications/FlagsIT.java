package io.quarkiverse.raftconfig.it.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/** Two instances of the application {@code orders} have flags. They follow a shop, which lacks that extension. */
@Tag("processes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FlagsIT {
    private static final Duration SOON = Duration.ofMinutes(2);

    private final Path directory = ThreeReplicas.directory(FlagsIT.class);
    private final Cluster cluster = Cluster.of(ThreeReplicas.app(), directory, LongLimits.JVM, 1);
    private final Replica shop = cluster.replicas().getFirst();
    private final Followers followers = new Followers(cluster, directory, LongLimits.JVM);
    private final List<Replica> orders = List.of(followers.make("orders-1"), followers.make("orders-2"));

    @BeforeAll
    void start() {
        shop.set("quarkus.raft-config.names.secret", "!flags.open-*");
        cluster.start();
        // No instance runs that could reject these. The shop takes the second one for a secret.
        write("broken", "120%");
        assertThat(shop.put("flags.new-api-token", "120%").status()).isEqualTo(201);
        for (Replica instance : orders) {
            instance.useApp(Path.of(System.getProperty("cluster.orders")));
            instance.set("quarkus.raft-config.application", "orders");
            instance.start();
        }
        orders.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
        awaitAll("missing", "FLAG_NOT_FOUND");
        awaitChecks();
    }

    /** A first check may take longer than a write waits for it. */
    private void awaitChecks() {
        await().atMost(SOON).until(() -> put("first?dryRun=true", "120%").status() == 422);
    }

    @AfterAll
    void stop() {
        followers.close();
        cluster.close();
    }

    @Test
    void bothInstancesAgreeOn100000UsersAndRaisingThePercentageDropsNobody() {
        write("checkout", "20%");
        awaitAll("checkout/events", "1");
        BitSet fifth = agreedUsers("checkout");

        write("checkout", "50%");
        awaitAll("checkout/events", "2");
        BitSet half = agreedUsers("checkout");

        assertThat(fifth.cardinality()).isBetween(19_500, 20_500);
        assertThat(half.cardinality()).isBetween(49_500, 50_500);
        assertThat(fifth.stream().filter(user -> !half.get(user))).isEmpty();
    }

    @Test
    void anOwnFlagWinsAgainstTheSharedOneAndSeesTheUserWhoHasLoggedIn() {
        assertThat(shop.put("flags.own", "true").status()).isEqualTo(201);
        awaitAll("own", "true");

        write("own", forAnn("on"));

        awaitAll("own", "false");
        String login = "Basic " + Base64.getEncoder().encodeToString("ann:ann".getBytes(StandardCharsets.UTF_8));
        assertThat(orders).extracting(it -> it.ask(SOON, "GET", "/flags/own", null, "Authorization", login).body())
                .containsOnly("true");
    }

    @Test
    void theFollowersRejectAWrongFlagWithItsReason() {
        Reply reply = put("wrong", forAnn("yes"));

        assertThat(reply.status()).as(reply.body()).isEqualTo(422);
        assertThat(reply.body()).contains("targeting.if[1] is not one of the variants");
        assertThat(put("open-api-token", "120%").status()).isEqualTo(422);
        assertThat(put("token-refresh", "flase").status()).as("though the shop takes it for a secret").isEqualTo(422);
    }

    @Test
    void aWrongFlagThatIsStoredAnywayFailsAlone() {
        // when the shop takes flags for secrets, then the followers check them too
        assertThat(shop.put("flags.old-api-token", "120%").status()).isEqualTo(422);
        write("password-reset", "true");

        // and only the wrong ones that were stored before fail, and the shop still hides the values
        awaitAll("password-reset", "true");
        awaitAll("new-api-token", "PARSE_ERROR");
        awaitAll("broken", "PARSE_ERROR");
        assertThat(orders.getFirst().log()).content().containsOnlyOnce("RAFTCFG05375: flags.new-api-token")
                .doesNotContain("120%");
        assertThat(shop.get("/raft-config/v1/properties/flags.new-api-token").body()).contains("new-api-token")
                .doesNotContain("120%");
    }

    @Test
    void aNewFlagWithASimilarNameGetsASuggestion() {
        write("gift-wrap", "true");
        awaitAll("gift-wrap", "true");

        assertThat(put("gift-warp", "true").json().path("didYouMean").asText()).isEqualTo("%orders.flags.gift-wrap");
        assertThat(put("gift-warp", "false").body()).doesNotContain("didYouMean");
    }

    @Test
    void theProviderIsStaleWhileTheStoreIsDown() {
        write("kept", "true");
        awaitAll("kept", "true");
        awaitAll("kept/state", "READY");

        shop.stop();
        try {
            awaitAll("kept/state", "STALE");
            assertThat(answers("kept")).containsOnly("true");
        } finally {
            shop.start();
            shop.awaitReady(Cluster.START_TIMEOUT);
        }

        awaitAll("kept/state", "READY");
        awaitChecks();
    }

    @Test
    void aTemporaryFlagEndsByItself() {
        write("sale", "false");
        awaitAll("sale/events", "1");

        write("sale?until=8s", "true");

        // One event for the start and one for the end. A slow test could miss the value between them.
        awaitAll("sale/events", "3");
        awaitAll("sale", "false");
    }

    @Test
    void aFlagIsWrittenAfterItsTrial() {
        Reply reply = withTrial("good", "10s", "/flags/good");

        assertThat(reply.status()).as(reply.body()).isEqualTo(201);
        awaitAll("good", "true");
    }

    @Test
    void aFlagThatMakesRequestsFailReachesOnlyOneInstance() {
        Reply reply = withTrial("bad", "30s", "/flags/bad/faulty");

        assertThat(reply.status()).as(reply.body()).isEqualTo(422);
        awaitAll("bad", "FLAG_NOT_FOUND");
        await().atMost(SOON).untilAsserted(() -> assertThat(answers("bad/events")).containsExactlyInAnyOrder("0", "2"));
    }

    /** Turns a flag on, while both instances get requests for {@code path}. */
    private Reply withTrial(String key, String duration, String path) {
        CompletableFuture<Reply> reply = CompletableFuture.supplyAsync(() -> put(key + "?trial=" + duration, "true"));
        await().atMost(SOON).pollInterval(Duration.ofMillis(50)).until(() -> {
            orders.forEach(it -> it.get(path));
            return reply.isDone();
        });
        return reply.join();
    }

    /** Uses each library of the rules, for native executables. */
    private static String forAnn(String variant) {
        return """
                {"state":"ENABLED","variants":{"on":true,"off":false},"defaultVariant":"off","targeting":{"if":[{"and":[
                  {"in":[{"var":"targetingKey"},["ann"]]},{"sem_ver":["1.2","^","1"]},{"fractional":[[true]]}]},"%s"]}}"""
                .formatted(variant);
    }

    private BitSet agreedUsers(String key) {
        List<String> answers = answers(key + "/users");
        assertThat(answers.get(1)).isEqualTo(answers.get(0));
        return BitSet.valueOf(Base64.getDecoder().decode(answers.get(0)));
    }

    private List<String> answers(String path) {
        return orders.stream().map(it -> it.ask(SOON, "GET", "/flags/" + path, null).body()).toList();
    }

    private void awaitAll(String path, String expected) {
        await().atMost(SOON).untilAsserted(() -> assertThat(answers(path)).containsOnly(expected));
    }

    private void write(String keyAndQuery, String value) {
        Reply reply = put(keyAndQuery, value);
        assertThat(reply.isSuccess()).as(reply.body()).isTrue();
    }

    private Reply put(String keyAndQuery, String value) {
        return shop.ask(SOON, "PUT", property(keyAndQuery), value);
    }

    private static String property(String key) {
        return "/raft-config/v1/properties/%25orders.flags." + key;
    }
}
