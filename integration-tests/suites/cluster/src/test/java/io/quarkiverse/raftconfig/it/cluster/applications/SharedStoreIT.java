package io.quarkiverse.raftconfig.it.cluster.applications;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.API;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.DRY_RUN;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.accepted;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.complete;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.named;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.rejected;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.texts;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.PaymentService;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SharedStore;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.cluster.network.Relay;
import io.quarkiverse.raftconfig.it.http.Reply;
import io.restassured.http.ContentType;

/** The followers of a {@link SharedStore} are as safe as members, though all requests go to members of another application. */
@Tag("processes")
class SharedStoreIT {
    private static final String BANK = "quarkus.rest-client.bank.url";
    private static final String POOL = "quarkus.datasource.jdbc.max-size";

    private static SharedStore store;
    private static Operator operator;

    @BeforeAll
    static void start() throws IOException {
        store = new SharedStore(ThreeReplicas.directory(SharedStoreIT.class));
        operator = store.operators.getFirst();
        store.start();
    }

    @AfterAll
    static void stop() {
        store.close();
    }

    @BeforeEach
    void reset() {
        store.reset();
    }

    @Test
    void eachApplicationGetsItsOwnValues() {
        // when two applications get own values, beside those for a profile in the store and in their files
        JsonNode written = accepted(
                operator.checkedWrite("%orders." + POOL + "=7", "%billing." + POOL + "=9", "%orders.hours.opens=6"));
        operator.write("%prod.hours.opens=10");

        // then each build uses them at once
        assertThat(written.findValuesAsText("effect")).containsOnly("live");
        assertThat(written.findValues("inactiveProfile")).isEmpty();
        awaitProbe(store.orders, "pool", "7");
        awaitProbe(store.billing, "pool", "9");
        awaitProbe(List.of(store.reports), "pool", "4");
        awaitProbe(store.billing, "mapping", "10");
        awaitProbe(store.orders, "mapping", "6");

        // and nobody can redirect the clients of all, or store other settings of Quarkus
        rejected(operator.verdict(BANK + "=http://127.0.0.1:1"));
        rejected(operator.verdict("%prod." + BANK + "=http://127.0.0.1:1"));
        rejected(operator.verdict("%orders.quarkus.http.port=1"));
        rejected(operator.patch("unknown=accept", "%orders.quarkus.http.auth.basic=true"));
    }

    @ParameterizedTest
    @CsvSource({ "jobs.report, banana, Jobs#report", "jobs.tick, 0 0 98765 * * ?, Jobs#tick",
            "hours.opens, banana, whole number",
            "hours.holidays.easter.opens, 98765, closes", "quarkus.datasource.jdbc.min-size, 98765, max-size",
            "stock.patience, banana, read-timeout", BANK + ", two bananas, bank" })
    void aValueThatPreventsTheStartIsRejectedWithoutBeingShown(String name, String value, String reason) {
        Map.of("%orders.", "orders", "%reports.", SharedStore.REPORTS)
                .forEach((prefix, application) -> assertThat(rejected(operator.checkedWrite(prefix + name + "=" + value)))
                        .contains("the application " + application, reason).doesNotContain("banana", "98765", "billing"));
        assertThat(operator.get("properties").path("properties")).isEmpty();
    }

    @Test
    void aValueThatOnlyOneBuildCanUseIsRejectedWithTheNameOfTheOther() {
        for (Operator each : store.operators) {
            assertThat(rejected(each.checkedWrite("%orders.door.sign=Welcome"))).containsOnlyOnce("(build ")
                    .contains("orders (build " + build(store.nextOrders, "prod") + ")");
            assertThat(rejected(each.checkedWrite("%billing.quarkus.datasource.jdbc.min-size=3"))).containsOnlyOnce("(build ")
                    .contains("billing (build " + build(store.billing.get(1), "small-prod") + ")");
            accepted(each.verdict("%billing.door.sign=Welcome", "%orders.quarkus.datasource.jdbc.min-size=3"));
        }
    }

