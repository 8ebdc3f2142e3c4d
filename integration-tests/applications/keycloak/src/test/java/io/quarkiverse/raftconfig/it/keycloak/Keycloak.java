package io.quarkiverse.raftconfig.it.keycloak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import org.awaitility.Awaitility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Orphans;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** A real Keycloak with the realm of {@code docs/how-to/logins.md}. A token expires after ten seconds. */
final class Keycloak implements AutoCloseable {
    static final Map<String, String> SECRETS = Map.of(
            "SHOP_CLIENT_SECRET", "secret-of-the-client-shop-in-keycloak",
            "SHOP_COOKIE_SECRET", "secret-for-the-cookies-of-all-replicas",
            "SCRIPTS_CLIENT_SECRET", "secret-of-scripts",
            "ALICE_PASSWORD", "of alice",
            "SAM_PASSWORD", "of sam");
    /** Keycloak builds itself at its first start. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final int port = Ports.free();
    private final int storePort = Ports.free();
    private final Process process;

    /** @param shop the address that replaces the one of the application in the realm */
    Keycloak(Path directory, String shop) throws IOException {
        Path home = Path.of(System.getProperty("keycloak.home"));
        Path realm = home.resolve("data/import/realm.json");
        Files.createDirectories(realm.getParent());
        Files.createDirectories(directory);
        Files.writeString(realm, KeycloakPage.realm().replace("https://shop.example.com", shop)
                .replace("\"redirectUris\": [", "\"redirectUris\": [\"http://127.0.0.1:" + storePort + "/*\", ")
                .replaceFirst("\\{", "{ \"accessTokenLifespan\": 10,"));
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", home.resolve("bin/kc.sh").toString(), "start-dev",
                "--import-realm", "--db=dev-mem", "--http-host=127.0.0.1", "--http-port=" + port).redirectErrorStream(true)
                .redirectOutput(directory.resolve("keycloak.log").toFile());
        builder.environment().putAll(SECRETS);
        builder.environment().putAll(Map.of("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1",
                "KC_BOOTSTRAP_ADMIN_USERNAME", "admin", "KC_BOOTSTRAP_ADMIN_PASSWORD", "of-admin"));
        process = Orphans.watch(builder.start());
    }

    void awaitReady() {
        Awaitility.await().atMost(START_TIMEOUT).ignoreExceptions()
                .untilAsserted(() -> send(request("/realms/shop/.well-known/openid-configuration")));
    }

    String address() {
        return "http://127.0.0.1:" + port;
    }

    /** The module {@code store} with this Keycloak, as {@code docs/how-to/logins.md} has it. It is not started yet. */
    Replica store(Path directory) {
        Replica store = new Replica("store", storePort, directory, Path.of(System.getProperty("keycloak.store")),
                Cluster.SMALL_JVM, SECRETS);
        store.set("quarkus.raft-config.followers.port", "");
        store.writeFile("config/application.properties", KeycloakPage.block("The store", "properties")
                .replace("https://keycloak.example.com", address()));
        return store;
    }

    /** Creates a role, and a user who has only that one. The password of {@code olga} is "of olga". */
    void addUser(String user, String role) throws IOException, InterruptedException {
        send(asAdministrator("/partialImport")
                .POST(BodyPublishers.ofString("""
                        { "roles": { "realm": [{ "name": "ROLE" }] },
                          "users": [{ "username": "USER", "enabled": true, "firstName": "USER", "lastName": "Example",
                                      "email": "USER@example.com", "realmRoles": ["ROLE"],
                                      "credentials": [{ "type": "password", "value": "of USER" }] }] }
                        """.replace("ROLE", role).replace("USER", user))));
    }

    /** Requires PKCE of the command, and turns on "Revoke Refresh Token", so that each one is valid once. */
    void beStrict() throws IOException, InterruptedException {
        send(asAdministrator("").PUT(BodyPublishers.ofString("{ \"revokeRefreshToken\": true }")), 204);
        JsonNode client = new ObjectMapper().readTree(send(asAdministrator("/clients?clientId=shop-cli"))).path(0);
        client.withObjectProperty("attributes").put("pkce.code.challenge.method", "S256");
        send(asAdministrator("/clients/" + client.path("id").asText()).PUT(BodyPublishers.ofString(client.toString())), 204);
    }

    /** Sends a form of the command's client that must be rejected, and returns the reason. */
    String rejectionOf(String endpoint, String form) throws IOException, InterruptedException {
        return send(form("/realms/shop/protocol/openid-connect/" + endpoint, "client_id=shop-cli&" + form), 400);
    }

    /** @param path below that of the realm */
    private HttpRequest.Builder asAdministrator(String path) throws IOException, InterruptedException {
        String login = send(form("/realms/master/protocol/openid-connect/token",
                "grant_type=password&client_id=admin-cli&username=admin&password=of-admin"));
        return request("/admin/realms/shop" + path).header("Content-Type", "application/json").header("Authorization",
                "Bearer " + new ObjectMapper().readTree(login).path("access_token").asText());
    }

    private HttpRequest.Builder form(String path, String form) {
        return request(path).header("Content-Type", "application/x-www-form-urlencoded").POST(BodyPublishers.ofString(form));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(address() + path)).timeout(Duration.ofMinutes(2));
    }

    private static String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return send(request, 200);
    }

    private static String send(HttpRequest.Builder request, int status) throws IOException, InterruptedException {
        HttpResponse<String> response = HTTP.send(request.build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return response.body();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
        process.onExit().join();
    }
}
