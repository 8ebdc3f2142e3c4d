package io.quarkiverse.raftconfig.rest.access;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.not;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import jakarta.inject.Inject;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.rest.http.SmallHeap;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;

/** Olga of orders uses up what the teams share, through the HTTP API. Bill of billing goes on. */
@Tag("slow")
class NeighboursTest {
    private static final String API = "/raft-config/v1/";
    private static final int REVISIONS = 80;
    private static final int WATCHES = 4;

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = Logins.required(
            new QuarkusUnitTest().withApplicationRoot(jar -> jar.addClasses(Logins.class, Ports.class, SmallHeap.class)),
            Map.of("root", "raft-config-admin", "olga", "team-orders", "otto", "team-orders", "bill", "team-billing"))
            .overrideConfigKey("quarkus.raft-config.application", "store")
            .overrideConfigKey("quarkus.raft-config.embedded", "false")
            .overrideConfigKey("quarkus.raft-config.node-id", "a")
            .overrideConfigKey("quarkus.raft-config.peer.secret", "the secret of the peers of this test")
            .overrideConfigKey("quarkus.raft-config.followers.host", "127.0.0.1")
            .overrideConfigKey("quarkus.raft-config.followers.port", Integer.toString(Ports.free()))
            .overrideConfigKey("quarkus.raft-config.history.revisions", Integer.toString(REVISIONS))
            .overrideConfigKey("quarkus.raft-config.limits.watches", Integer.toString(WATCHES))
            .overrideConfigKey("quarkus.raft-config.limits.application-size", "64K")
            .overrideConfigKey("quarkus.raft-config.rights.applications.own", "team-{application}");

    @Inject
    ConfigStore store;

    private long first;
    private long second;

    @BeforeEach
    void billingHasChangedAValue() {
        first = store.put("%billing.fee", "1").revision();
        second = store.put("%billing.fee", "2").revision();
    }

    @Test
    void anExportCanBeImportedAgainUnlessItsOwnTeamHasWrittenSince() {
        String eTag = byBill().get(API + "export").header("ETag");
        ordersFillsTheHistory();

        long imported = importFee(eTag, "key").then().statusCode(200).extract().jsonPath().getLong("revision");

        ordersFillsTheHistory();
        importFee(eTag, "key").then().statusCode(200).body("revision", equalTo((int) imported));
        importFee(eTag, "another-key").then().statusCode(412);
    }

    private static Response importFee(String eTag, String key) {
        return byBill().header("If-Match", eTag).header("Idempotency-Key", key).contentType("text/plain")
                .body("fee=3").post(API + "import");
    }

    @Test
    void aRollbackAPatchAndARetirementExpectOnlyTheirApplication() {
        ordersFillsTheHistory();
        Response rolledBack = ifMatch(second).contentType("application/json").body("{\"toRevision\": " + first + "}")
                .post(API + "rollbacks");
        rolledBack.then().statusCode(201).body("changes.value", contains("1"));

        store.put("%orders.x", "1");
        Response patched = ifMatch(rolledBack.jsonPath().getLong("revision")).contentType("application/merge-patch+json")
                .body("{\"fee\": \"3\"}").patch(API + "properties");
        patched.then().statusCode(200);

        store.put("%orders.x", "1");
        by("bill").header("If-Match", "\"" + second + "\"").delete(API + "applications/billing").then().statusCode(412);
        by("bill").header("If-Match", patched.header("ETag")).delete(API + "applications/billing").then().statusCode(200);
    }

    @Test
    void theReadsOfAnApplicationGoBackAsFarAsItsOwnHistory() {
        ordersFillsTheHistory();

        byBill().get(API + "properties/fee?revision=" + first).then().body("value", equalTo("1"));
        byBill().get(API + "properties?revision=" + first).then().body("properties.value", contains("1"));
        byBill().get(API + "export?revision=" + first).then().body(containsString("fee=1"));
        byBill().get(API + "diff?from=" + first).then().body("changes.value", contains("2"));
        byBill().get(API + "revisions?limit=2").then().body("revisions.revision", contains((int) second, (int) first));
        byBill().get(API + "revisions/" + first).then().statusCode(200);
        byBill().get(API + "revisions/" + (second + 1)).then().statusCode(404);
        byBill().get(API + "properties/fee/history").then().body("revisions[1].revision", equalTo((int) first));

        by("bill").get(API + "revisions?limit=2").then().body("revisions.revision", contains((int) second, (int) first));

        // The state of all is not shown with a part missing.
        by("root").get(API + "properties?revision=" + first).then().statusCode(410);
        by("olga").get(API + "properties?application=orders&revision=" + first).then().statusCode(410);
    }