    @ParameterizedTest
    @CsvSource({ "hours.opnes=8", "quarkus.rest-client.bnak.url=http://127.0.0.1:1" })
    void anUnknownNameIsStoredOnlyOnRequest(String change) {
        assertThat(rejected(operator.checkedWrite("%orders." + change))).contains("the application orders", "unknown=accept");

        JsonNode stored = accepted(complete(() -> operator.patch("unknown=accept", "%orders." + change)));

        assertThat(stored.findValuesAsText("effect")).containsExactly("unused");
        // It keeps no other name from changing.
        accepted(operator.verdict("%orders.hours.opens=8", "%orders." + POOL + "=5"));
        // With a parent profile, it has always been accepted.
        assertThat(operator.usage("%reports." + change).path("effect").asText()).isEqualTo("unused");
    }

    @Test
    void aSecretThatTheMembersWouldShowIsRejected() {
        for (String name : List.of("%orders.hours.alarm", "hours.alarm", "%reports.hours.alarm")) {
            assertThat(rejected(operator.verdict(name + "=canary"))).contains("names.secret").doesNotContain("canary");
        }
    }

    @Test
    void theResponseSaysWhoUsesASharedName() {
        // given an own value of one application
        operator.write("%orders.till.debit=1");
        UUID key = UUID.randomUUID();

        // when the shared one is written after a dry run, and retried through the other member
        JsonNode dryRun = operator.usage("till.debit=2");
        JsonNode users = dryRun.path("usedBy");
        JsonNode written = accepted(complete(() -> operator.patchWithKey(key, "", "till.debit=2")));
        // A retry lists a deployed value until the application has received the new one.
        JsonNode retried = soon().until(
                () -> accepted(complete(() -> store.operators.get(1).patchWithKey(key, "", "till.debit=2"))),
                it -> it.findValues("replaces").isEmpty());

        // then each response lists the applications, and what overrides the value in one of them
        assertThat(users.findValuesAsText("application")).containsExactly("billing", "orders", SharedStore.REPORTS);
        assertThat(users).extracting(it -> it.at("/shadowedBy/name").asText()).containsExactly("", "%orders.till.debit", "");
        assertThat(written.at("/changes/0/effect").asText()).isEqualTo("live");
        assertThat(written.at("/changes/0/usedBy")).isEqualTo(users);
        assertThat(dryRun.path("replaces")).isNotEmpty();
        // If an application was late, that response is from a retry too.
        ((ObjectNode) written.at("/changes/0")).remove("replaces");
        assertThat(retried).isEqualTo(written);
    }

    @Test
    void hintsComeFromTheApplication() {
        assertThat(operator.usage("%orders.till.debt=1").path("didYouMean").asText()).endsWith("till.debit");
        assertThat(operator.usage("%orders.orders.database=other").path("effect").asText()).isEqualTo("restart");
        // The members declare it as a number.
        assertThat(operator.usage("%orders.shop.discount-percent=much").path("usedBy")).isEmpty();

        JsonNode users = operator.usage("%billing.till.credit=1").path("usedBy");
        assertThat(users).hasSize(2).filteredOn(it -> it.has("shadowedBy")).singleElement().asString()
                .contains("small", "EnvConfigSource").doesNotContain("424242");
    }

    @Test
    void aRemovalIsCheckedToo() {
        // given own values that hide shared ones which their application can't use, and an element of a mapping
        accepted(operator.patch("await=applied", "%orders.door.sign=1", "%orders.jobs.report=1h", "%billing.jobs.report=1h",
                "%reports.jobs.report=1h", "%orders.hours.holidays.easter.opens=10",
                "%orders.hours.holidays.easter.closes=12"));
        operator.write("door.sign=banana", "jobs.report=banana");

        // then none of them can be removed alone
        for (String name : List.of("%orders.door.sign", "%orders.jobs.report", "%reports.jobs.report",
                "%orders.hours.holidays.easter.closes")) {
            assertThat(rejected(operator.checkedWrite(name))).contains("the application").doesNotContain("banana", "billing");
        }
        accepted(operator.verdict("%orders.jobs.report", "jobs.report"));
    }

