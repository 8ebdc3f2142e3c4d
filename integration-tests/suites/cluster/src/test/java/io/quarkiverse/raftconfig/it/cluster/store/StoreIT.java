package io.quarkiverse.raftconfig.it.cluster.store;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.specification.RequestSpecification;

/** The module {@code store} as a process: the jar, or with {@code -Dnative} the executable. */
@Tag("processes")
class StoreIT {
    private static final String ADMIN_PASSWORD = "QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD";

    private static final String TOKENS = "/raft-config/v1/applications/orders/tokens";

    @TempDir
    private Path directory;

    @Test
    void doesNotStartWithoutALoginAndSaysWhatToSet() {
        try (Replica store = store()) {
            store.start();

            await().atMost(Cluster.START_TIMEOUT).until(() -> !store.isAlive());
            assertThat(store.log()).content().contains("no login", ADMIN_PASSWORD, "quarkus.oidc.tenant-enabled=true")
                    .doesNotContain("Listening on");
        }
    }

    @Test
    void getsItsUsersAndTheirRightsAtRunTime() {
        try (Replica store = store()) {
            // given the user of the page, and no password for admin
            store.writeFile("config/application.properties", StorePage.blocks("Passwords").getFirst());
            store.set("OLGA_PASSWORD", "of-olga");
            start(store);

            // then she has the console, and the properties of her application
            as("olga", store).get("/raft-config/").then().statusCode(200).contentType(ContentType.HTML);
            assertThat(put(as("olga", store), "%orders.greeting", "Hello")).isEqualTo(201);
            assertThat(put(as("olga", store), "%billing.greeting", "Hello")).isEqualTo(403);

            // and others get only metrics, and a prompt for a password
            assertThat(put(as("admin", store), "greeting", "Hello")).isEqualTo(401);
            assertThat(store.get("/raft-config/").header("WWW-Authenticate")).startsWithIgnoringCase("basic");
            assertThat(store.get("/q/metrics").body()).contains("raft_config_leader_known");
        }
    }

    @Test
    void aShopMovesIntoItWithABackup() {
        try (Replica shop = process("shop", ThreeReplicas.app()); Replica store = store()) {
            // given the backup of a shop that was its own store
            start(shop);
            shop.api().write("shop.banner", "Moved");
            byte[] backup = Requests.at(shop).get("/raft-config/v1/backup").asByteArray();
            shop.stop();
            shop.wipe();

            // when the store restores it, and the shop follows
            store.set(ADMIN_PASSWORD, "of-admin");
            start(store);
            as("admin", store).contentType(ContentType.BINARY).body(backup).post("/raft-config/v1/restore").then()
                    .statusCode(200);
            shop.set("quarkus.raft-config.follow", "127.0.0.1:" + store.setting("quarkus.raft-config.followers.port"));
            shop.set("quarkus.raft-config.peer.secret", store.setting("quarkus.raft-config.peer.secret"));
            start(shop);

            // then it has its value
            assertThat(Requests.injectedBanner(shop)).isEqualTo("Moved");
        }
    }

    @Test
    void theTokenOfAnOwnerNeedsAnOwnValueOnlyForTheSharedSecretsThatTheServiceReads() {
        try (Replica store = store(); Replica orders = process("orders", ThreeReplicas.app())) {
            // given a shared secret that the service reads, and one that it does not
            store.writeFile("config/application.properties", StorePage.blocks("Passwords").getFirst());
            store.set("OLGA_PASSWORD", "of-olga");
            store.set(ADMIN_PASSWORD, "of-admin");
            store.set("quarkus.raft-config.secrets.key", Cluster.secret());
            start(store);
            assertThat(put(as("admin", store), "mailer.password", "Shared")).isEqualTo(201);
            assertThat(put(as("admin", store).queryParam("secret", true), "shop.banner", "Shared")).isEqualTo(201);

            // when it starts with the two settings that its owner gets, then it fails because of the first one
            JsonPath token = as("olga", store).post(TOKENS).then().statusCode(201).extract().jsonPath();
            orders.set("quarkus.raft-config.follow", token.getString("follow"));
            orders.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN", token.getString("token"));
            orders.start();
            soon().untilAsserted(() -> assertThat(orders.log()).content().contains("these stored secrets: shop.banner."));
            orders.kill();

            // until it has its own value
            assertThat(put(as("olga", store), "%orders.shop.banner", "Own")).isEqualTo(201);
            start(orders);
            assertThat(Requests.injectedBanner(orders)).isEqualTo("Own");
        }
    }

