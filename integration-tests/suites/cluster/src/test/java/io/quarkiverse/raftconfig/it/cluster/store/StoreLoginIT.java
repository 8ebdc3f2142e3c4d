package io.quarkiverse.raftconfig.it.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.oneOf;
import static org.hamcrest.Matchers.startsWith;
import static org.hamcrest.Matchers.startsWithIgnoringCase;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import io.quarkiverse.raftconfig.it.PathSpellings;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.restassured.specification.RequestSpecification;

/** The logins of the module {@code store}: dollar signs in passwords, a provider that is down, and a user without a role. */
@Tag("processes")
class StoreLoginIT {
    private static final String ADMIN_PASSWORD = "QUARKUS_SECURITY_USERS_EMBEDDED_USERS_ADMIN";
    private static final String USERS = "quarkus.security.users.embedded.users.";
    private static final String CONSOLE = "/raft-config/";

    @TempDir
    private Path directory;

    @Test
    void aPasswordFromAVariableIsLiteral() {
        try (Replica store = store()) {
            // given passwords in variables, and in variables to which the file refers
            Map<String, String> passwords = Map.of("admin", "Xy$$42", "olga", "Xy$$43\\$-${shop.banner}", "sam",
                    "Xy${hunter2::hunter3}${", "tom", "Xy${hunter2::hunter3}${shop.banner}${");
            store.set(ADMIN_PASSWORD, "Xy$$42");
            store.set("QUARKUS_SECURITY_USERS_EMBEDDED_USERS_TOM", Objects.requireNonNull(passwords.get("tom")));
            store.set("OLGA_PASSWORD", Objects.requireNonNull(passwords.get("olga")));
            store.set("SAM_PASSWORD", Objects.requireNonNull(passwords.get("sam")));
            store.writeFile("config/application.properties", """
                    quarkus.security.users.embedded.users.olga=${OLGA_PASSWORD}
                    quarkus.security.users.embedded.users.sam=${SAM_PASSWORD}
                    quarkus.security.users.embedded.roles.olga=raft-config-admin
                    quarkus.security.users.embedded.roles.sam=raft-config-admin
                    quarkus.security.users.embedded.roles.tom=raft-config-admin""");

            // when the store starts
            start(store);

            // then each logs in as it is written, and no part of it counts as the name of a property
            passwords.forEach((user, password) -> browser(store).auth().preemptive().basic(user, password)
                    .contentType("text/plain").body(user).put(CONSOLE + "v1/properties/shop.banner").then()
                    .statusCode(oneOf(200, 201)));
            assertThat(store.log()).content().doesNotContain(USERS, "Xy$", "hunter");

            // and no other text logs in
            Map.of("admin", "Xy$42", "olga", "${OLGA_PASSWORD}").forEach((user, password) -> browser(store).auth().preemptive()
                    .basic(user, password).get(CONSOLE).then().statusCode(401));
        }
    }

    @Test
    void passwordsThatJavaCouldNotDecodeOpenNothing() {
        try (Replica store = store()) {
            store.writeFile("config/application.properties",
                    USERS + "olga=\\uFFFD\\uFFFD\nquarkus.raft-config.admin-password=\\uFFFD\\uFFFD");
            start(store);

            for (String user : List.of("admin", "olga")) {
                String login = Base64.getEncoder().encodeToString((user + ":\uFFFD\uFFFD").getBytes(StandardCharsets.UTF_8));
                browser(store).header("Authorization", "Basic " + login).get(CONSOLE).then().statusCode(401);
            }
            assertThat(store.log()).content().containsOnlyOnce("Nobody can log in with " + USERS + "olga")
                    .containsOnlyOnce("Nobody can log in with quarkus.raft-config.admin-password");
        }
    }

