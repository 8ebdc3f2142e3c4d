package io.quarkiverse.raftconfig.it.cluster.applications;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.API;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.accepted;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.rejected;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.texts;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SharedStore;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * No service uses a wrong value while all looks well. One member of the shop is the store. It has a key for secrets, and
 * rejects unchecked writes. The applications {@code orders} and {@code billing} follow it, and have no key.
 */
@Tag("processes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WrongValuesIT {
    private static final String SETTING = SharedStore.SETTING;
    private static final String KEY = "0123456789-abcdefghijklmnopqrstuvw";
    private static final String PASSWORD = "till.password";

    private static Cluster cluster;
    private static Followers followers;
    private static Replica store;
    private static Operator operator;
    private static Replica orders;
    private static Replica billing;

    @BeforeAll
    static void start() throws IOException {
        Path directory = ThreeReplicas.directory(WrongValuesIT.class);
        cluster = Cluster.of(ThreeReplicas.app(), directory, LongLimits.JVM_WITH_EXPIRING_LIMITS, 1);
        store = cluster.replicas().getFirst();
        store.set(SETTING + "application", "store");
        store.set(SETTING + "secrets.key", KEY);
        store.set(SETTING + "checks.unchecked", "reject");
        operator = new Operator(store);
        followers = new Followers(cluster, directory, LongLimits.JVM_WITH_EXPIRING_LIMITS);
        orders = follower("orders", "orders-1");
        billing = follower("billing", "billing-1");
        cluster.start();
        List.of(orders, billing).forEach(Replica::start);
        List.of(orders, billing).forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
    }

    @AfterAll
    static void stop() {
        followers.close();
        cluster.close();
    }

    @BeforeEach
    void reset() {
        List<String> names = operator.get("properties").path("properties").findValuesAsText("name");
        if (!names.isEmpty()) {
            accepted(operator.patch("unchecked=accept&await=applied", names.toArray(String[]::new)));
        }
        List.of("orders", "billing").forEach(it -> operator.usage("%" + it + ".hours.opens=8"));
    }

    @Test
    void aSecretThatAReaderCanNotDecryptIsStoredOnlyOnRequest() {
        // when its reader lacks the key, then the write names it
        assertThat(rejected(operator.patch("", "%orders." + PASSWORD + "=canary"))).contains("orders", "secrets.key")
                .doesNotContain("canary", "billing");
        assertThat(rejected(operator.patch("", PASSWORD + "=canary"))).contains("billing, orders");

        // but a secret that it does not read is stored
        accepted(operator.patch("", "other.password=canary"));

        // when an administrator insists, then the response and the list of applications say that it is not in use
        JsonNode written = accepted(operator.patch("unreadable=accept&await=applied", "%orders." + PASSWORD + "=canary"));
        assertThat(written.at("/followers/behind").asInt()).isOne();
        assertThat(written.path("rejectedBy").toString()).contains("orders-1", PASSWORD, "secrets.key")
                .doesNotContain("canary");
        soon().until(() -> operator.application("orders").at("/builds/0/failed").toString().contains(PASSWORD));

        // and a new instance does not start with the placeholder of its file
        Replica next = follower("orders", "orders-2");
        next.start();
        soon().until(() -> !next.isAlive());
        assertThat(next.logTail(20)).contains("does not start", "%orders." + PASSWORD, "secrets.key");

        // also not with the values of that revision
        Replica pinned = follower("orders", "orders-3");
        pinned.set(SETTING + "startup.values", written.path("revision").asText());
        pinned.start();
        soon().until(() -> !pinned.isAlive());
        assertThat(pinned.logTail(20)).contains("does not start", "%orders." + PASSWORD, "secrets.key");

        // when it was removed, then a rollback does not bring it back
        accepted(operator.patch("", "%orders." + PASSWORD));
        assertThat(rejected(store.ask(Cluster.START_TIMEOUT, "POST", API + "rollbacks",
                "{\"toRevision\": " + written.path("revision") + "}", "Content-Type", "application/json", "If-Match", "*")))
                .contains("orders", "secrets.key");
    }

    /** First, because a cluster with encrypted values takes no clear text. */
    @Test
    @Order(1)
    void aRunningInstanceKeepsItsLastSecret() {
        // given a secret that was stored before the store had a key
        store.unset(SETTING + "secrets.key");
        restartStore();
        accepted(operator.patch("await=applied", "%orders." + PASSWORD + "=first"));
        assertThat(password(orders)).isEqualTo("first");
        store.set(SETTING + "secrets.key", KEY);
        store.kill();
        cluster.start();

        // when it is to be encrypted at once, then that is rejected
        assertThat(rejected(encrypt(""))).contains("orders", "secrets.key");

        // when an administrator insists, also on a new value, then the instance keeps the last one
        accepted(encrypt("unreadable=accept"));
        accepted(operator.patch("unreadable=accept&await=applied", "%orders." + PASSWORD + "=second"));
        assertThat(password(orders)).isEqualTo("first");

        // until it is removed
        accepted(operator.patch("await=applied", "%orders." + PASSWORD));
        assertThat(password(orders)).isEqualTo("placeholder");
    }

    @Test
    void aSecretInAnExpressionDoesNotGiveWayToItsDefault() {
        JsonNode written = accepted(operator.patch("unreadable=accept&await=applied", "%orders.vault.password=canary"));
        assertThat(written.path("rejectedBy").toString()).contains("orders-1", "vault.password");

        Replica next = follower("orders", "orders-4");
        next.start();
        soon().until(() -> !next.isAlive());
        assertThat(next.logTail(20)).contains("does not start", "%orders.vault.password");
    }

    @Test
    void aWriteThatABrokenMappingIgnoresNamesTheCause() {
        // given a wrong value that was stored while its application did not answer
        orders.pause();
        try {
            assertThat(put("%orders.hours.opens", "many", "").status()).isEqualTo(503);
            assertThat(accepted(put("%orders.hours.opens", "many", "unchecked=accept")).path("effect").asText())
                    .isEqualTo("unknown");
        } finally {
            orders.resume();
        }
        operator.usage("%orders.door.sign=back");

        // when a valid value of the same mapping is written
        JsonNode written = accepted(operator.patch("await=applied", "%orders.hours.holidays.easter.opens=10",
                "%orders.hours.holidays.easter.closes=12"));

        // then the response says what is stuck, and why
        assertThat(written.at("/followers/behind").asInt()).isOne();
        assertThat(written.path("rejectedBy")).singleElement().satisfies(it -> {
            assertThat(it.path("application").asText()).isEqualTo("orders");
            assertThat(it.path("place").asText()).endsWith("Hours");
            assertThat(texts(it.path("names"))).contains("%orders.hours.holidays.easter.opens", "%orders.hours.opens");
        });

        // and the same name of another application is not blamed
        assertThat(accepted(operator.patch("await=applied", "%billing.hours.opens=7")).has("rejectedBy")).isFalse();
        assertThat(billing.get("/probes/mapping").body()).isEqualTo("7");
    }

    @Test
    void noWrongValueIsStoredWhileAFollowerPausesAndTheStoreRestarts() {
        SortedMap<Integer, Integer> statuses = new TreeMap<>();
        IntConsumer sendWrong = count -> IntStream.range(0, count).forEach(
                i -> statuses.merge(put("%orders.hours.opens", "many" + i, "unchecked=reject").status(), 1, Integer::sum));
        List<Duration> usual = new ArrayList<>();
        List<Duration> duringPauses = new ArrayList<>();

        for (int round = 0; round < 4; round++) {
            // when a follower pauses for two seconds, then the writes of another application don't wait for it
            sendWrong.accept(100);
            timeWritesOfBilling(usual);
            orders.pause();
            CompletableFuture<Void> pause = CompletableFuture.runAsync(orders::resume,
                    CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS));
            CompletableFuture<Void> wrong = CompletableFuture.runAsync(() -> sendWrong.accept(50));
            timeWritesOfBilling(duringPauses);
            CompletableFuture.allOf(pause, wrong).join();

            // when the store restarts, and writes come at once
            store.kill();
            cluster.start();
            sendWrong.accept(100);
        }

        // then none is stored
        System.out.println("Wrong values by status: " + statuses + ". Median write of another application: "
                + median(usual).toMillis() + " ms, and " + median(duringPauses).toMillis() + " ms during pauses");
        assertThat(statuses.values().stream().mapToInt(it -> it).sum()).isEqualTo(1_000);
        assertThat(statuses.keySet()).contains(422).isSubsetOf(422, 503);
        assertThat(store.get(API + "properties/%25orders.hours.opens").status()).isEqualTo(404);
    }

    private static void timeWritesOfBilling(List<Duration> times) {
        for (int i = 0; i < 10; i++) {
            long began = System.nanoTime();
            accepted(operator.patch("", "%billing.hours.opens=" + i));
            times.add(Duration.ofNanos(System.nanoTime() - began));
        }
    }

    private static Duration median(List<Duration> times) {
        return times.stream().sorted().toList().get(times.size() / 2);
    }

    @Test
    void theWritesOfAnotherApplicationDoNotWaitForOneThatHangs() {
        orders.pause();
        try {
            assertThat(accepted(operator.patch("", "%billing.hours.opens=7")).has("unchecked")).isFalse();
        } finally {
            orders.resume();
        }
    }

    @Test
    void anInstanceThatMissesItsValuesWarnsAndIsMarked() {
        // given a misspelled setting, a misspelled name, and a name without a store
        accepted(operator.patch("unchecked=accept", "%orders.door.sign=own", "%archive.hours.opnes=1"));
        try (Replica setting = follower("orders", "setting");
                Replica name = follower("Orders", "name");
                Replica alone = follower("orders", "alone")) {
            setting.unset(SETTING + "application");
            setting.set("QUARKUS_RAFT_CONFIG_APLICATION", "orders");
            alone.unset(SETTING + "follow");
            List<Replica> all = List.of(setting, name, alone);

            // when they start
            all.forEach(Replica::start);
            all.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));

            // then each logs the likely cause, and the store lists the first two
            assertThat(setting.logTail(100)).contains("RAFTCFG01248", "nearest setting is QUARKUS_RAFT_CONFIG_APPLICATION")
                    .doesNotContain("would not start", "%archive");
            assertThat(name.logTail(100)).contains("RAFTCFG01248", "Set it to orders");
            assertThat(alone.logTail(100)).contains("RAFTCFG01248", "quarkus.raft-config.follow is not set");
            soon().untilAsserted(() -> assertThat(operator.get("applications").findValues("warnings").toString())
                    .contains("QUARKUS_RAFT_CONFIG_APLICATION", "Set it to orders"));
            assertThat(operator.application("orders").findValues("warnings")).isEmpty();
        }
    }

    @Test
    void anImportRespectsTheProfilesOfRunningInstances() {
        String file = "door.sign=all\n%eu.door.sign=Europe";

        // when the instances read another value from the file, then the import needs their profiles
        Reply withoutProfile = importFile("application=orders", file);
        assertThat(withoutProfile.status()).isEqualTo(400);
        assertThat(withoutProfile.body()).contains("profile=prod,eu", "door.sign");
        accepted(importFile("application=orders&profile=prod,eu", file));
        assertThat(operator.get("properties/%25orders.door.sign").path("value").asText()).isEqualTo("Europe");

        // and a profile that they share is no application
        Reply forProfile = importFile("application=eu", file);
        assertThat(forProfile.status()).isEqualTo(400);
        assertThat(forProfile.body()).contains("several applications read the profile eu");
    }

    private static Reply importFile(String query, String file) {
        return store.ask(Cluster.START_TIMEOUT, "POST", API + "import?" + query, file, "Content-Type", "text/plain",
                "If-Match", "*");
    }

    @Test
    void aFailedStartDoesNotBlameOtherApplications() {
        accepted(operator.patch("unchecked=accept", "%archive.hours.holidays.easter.opens=10", "%billing.door.sign=own"));

        try (Replica archive = follower("archive", "archive-1")) {
            archive.start();
            soon().until(() -> !archive.isAlive());

            assertThat(archive.logTail(100)).contains("RAFTCFG01226", "%archive.hours.holidays.easter.opens")
                    .doesNotContain("%billing");
        }
    }

    @Test
    void aStartWaitsForTheCorrectionOfValuesThatQuarkusWouldReject() {
        // given wrong types in a mapping, an injection and an expression, a broken constraint, and an overridden value
        accepted(operator.patch("unchecked=accept", "%kiosk.hours.opens=many", "%kiosk.till.debit=many",
                "%kiosk.drawer.time=many", "%kiosk.hours.holidays.easter.opens=10", "%kiosk.hours.holidays.easter.closes=25",
                "%kiosk.till.credit=many"));
        try (Replica kiosk = follower("kiosk", "kiosk-1")) {
            kiosk.writeFile("config/application.properties", "drawer.opening=${drawer.time:0s}");
            kiosk.set("TILL_CREDIT", "1");

            // when an instance starts, then the store learns the names of the values that it would use
            kiosk.start();
            soon().until(() -> !invalidAtStartOf("kiosk").isEmpty());
            assertThat(invalidAtStartOf("kiosk")).containsExactlyInAnyOrder("%kiosk.hours.opens", "%kiosk.till.debit",
                    "%kiosk.drawer.time", "%kiosk.hours.holidays.easter.closes");

            // when one of them is replaced by another wrong value, then that is reported too
            accepted(operator.patch("unchecked=accept", "%kiosk.hours.opens=8", "%kiosk.till.debit=more", "%kiosk.drawer.time",
                    "%kiosk.hours.holidays.easter.closes=12"));
            soon().until(() -> invalidAtStartOf("kiosk"), List.of("%kiosk.till.debit")::equals);
            soon().until(() -> kiosk.logTail(100), it -> it.contains("the stored value of %kiosk.till.debit."));
            assertThat(kiosk.logTail(100)).doesNotContain("Installed features", "many");

            // when all are valid, then the same process becomes ready with them, and the warning ends
            accepted(operator.patch("unchecked=accept", "%kiosk.till.debit=1"));
            kiosk.awaitReady(Cluster.START_TIMEOUT);
            assertThat(kiosk.get("/probes/mapping").body()).isEqualTo("8");
            soon().until(() -> !operator.get("applications").path("failedStarts").toString().contains("kiosk"));
        }
    }

    @Test
    void aStartDoesNotWaitForAValueThatQuarkusWouldNotCheck() {
        // given a wrong type for a Supplier
        accepted(operator.patch("unchecked=accept", "%stall.till.drawers=many"));
        try (Replica stall = follower("stall", "stall-1")) {
            stall.set(SETTING + "startup.timeout", "1h");

            // when an instance starts, then it gets its HTTP server, and reports the value
            stall.start();
            soon().until(() -> stall.logTail(100), it -> it.contains("Installed features") || it.contains("a correction"));
            assertThat(stall.logTail(100)).contains("Installed features");
            soon().until(() -> invalidAtStartOf("stall"), List.of("%stall.till.drawers")::equals);

            // when the value is corrected, then the instance becomes ready
            accepted(operator.patch("unchecked=accept", "%stall.till.drawers=2"));
            stall.awaitReady(Cluster.START_TIMEOUT);
        }
    }

    private static List<String> invalidAtStartOf(String application) {
        return operator.get("applications").path("failedStarts").valueStream()
                .flatMap(it -> it.path("invalid").findValuesAsText("name").stream())
                .filter(name -> name.startsWith("%" + application + ".")).toList();
    }

    private static Replica follower(String application, String id) {
        Replica follower = followers.make(id);
        follower.useApp(Path.of(ThreeReplicas.required("cluster.live")));
        follower.set(SETTING + "application", application);
        follower.set("quarkus.profile", "prod,eu");
        follower.writeFile("config/application.properties", PASSWORD + "=placeholder\ntill.login=${vault.password:none}");
        return follower;
    }

    private static void restartStore() {
        store.kill();
        cluster.start();
        List.of("orders", "billing").forEach(it -> operator.usage("%" + it + ".hours.opens=8"));
    }

    /** One attempt. */
    private static Reply put(String name, String value, String query) {
        return store.ask(Cluster.START_TIMEOUT, "PUT", API + "properties/" + name.replace("%", "%25") + "?" + query, value);
    }

    private static Reply encrypt(String query) {
        return store.ask(Cluster.START_TIMEOUT, "POST", API + "secrets/encrypt?" + query, "{}", "Content-Type",
                "application/json");
    }

    private static String password(Replica instance) {
        return instance.get("/probes/password").body();
    }
}