    @Test
    void aWrongAddressReachesOneInstanceOfEachBuildOfOneApplication() {
        try (PaymentService bank = new PaymentService()) {
            // given payments in all applications
            operator.write("%orders." + BANK + "=" + bank.good(), "%billing." + BANK + "=" + bank.otherGood(),
                    "%reports." + BANK + "=" + bank.good());
            Set<Replica> harmed = new HashSet<>();

            // when an address is tried at which there is no bank
            Reply wrong = tryWithPayments("30s", "%orders." + BANK + "=" + bank.wrong(), harmed);

            // then it is not stored
            assertThat(rejected(wrong)).contains("was tried", "orders").doesNotContain(bank.wrong(), "billing");
            assertThat(harmed).isNotEmpty().isSubsetOf(store.orders).filteredOn(it -> !it.equals(store.nextOrders))
                    .hasSizeLessThan(2);

            // and a good one is
            JsonNode good = accepted(tryWithPayments("10s", "%orders." + BANK + "=" + bank.otherGood(), harmed));
            assertThat(good.path("trial").toString()).contains("HTTP requests").doesNotContain("billing");
            assertThat(harmed).isEmpty();
        }
    }

    /** Repeats a trial that has lost a slow instance. */
    private Reply tryWithPayments(String duration, String change, Set<Replica> harmed) {
        return soon().until(() -> {
            soon().until(SharedStoreIT::failing, List::isEmpty);
            harmed.clear();
            CompletableFuture<Reply> trial = CompletableFuture.supplyAsync(() -> operator.patch("trial=" + duration, change));
            while (!trial.isDone()) {
                harmed.addAll(failing());
            }
            return trial.join();
        }, it -> it.status() != 409);
    }

    private static List<Replica> failing() {
        List<CompletableFuture<Reply>> payments = store.instances().stream()
                .map(it -> CompletableFuture.supplyAsync(() -> it.get("/till/pay"), task -> Relay.daemon(task, "payment")))
                .toList();
        return store.instances().stream().filter(it -> !payments.get(store.instances().indexOf(it)).join().isSuccess())
                .toList();
    }

    @Test
    void theFileOfAnApplicationIsImportedAsItIs() {
        String used = "hours.opens=7\n%prod.hours.opens=8\n%dev.hours.opens=noon\n" + POOL + "=6\n" + BANK
                + "=http://127.0.0.1:1\n";
        String refused = "quarkus.http.port=1\njobs.report=banana\nhours.opnes=8\nhours.holidays.easter.opens=10\n";
        String strict = "application=orders&drift=overwrite&unused=reject&" + DRY_RUN;

        // when unused names are rejected, then the application decides which these are
        accepted(complete(() -> operator.importFile(strict, used)));
        assertThat(rejected(complete(() -> operator.importFile(strict, used + "till.debt=1")))).contains("%orders.till.debt",
                "till.debit");
        assertThat(rejected(complete(() -> operator.importFile(strict, "shop.banner=of the members"))))
                .contains("the application orders");

        // when refused ones are skipped, then so are those that it rejects. It is asked several times, and may be late once
        soon().untilAsserted(() -> {
            store.reset();
            assertThat(accepted(operator.importFile("application=orders&drift=overwrite&skip=refused", used + refused))
                    .path("skipped")
                    .valueStream().map(it -> it.path("name").asText()))
                    .containsExactlyInAnyOrder("%orders.quarkus.http.port", "%orders.jobs.report", "%orders.hours.opnes",
                            "%orders.hours.holidays.easter.opens");
        });
        awaitProbe(store.orders, "mapping", "8");
        awaitProbe(store.orders, "pool", "6");

        // and its export is a file with the same values
        String exported = operator.member().get(API + "export?application=orders").body();
        assertThat(exported.lines()).contains("hours.opens=8", POOL + "=6");
        assertThat(accepted(operator.importFile("application=orders&mode=replace", exported)).path("changes")).isEmpty();
    }