    @Test
    void aServiceWithItsTokenGetsOnlyItsOwnAlsoAfterARestore() throws IOException {
        try (Replica store = store(); Replica orders = process("orders", ThreeReplicas.app())) {
            // given a store with the secrets of two applications
            store.set(ADMIN_PASSWORD, "of-admin");
            store.set("quarkus.raft-config.secrets.key", Cluster.secret());
            store.set("quarkus.raft-config.names.secret", "*password,shop.banner");
            start(store);
            assertThat(put(as("admin", store), "%billing.db.password", "of billing")).isEqualTo(201);
            assertThat(put(as("admin", store), "%orders.shop.banner", "Secret")).isEqualTo(201);

            // and a flag, which it checks and shows
            assertThat(put(as("admin", store), "%orders.flags.password-reset", "true")).isEqualTo(201);
            assertThat(put(as("admin", store), "%orders.flags.password-reset", "120%")).isEqualTo(422);
            assertThat(as("admin", store).get("/raft-config/v1/export").asString()).contains("password-reset=true");

            // when one of them starts with the address and a token
            JsonPath token = as("admin", store).post(TOKENS).then().statusCode(201).extract().jsonPath();
            orders.set("quarkus.raft-config.follow", "127.0.0.1:" + store.setting("quarkus.raft-config.followers.port"));
            orders.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN", token.getString("token"));
            start(orders);

            // then it has its secret without a key, and nothing of the other one
            assertThat(Requests.injectedBanner(orders)).isEqualTo("Secret");
            for (String path : List.of("properties", "revisions", "export", "diff?from=0")) {
                assertThat(orders.get("/raft-config/v1/" + path).body()).as(path).contains("%orders.")
                        .doesNotContain("billing");
            }
            soon().untilAsserted(() -> as("admin", store).get(TOKENS).then().body("tokens[0].inUse", is(true),
                    "tokens[0].by", is("admin"), "tokens[0].token", nullValue()));
            as("admin", store).get("/raft-config/v1/applications").then().body("sharedToken", is(0));

            // when the store loses its data, and restores a backup, then the service comes back
            byte[] backup = as("admin", store).get("/raft-config/v1/backup").asByteArray();
            store.stop();
            store.wipe();
            start(store);
            as("admin", store).contentType(ContentType.BINARY).body(backup).post("/raft-config/v1/restore").then()
                    .statusCode(200)
                    .body("tokens[0].id", is(token.getString("id")));
            assertThat(put(as("admin", store).header("If-Match", "*"), "%orders.shop.banner", "Restored")).isEqualTo(200);
            soon().until(() -> Requests.injectedBanner(orders), "Restored"::equals);

            // when its token is withdrawn, then it keeps its values, and does not start again
            as("admin", store).delete(TOKENS + "/" + token.getString("id")).then().statusCode(200);
            soon().untilAsserted(() -> assertThat(orders.log()).content().containsPattern("ERROR .*RAFTCFG01249"));
            assertThat(Requests.injectedBanner(orders)).isEqualTo("Restored");
            assertThat(orders.get("/q/health/ready").status()).isEqualTo(200);
            soon().untilAsserted(() -> assertThat(orders.get("/q/health/group/raft-config").body()).contains("is rejected"));
            orders.stop();
            assertThat(Files.readString(orders.dataDirectory().resolve("followed"), StandardCharsets.ISO_8859_1))
                    .contains("%orders.").doesNotContain("billing", "Restored");
            orders.start();
            await().atMost(Cluster.START_TIMEOUT).until(() -> !orders.isAlive());

            // and the audit log has the id, and no log has the token
            assertThat(store.log()).content().contains("admin: create the token " + token.getString("id"),
                    "admin: withdraw the token " + token.getString("id")).doesNotContain(token.getString("token"));
            assertThat(orders.log()).content().contains("The node can't start").doesNotContain(token.getString("token"));
        }
    }

    private Replica store() {
        Replica store = process("store", Path.of(ThreeReplicas.required("cluster.store")));
        store.set("quarkus.raft-config.peer.secret", Cluster.secret());
        store.set("quarkus.raft-config.followers.host", "127.0.0.1");
        store.set("quarkus.raft-config.followers.port", String.valueOf(Ports.free()));
        return store;
    }

    private Replica process(String name, Path app) {
        return new Replica(name, Ports.free(), directory.resolve(name), app, LongLimits.JVM,
                Map.of());
    }

    private static void start(Replica process) {
        process.start();
        process.awaitReady(Cluster.START_TIMEOUT);
    }

    private static RequestSpecification as(String user, Replica store) {
        return Requests.at(store).auth().preemptive().basic(user, "of-" + user);
    }

    private static int put(RequestSpecification request, String name, String value) {
        return request.contentType(ContentType.TEXT).body(value).put(Requests.property(name)).statusCode();
    }
}
