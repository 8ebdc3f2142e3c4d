package io.quarkiverse.raftconfig.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.Ports;
import io.restassured.RestAssured;
import io.restassured.http.ContentType;
import io.restassured.specification.RequestSpecification;

/** The module {@code store} as a process: the jar, or with {@code -Dnative} the executable. */
@Tag("thorough")
class StoreIT {
    private static final String ADMIN_PASSWORD = "QUARKUS_SECURITY_USERS_EMBEDDED_USERS_ADMIN";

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
            store.writeFile("config/application.properties", StorePage.blocks("Passwords").get(0));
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
            Api.write(shop, "shop.banner", "Moved");
            byte[] backup = Api.at(shop).get("/raft-config/v1/backup").asByteArray();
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
            assertThat(Api.injectedBanner(shop)).isEqualTo("Moved");
        }
    }

    @Test
    void oneCommandStartsItAndPrintsWhatAServiceNeeds() throws IOException {
        // given what the command has printed
        List<Integer> ports = Ports.free(2);
        Path output = directory.resolve("output.txt");
        ProcessBuilder command = new ProcessBuilder(StorePage.ROOT.resolve("store/run").toString(), "--no-build", "--port",
                ports.get(0).toString(), "--followers-port", ports.get(1).toString(), "--directory",
                directory.resolve("local").toString());
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        LongLimits.passTo(command);
        Process run = Orphans.watch(command.redirectErrorStream(true).redirectOutput(output.toFile()).start());
        try (Replica service = process("service", ThreeReplicas.app())) {
            await().atMost(Cluster.START_TIMEOUT)
                    .until(() -> !run.isAlive() || Files.readString(output).contains("Listening on"));
            String printed = Files.readString(output);
            String address = "http://127.0.0.1:" + ports.get(0);
            assertThat(printed).contains(address + "/raft-config/", "Listening on: " + address)
                    .doesNotContain("CLUSTER OF ONE");

            // when a service starts with these variables, and a value is written with that password
            Pattern.compile("(?m)^export (QUARKUS_\\w+)=(.*)").matcher(printed).results()
                    .forEach(it -> service.set(it.group(1), it.group(2)));
            start(service);
            String password = printed.replaceFirst("(?s).*Password: (\\w+).*", "$1");
            assertThat(put(RestAssured.given().baseUri(address).auth().preemptive().basic("admin", password),
                    "%orders.shop.banner", "Hello"))
                    .isEqualTo(201);

            // then the service uses it
            await().atMost(Cluster.START_TIMEOUT)
                    .untilAsserted(() -> assertThat(Api.injectedBanner(service)).isEqualTo("Hello"));
        } finally {
            run.destroyForcibly().onExit().join();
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
        return Api.at(store).auth().preemptive().basic(user, "of-" + user);
    }

    private static int put(RequestSpecification request, String name, String value) {
        return request.contentType(ContentType.TEXT).body(value).put(Api.property(name)).statusCode();
    }
}