    @Test
    void anOwnSettingIsPlannedAndRolledBack() {
        String pool = "%orders." + POOL;
        long first = operator.write(pool + "=5");

        // when it is planned, then it is checked, and begins and ends in time
        rejected(complete(() -> operator.patch("at=1h&" + DRY_RUN, pool + "=0")));
        accepted(operator.patch("at=1s", pool + "=6"));
        awaitProbe(store.orders, "pool", "6");
        accepted(operator.patch("until=1h", pool + "=8"));
        awaitProbe(store.orders, "pool", "8");
        // The pool could not start after the end of the temporary value.
        rejected(operator.verdict("%orders.quarkus.datasource.jdbc.min-size=7"));
        accepted(operator.patch("until=1s", pool + "=8"));
        awaitProbe(store.orders, "pool", "6");

        // when it is rolled back, then the pools follow
        accepted(operator.rollBack(first));
        awaitProbe(store.orders, "pool", "5");
    }

    @Test
    void anOwnSettingIsRestoredWhileItsApplicationIsDown(@TempDir Path directory) {
        operator.write("%orders." + POOL + "=5");
        byte[] backup = Requests.at(operator.member()).get(API + "backup").then().statusCode(200).extract().asByteArray();

        try (Cluster other = Cluster.of(ThreeReplicas.app(), directory, LongLimits.JVM, 1)) {
            Replica restored = other.replicas().getFirst();
            restored.set(SharedStore.SETTING + "followers.settings", "true");
            other.start();
            Requests.at(restored).contentType(ContentType.BINARY).body(backup).post(API + "restore").then().statusCode(200);

            assertThat(restored.api().readLinearizable("%orders." + POOL)).isEqualTo("5");
        }
    }

    @Test
    void eachMemberListsWhoNeedsARestartAndWhichBeansHaveFailed() {
        // when one application gets a value that it reads at the start, and one with which a constructor throws
        store.orders.forEach(it -> it.get("/drawer"));
        long revision = operator.write("%orders.orders.database=other", "%orders.drawer.opening=-98765s");

        // then the list shows both for each of its builds, and for no other application
        for (Operator each : store.operators) {
            soon().untilAsserted(() -> {
                JsonNode orders = each.application("orders");
                assertThat(orders.path("lowestRevision").asLong()).isEqualTo(revision);
                assertThat(orders.path("builds")).extracting(it -> it.path("instances").asInt()).containsExactlyInAnyOrder(2,
                        1);
                assertThat(orders.path("builds")).flatMap(it -> texts(it.at("/restartPending/nodes")))
                        .containsExactlyInAnyOrder("orders-1", "orders-2", "orders-next");
                assertThat(orders.path("builds")).allSatisfy(build -> {
                    assertThat(texts(build.at("/restartPending/names"))).containsExactly("orders.database");
                    assertThat(build.at("/failed/0/place").asText()).endsWith("Drawer");
                    assertThat(build.at("/failed/0/instances")).isEqualTo(build.path("instances"));
                });
            });
            assertThat(each.application("orders").toString()).doesNotContain("98765", "PT-");
            assertThat(each.application("shop").path("instances").asInt()).isEqualTo(2);
            awaitHealthy(each, "billing");
            JsonNode opening = each.get("applications/orders/effective?prefix=drawer.").at("/properties/0");
            assertThat(opening.path("effective").asBoolean(true)).isFalse();
            assertThat(opening.at("/rejectedBy/0/place").asText()).endsWith("Drawer");
        }

        // when the values are removed, then so are the entries
        store.reset();
        awaitHealthy(operator, "orders");
    }

    private static void awaitHealthy(Operator operator, String application) {
        soon().untilAsserted(() -> assertThat(operator.application(application).path("builds")).hasSize(2)
                .allMatch(it -> it.path("failed").isEmpty() && it.at("/restartPending/instances").asInt() == 0));
    }