    @Test
    void noSpellingOfAPathGetsPastTheLogin() throws IOException {
        try (Replica store = store()) {
            store.set("QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD", "of-admin");
            start(store);

            assertThat(PathSpellings.notRejected(store.httpPort(), CONSOLE + "v1")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = { "first${hunter2", "first${hunter2::hunter3}" })
    void doesNotPrintAPasswordThatItCanNotRead(String password) {
        try (Replica store = store()) {
            // given a password in the file
            store.writeFile("config/application.properties", USERS + "admin=" + password);

            // when the start has failed
            store.start();
            await().atMost(Cluster.START_TIMEOUT).until(() -> !store.isAlive());

            // then the log names the setting, and the remedy
            assertThat(store.log()).content().doesNotContain("hunter", "first$").contains(USERS + "admin", "into a variable");
        }
    }

    @Test
    void asksABrowserForAPasswordWhileTheProviderIsDown() throws IOException {
        try (Provider provider = new Provider(); Replica store = store()) {
            // given a store with a password, and a provider that fails
            store.set(ADMIN_PASSWORD, "of-admin");
            store.set("quarkus.oidc.tenant-enabled", "true");
            store.set("quarkus.oidc.auth-server-url", provider.url());
            store.set("quarkus.oidc.client-id", "store");
            store.set("quarkus.oidc.credentials.secret", Cluster.secret());

            // when it starts, then a browser can log in with the password
            start(store);
            assertPrompts(store);

            // when the provider works, then a browser gets its login page
            provider.works = true;
            Operator.soon().untilAsserted(
                    () -> browser(store).get(CONSOLE).then().statusCode(302).header("Location", startsWith(provider.url())));

            // when it fails again, or does not answer at all, then the prompt is back
            provider.works = false;
            assertPrompts(store);
            provider.server.stop(0);
            assertPrompts(store);
        }
    }

    @Test
    void tellsTheCommandHowToLogInAndAUserWithoutARoleWhoTheyAre() {
        try (Replica store = store()) {
            // given a store that offers a login, and a user without a role
            store.writeFile("config/application.properties", USERS + """
                    sam=of-sam
                    quarkus.raft-config.login.issuer=https://id.example.com
                    quarkus.raft-config.login.client-id=cli
                    quarkus.raft-config.login.scopes=api://shop/use,offline_access
                    quarkus.raft-config.login.audience=https://shop.example.com
                    """);
            start(store);

            // then a caller without a login learns what to ask the provider for
            assertThat(browser(store).get(CONSOLE + "v1/caller").then().statusCode(401).extract().jsonPath().getMap("login"))
                    .isEqualTo(Map.of("issuer", "https://id.example.com", "clientId", "cli", "scopes",
                            List.of("api://shop/use", "offline_access"), "audience", "https://shop.example.com"));

            // and no command tells Sam that the store is not reachable
            Shell shell = new Shell(directory);
            shell.set("RAFT_CONFIG_STORE", store.uri().toString());
            shell.set("RAFT_CONFIG_USER", "sam");
            shell.set("RAFT_CONFIG_PASSWORD", "of-sam");
            for (String command : List.of("list", "set x 1", "diff $RAFT_CONFIG_STORE $RAFT_CONFIG_STORE")) {
                assertThat(shell.run("raft-config " + command).failure(1))
                        .contains("You are logged in as sam, but have no rights").doesNotContain("not reachable");
            }
        }
    }

    private static void assertPrompts(Replica store) {
        for (RequestSpecification request : new RequestSpecification[] { browser(store),
                browser(store).cookie("q_session", "of|an-earlier|login"),
                browser(store).auth().preemptive().basic("admin", "mistyped") }) {
            request.get(CONSOLE).then().statusCode(401).header("WWW-Authenticate", startsWithIgnoringCase("basic"))
                    .header("Location", nullValue());
        }
        // Not over plain HTTP to another machine.
        browser(store).header("Host", "config.test").header("Upgrade-Insecure-Requests", "1").get(CONSOLE).then()
                .header("WWW-Authenticate", nullValue());
        for (String path : new String[] { CONSOLE, CONSOLE + "v1/caller" }) {
            browser(store).cookie("q_session", "of|an-earlier|login").auth().preemptive().basic("admin", "of-admin").get(path)
                    .then().statusCode(200);
        }
    }

    private static RequestSpecification browser(Replica store) {
        return Requests.at(store).redirects().follow(false);
    }

    private Replica store() {
        Replica store = new Replica("store", Ports.free(), directory, Path.of(ThreeReplicas.required("cluster.store")),
                LongLimits.JVM, Map.of());
        store.set("quarkus.raft-config.peer.secret", Cluster.secret());
        store.set("quarkus.raft-config.followers.host", "127.0.0.1");
        store.set("quarkus.raft-config.followers.port", String.valueOf(Ports.free()));
        return store;
    }

    private static void start(Replica store) {
        store.start();
        store.awaitReady(Cluster.START_TIMEOUT);
    }

    /** Serves what Quarkus needs to send a browser to a login page, or 503, as an ingress without a backend does. */
    private static final class Provider implements AutoCloseable {
        private final int port = Ports.free();
        private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        private volatile boolean works;

        Provider() throws IOException {
            server.createContext("/", this::answer);
            server.start();
        }

        String url() {
            return "http://127.0.0.1:" + port;
        }

        private void answer(HttpExchange exchange) throws IOException {
            String json = exchange.getRequestURI().getPath().equals("/keys") ? "{\"keys\": []}" : """
                    {"issuer": "URL", "authorization_endpoint": "URL/login",
                     "token_endpoint": "URL/token", "jwks_uri": "URL/keys"}""".replace("URL", url());
            byte[] body = json.getBytes(StandardCharsets.UTF_8);
            try (exchange) {
                exchange.sendResponseHeaders(works ? 200 : 503, body.length);
                exchange.getResponseBody().write(body);
            }
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}
