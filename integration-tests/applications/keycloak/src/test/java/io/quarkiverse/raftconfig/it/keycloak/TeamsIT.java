package io.quarkiverse.raftconfig.it.keycloak;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.FilePayload;
import com.sun.net.httpserver.HttpServer;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.http.Reply;

/** After the ready-made store is installed, a new team needs no change of it, and no administrator. */
@Tag("keycloak")
class TeamsIT {
    private static final String SETTING = "quarkus.raft-config.";
    private static final Duration PATIENCE = Duration.ofMillis((long) Team.PATIENCE_MILLIS);
    /** Only the stored secrets contain it. */
    private static final String SECRET = "s3cr3t";
    private static final String TEXT = "text/plain";
    private static final String JSON = "application/json";

    private final String follow = "127.0.0.1:" + Ports.free();
    private final Queue<String> bankCalls = new ConcurrentLinkedQueue<>();
    private Path directory;
    private HttpServer bank;
    private Keycloak keycloak;
    private Replica store;

    @BeforeEach
    void startKeycloakAndBank() throws IOException {
        directory = Files.createTempDirectory(Path.of("target"), "teams-").toAbsolutePath();
        keycloak = new Keycloak(directory, "https://localhost");
        store = keycloak.store(directory.resolve("store"));
        // The services call the bank at a secret address.
        bank = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        bank.createContext("/", exchange -> {
            bankCalls.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        bank.start();
    }

    @AfterEach
    void stopAll() {
        store.close();
        keycloak.close();
        bank.stop(0);
    }

    @Test
    void twoTeamsRunTheirApplications() throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(Team.PATIENCE_MILLIS);
        try (Playwright playwright = Playwright.create();
                Browser browser = Installation.chromium(playwright);
                Team billing = new Team("billing", "berta", browser, store, directory);
                Team shipping = new Team("shipping", "stefan", browser, store, directory)) {
            // given a store that runs before Keycloak knows any team
            keycloak.awaitReady();
            install();
            keycloak.addUser(billing.user, "team-billing");
            keycloak.addUser(shipping.user, "team-shipping");

            // when the teams take turns, then each step changes and shows only their own application
            for (Consumer<Team> step : List.<Consumer<Team>> of(this::joins, this::importsItsFile, this::storesASecret,
                    this::raisesALogLevel, this::makesAMistake, this::rollsBack)) {
                does(billing, step, shipping);
                does(shipping, step, billing);
            }
            does(billing, team -> asksForTheOther(team, shipping), shipping);
            does(shipping, team -> asksForTheOther(team, billing), billing);
            does(billing, this::retires, shipping);

            // and the other team goes on, with the store of the beginning
            changesItsBanner(shipping, "Still here");
            assertThat(store.isAlive()).isTrue();
            assertThat(store.log()).content().containsOnlyOnce("Listening on").doesNotContain(SECRET);
        }
    }

    private void install() {
        store.set(SETTING + "rights.applications.own", "team-{application}");
        store.set(SETTING + "followers.host", "127.0.0.1");
        store.set(SETTING + "followers.port", follow.substring(follow.indexOf(':') + 1));
        store.set(SETTING + "peer.secret", "only-for-the-peers-of-this-test-0123456789");
        store.set("QUARKUS_RAFT_CONFIG_SECRETS_KEY", "only-for-the-secrets-of-this-test-0123456789");
        store.set("QUARKUS_SECURITY_USERS_EMBEDDED_USERS_ADMIN", "of-admin");
        store.start();
        store.awaitReady(Cluster.START_TIMEOUT);
        asAdministrator("PUT", "properties/shop.discount-percent", "5");
    }

    private void does(Team team, Consumer<Team> step, Team other) {
        List<String> before = List.of(stateOf(other), shared());

        step.accept(team);

        assertThat(List.of(stateOf(other), shared())).isEqualTo(before);
        assertThat(team.text()).contains(team.user).doesNotContain(other.application, other.user, SECRET);
        assertThat(other.page.url().equals("about:blank") ? "" : other.text()).doesNotContain(team.application, team.user);
    }

    private void joins(Team team) {
        team.logIn();
        team.sees("Waiting for the first instance");
        team.pictures("1-new");
        team.button("Create token").click();
        String settings = String.valueOf(team.page.locator(".settings").textContent());
        assertThat(settings.lines()).hasSize(2).contains(SETTING + "follow=" + follow);

        team.service.writeFile("config/application.properties", settings);
        team.service.start();
        team.service.awaitReady(Cluster.START_TIMEOUT);

        team.sees("1 instance is connected.");
        team.pictures("2-joined");
        serves(team, "Welcome");
    }

    private void importsItsFile(Team team) {
        team.go("Files");
        team.page.locator("input[type=file]").first().setInputFiles(new FilePayload("application.properties", TEXT,
                ("shop.banner=Hello from " + team.application + "\nbank.timeout=30s\n").getBytes(UTF_8)));
        team.sees("2 differences");
        team.pictures("3-import");
        team.button("Import 2 changes").click();

        team.sees("Saved as revision");
        serves(team, "Hello from " + team.application);
    }

    /** No rule for names makes this property a secret. */
    private void storesASecret(Team team) {
        Locator value = team.select("bank.url");
        team.page.getByLabel("Secret").check();
        value.fill("http://127.0.0.1:" + bank.getAddress().getPort() + secretPath(team));
        team.button("Save").click();

        team.sees(team.application + " uses a secret");
        team.pictures("4-secret");
        eventually(() -> assertThat(pays(team)).containsExactly(secretPath(team)));
        assertThat(asAdministrator("GET", "revisions", null).toString()).contains("bank.url").doesNotContain(SECRET);
    }

    private void raisesALogLevel(Team team) {
        assertThat(logsDebug(team)).isFalse();

        team.select("quarkus.log.level").selectOption("DEBUG");
        team.button("Save options…").click();
        team.dialog().getByLabel("Use it").selectOption("10");
        team.confirm("Save 1 change");

        team.sees("This value ends on");
        team.pictures("5-log-level");
        assertThat(plansOf(team)).singleElement().satisfies(plan -> assertThat(Instant.parse(plan.path("at").asText()))
                .isCloseTo(Instant.now().plus(10, MINUTES), within(2, MINUTES)));
        eventually(() -> assertThat(logsDebug(team)).isTrue());
    }

    private void makesAMistake(Team team) {
        changesItsBanner(team, "Mistake of " + team.application);
    }

    /** Across its own log level, and across changes of the other team. */
    private void rollsBack(Team team) {
        team.go("History");
        team.page.locator(".timeline > li").filter(new Locator.FilterOptions().setHasText("bank.url"))
                .getByText("Go back to this state").click();
        assertThat(team.dialog()).containsText("quarkus.log.level");
        assertThat(team.dialog()).containsText("shop.banner");
        team.pictures("6-rollback");
        team.confirm("Go back");

        team.sees("Rollback to revision");
        team.pictures("7-history");
        assertThat(plansOf(team)).isEmpty();
        serves(team, "Hello from " + team.application);
        eventually(() -> assertThat(logsDebug(team)).isFalse());
        assertThat(pays(team)).containsExactly(secretPath(team));
    }

    private void asksForTheOther(Team team, Team other) {
        String name = other.application;
        long revision = asAdministrator("GET", "status", null).path("revision").asLong();
        assertThat(List.of("properties", "revisions", "revisions/" + revision, "diff?from=1&to=" + revision, "plans",
                "proposals", "applications", "status", "members", "nodes/store/effective", "export", "backup"))
                .allSatisfy(path -> {
                    APIResponse response = team.get(path);
                    assertThat(response.status()).isIn(200, 403, 404);
                    assertThat(response.text()).doesNotContain(name, other.user, SECRET);
                });
        assertThat(List.of(team.get("properties?application=" + name),
                team.get("properties/%25" + name + ".shop.banner"),
                team.get("applications/" + name + "/tokens"),
                team.get("applications/" + name + "/schema"),
                team.get("applications/" + name + "/effective"),
                team.call("PUT", "properties/shop.banner?application=" + name, TEXT, "Foreign"),
                team.call("PUT", "properties/shop.discount-percent", TEXT, "50"),
                team.call("POST", "rollbacks?application=" + name, JSON, "{\"toRevision\": 1}"),
                team.call("POST", "applications/" + name + "/tokens", JSON, "{}"),
                team.call("DELETE", "applications/" + name, "", ""))).extracting(APIResponse::status).containsOnly(403);

        team.go("Overview");
        team.sees("1 instance");
        team.pictures("8-overview");
        assertThat(team.text()).doesNotContain(name, other.user);

        team.open("#/applications/" + name + "/history");
        team.sees("You have no right to see this: " + name + ".");
        assertThat(team.text()).doesNotContain("Hello from " + name, other.user);
        team.open("#/applications/" + team.application + "/properties");
        team.page.reload();
        team.sees("Hello from " + team.application);
        team.pictures("8-properties");
    }

    private void retires(Team team) {
        team.go("Setup");
        Locator retire = team.button("Retire " + team.application + "…");
        team.sees("1 instance is connected.");
        assertThat(retire).isDisabled();

        team.service.stop();
        retire.click();
        assertThat(team.dialog()).containsText("3 properties");
        assertThat(team.dialog()).containsText("The history remains");
        team.pictures("9-retire");
        team.confirm("Retire");

        team.sees(team.application + " was retired.");
        assertThat(stateOf(team)).isEqualTo("[][][]");
    }

    private void changesItsBanner(Team team, String banner) {
        team.select("shop.banner").fill(banner);
        team.button("Save").click();
        serves(team, banner);
    }

    /** With the shared discount. */
    private static void serves(Team team, String banner) {
        eventually(() -> assertThat(team.service.get("/orders").body()).isEqualTo(banner + ", 5 % off"));
    }

    private static String secretPath(Team team) {
        return "/" + SECRET + "-of-" + team.application;
    }

    /** Returns the paths at which the service has called the bank. */
    private List<String> pays(Team team) {
        bankCalls.clear();
        team.service.ask(PATIENCE, "POST", "/orders/payments", null);
        return List.copyOf(bankCalls);
    }

    /** At that level, the JDK logs each call of the bank. */
    private boolean logsDebug(Team team) {
        long before = loggedCalls(team);
        assertThat(pays(team)).isNotEmpty();
        return loggedCalls(team) > before;
    }

    private static long loggedCalls(Team team) {
        return team.service.logTail(Integer.MAX_VALUE).lines().filter(it -> it.contains("HttpURLConnection")).count();
    }

    /** Its properties with their revisions, its plans, and the ids of its tokens. */
    private String stateOf(Team team) {
        return asAdministrator("GET", "properties?application=" + team.application, null).path("properties").toString()
                + plansOf(team)
                + asAdministrator("GET", "applications/" + team.application + "/tokens", null).findValuesAsText("id");
    }

    private JsonNode plansOf(Team team) {
        return asAdministrator("GET", "plans?application=" + team.application, null).path("plans");
    }

    private String shared() {
        return asAdministrator("GET", "properties", null).findParents("name").stream()
                .filter(it -> !it.path("name").asText().startsWith("%")).toList().toString();
    }

    private JsonNode asAdministrator(String method, String path, @Nullable String body) {
        Reply reply = store.ask(PATIENCE, method, "/raft-config/v1/" + path, body, "Authorization",
                "Basic " + Base64.getEncoder().encodeToString("admin:of-admin".getBytes(UTF_8)));
        assertThat(reply.isSuccess()).as(reply.body()).isTrue();
        return reply.json();
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(PATIENCE).untilAsserted(assertion);
    }
}