    @Test
    void eachMemberShowsTheSchemaAndTheEffectiveValuesOfABuild() {
        accepted(operator.patch("await=applied", "till.debit=1", "%billing.till.debit=2", "%billing.till.credit=3",
                "%orders.till.debit=4"));

        for (Operator each : store.operators) {
            for (Replica instance : store.orders) {
                assertThat(each.get("applications/orders/schema?build=" + build(instance, "prod")).path("declarations"))
                        .isNotEmpty().isEqualTo(instance.get(API + "schema").json().path("declarations"));
            }
            JsonNode properties = each.get("applications/billing/effective?build=" + build(store.billing.get(1), "small-prod"))
                    .path("properties");
            assertThat(properties).extracting(it -> it.path("name").asText() + " " + it.path("effective"))
                    .containsExactly("%billing.till.credit false", "%billing.till.debit true", "till.debit false");
            assertThat(named("%billing.till.credit", properties).toString()).contains("EnvConfigSource")
                    .doesNotContain("424242");
            for (String path : List.of("nobody/schema", "unknown/effective", "orders/schema?build=none",
                    "a.b%25%0A/effective")) {
                assertThat(each.member().get(API + "applications/" + path).status()).as(path).isEqualTo(404);
            }
        }
    }

    @Test
    void aFaultyApplicationBlocksNoOtherOne() throws IOException {
        try (Replica faulty = store.startFaulty()) {
            // when it rejects one shared value after the other, then a caller can overrule it
            rejected(operator.verdict("%faulty.shop.banner=Sale"));
            for (int i = 0; i < 10; i++) {
                assertThat(rejected(operator.checkedWrite("shop.banner=Sale"))).contains("faulty");
            }
            assertThat(rejected(operator.patch("", "shop.banner=Sale"))).contains("faulty");
            assertThat(texts(accepted(operator.patch("unchecked=accept", "shop.banner=Sale")).path("unchecked")))
                    .contains("faulty");

            // but not for its own names, and the others still check theirs and the shared ones
            rejected(operator.checkedWrite("%faulty.shop.banner=Sale"));
            rejected(operator.checkedWrite("hours.opens=noon"));
            accepted(operator.checkedWrite("%orders.shop.banner=Sale"));

            // when it hangs, then a write goes on without its answer, and does not wait for its connection to end
            for (String change : List.of("shop.banner=1", "%faulty.shop.banner=1")) {
                pauseAgain(faulty);
                assertThat(texts(accepted(operator.patch("", change)).path("unchecked"))).contains("faulty");
                assertThat(operator.application("faulty").path("instances").asInt()).isOne();
            }

            // and the trial of another application passes, also if it is killed meanwhile
            pauseAgain(faulty);
            assertPassesWithoutFaulty("2");
            pauseAgain(faulty);
            CompletableFuture<Void> trial = CompletableFuture.runAsync(() -> assertPassesWithoutFaulty("3"));
            soon().until(() -> trial.isDone() || store.nextOrders.get("/probes/bean").body().equals("3"));
            faulty.kill();
            trial.join();
        }

        // when no instance runs, then its values are stored unchecked, unless the import is strict
        soon().until(() -> operator.application("faulty").isMissingNode());
        JsonNode written = accepted(operator.patch("", "%faulty.shop.discount-percent=much", "%faulty." + POOL + "=5"));
        assertThat(texts(written.path("unchecked"))).containsExactly("faulty");
        assertThat(written.findValues("usedBy")).hasSize(2).allMatch(JsonNode::isEmpty);
        assertThat(rejected(operator.importFile("application=faulty&unused=reject", "shop.banner=2")))
                .contains("can't be checked");
    }

    /** So that the members have not given up on it yet. */
    private void pauseAgain(Replica faulty) {
        faulty.resume();
        operator.usage("%faulty.shop.banner=1");
        faulty.pause();
    }

    private void assertPassesWithoutFaulty(String sign) {
        // Only a slow instance of the application itself is a reason to repeat the trial.
        Reply reply = soon().until(() -> operator.patch("trial=10s&unjudged=accept", "%orders.door.sign=" + sign),
                it -> it.status() != 409 || !it.body().contains("orders-"));
        assertThat(accepted(reply).toString()).contains("\"trial\"").doesNotContain("faulty");
    }

    private static String build(Replica instance, String profiles) {
        return instance.get(API + "schema").json().path("fingerprint").asText().substring(0, 12) + "-" + profiles;
    }

    private static void awaitProbe(List<Replica> instances, String probe, String value) {
        instances
                .forEach(it -> soon().alias(probe + " of " + it).until(() -> it.get("/probes/" + probe).body(), value::equals));
    }
}