    @Test
    void aTeamThatHoldsAllWatchesLeavesRoomForAnotherAndForAnAdministrator() throws IOException {
        List<HttpURLConnection> watches = new ArrayList<>();
        try {
            List<Integer> statuses = new ArrayList<>();
            for (String user : List.of("olga", "olga", "olga", "olga", "olga", "otto", "bill", "root")) {
                watches.add(watch(user));
                statuses.add(watches.getLast().getResponseCode());
            }

            assertThat(statuses).containsExactly(200, 200, 200, 200, 429, 429, 200, 200);
        } finally {
            watches.forEach(HttpURLConnection::disconnect);
        }
    }

    private static HttpURLConnection watch(String user) throws IOException {
        HttpURLConnection watch = (HttpURLConnection) URI.create("http://localhost:" + RestAssured.port + API + "watch").toURL()
                .openConnection();
        watch.setRequestProperty("Accept", "text/event-stream");
        watch.setRequestProperty("Authorization", basic(user));
        return watch;
    }

    @Test
    void stalledExportsOfATeamBlockNeitherAnotherTeamNorTheBackup() throws IOException {
        // given 9 MB of shared values, and two exports of them that Olga does not read
        List<String> names = IntStream.range(0, 150).mapToObj(i -> "large." + i).toList();
        names.forEach(name -> store.put(name, "x".repeat(60_000)));
        try (Socket one = stalledExport("olga"); Socket two = stalledExport("olga")) {
            assertThat(List.of(one.getInputStream().read(), two.getInputStream().read())).containsOnly((int) 'H');

            // then her team gets no third one, but all small responses, and the others get large ones
            by("otto").get(API + "export").then().statusCode(429);
            by("otto").get(API + "export?application=orders").then().statusCode(200);
            by("otto").get(API + "proposals").then().statusCode(200);
            try (Socket third = stalledExport("bill")) {
                assertThat(new String(third.getInputStream().readNBytes(12), StandardCharsets.UTF_8)).endsWith("200");
                by("root").get(API + "backup").then().statusCode(200);
            }
        } finally {
            names.forEach(store::delete);
        }
    }

    private static Socket stalledExport(String user) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(4_096);
        socket.connect(new InetSocketAddress("localhost", RestAssured.port));
        socket.getOutputStream().write(("GET " + API + "export HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + basic(user)
                + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static String basic(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + user).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aTeamSeesHowMuchRoomItUses() {
        store.put("%orders.large", "x".repeat(60_000));

        by("olga").get(API + "applications").then().body("sizes.application", contains("orders"))
                .body("sizes.bytesMax", contains(65_536)).body("sizes.nearlyFull", contains(true));
        by("bill").get(API + "applications").then().body("sizes.application", contains("billing"))
                .body("sizes.nearlyFull", contains(false));
    }

    @Test
    void parallelRequestsCreateNoMoreThanTwentyTokens() {
        ExecutorService threads = Executors.newFixedThreadPool(33);
        try {
            List<CompletableFuture<Integer>> statuses = Stream.generate(() -> CompletableFuture.supplyAsync(
                    () -> by("olga").post(API + "applications/orders/tokens?timeout=60s").statusCode(), threads)).limit(33)
                    .toList();

            assertThat(statuses.stream().map(CompletableFuture::join)
                    .collect(Collectors.groupingBy(it -> it, Collectors.counting())))
                    .isEqualTo(Map.of(201, 20L, 409, 13L));
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void aSpringApplicationOfATeamGetsItsOwnAndTheSharedValues() {
        store.apply(Changes.none().put("vat", "19").put("%orders.stock.size", "1"));

        by("bill").get(API + "spring/billing/prod,billing").then().statusCode(200)
                .body("propertySources.source", contains(Map.of("fee", "2"), Map.of(), Map.of("vat", "19")))
                .body(not(containsString("stock")));
        by("bill").get(API + "spring/billing/orders").then().statusCode(403);
    }

    private void ordersFillsTheHistory() {
        for (int i = 0; i <= REVISIONS; i++) {
            store.put("%orders.x", String.valueOf(i));
        }
    }

    private static RequestSpecification ifMatch(long revision) {
        return byBill().header("If-Match", "\"" + revision + "\"");
    }

    private static RequestSpecification byBill() {
        return by("bill").queryParam("application", "billing");
    }

    private static RequestSpecification by(String user) {
        return given().auth().preemptive().basic(user, user);
    }
}
