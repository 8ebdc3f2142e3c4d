package io.quarkiverse.raftconfig.it.keycloak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.AriaRole;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Orphans;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** People log in with the command and a browser, at a Keycloak that requires PKCE and accepts each refresh token once. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("keycloak")
class CommandLoginIT {
    private static final Duration PATIENCE = Duration.ofMillis((long) Team.PATIENCE_MILLIS);
    private static final String AS_ADMIN = "RAFT_CONFIG_USER=admin RAFT_CONFIG_PASSWORD=of-admin ";

    private final Path directory = Files.createTempDirectory(Path.of("target"), "login-").toAbsolutePath();
    @AutoClose
    private final Keycloak keycloak = new Keycloak(directory, "https://localhost");
    @AutoClose
    private final Replica store = keycloak.store(directory.resolve("store"));
    private Path home = directory;

    CommandLoginIT() throws IOException {
    }

    @BeforeAll
    void startTheStore() throws IOException, InterruptedException {
        store.set("quarkus.raft-config.names.approval", "limits.*");
        store.set("quarkus.raft-config.login.scopes", "openid,phone");
        store.set("QUARKUS_SECURITY_USERS_EMBEDDED_USERS_ADMIN", "of-admin");
        keycloak.awaitReady();
        keycloak.beStrict();
        assertThat(keycloak.rejectionOf("auth/device", "scope=openid")).contains("code_challenge");
        store.start();
        store.awaitReady(Cluster.START_TIMEOUT);
    }

    @BeforeEach
    void beginWithoutALogin() throws IOException {
        home = Files.createTempDirectory(directory, "home-");
    }

    @Test
    void approvesAProposalAfterTheAccessTokenHasExpired() throws IOException {
        // given the proposal of an administrator with a password
        String proposal = run(AS_ADMIN + "raft-config set limits.a 1", 0).replaceFirst("(?s)^Proposal (\\d+):.*", "$1");
        assertThat(proposal).containsOnlyDigits();
        assertThat(run("raft-config approve " + proposal + " --yes", 1)).contains("Run: raft-config login");

        // when Alice logs in, and her access token expires
        assertThat(logIn("alice")).endsWith("as alice.\n");
        String accessToken = awaitExpiry();

        // then she approves under her name
        assertThat(run("raft-config approve " + proposal + " --yes", 0)).contains("+ limits.a");
        assertThat(run("raft-config history", 0)).containsPattern("alice +approval of a proposal by admin.*\n +\\+ limits.a");

        // and after the logout, even a copy of her tokens can't be renewed
        String copy = savedLogin().toString().replaceFirst("\"expiresAtMillis\":\\d+", "\"expiresAtMillis\":0")
                .replace(savedLogin().path("accessToken").asText(), accessToken);
        Path file = loginFile();
        assertThat(run("raft-config logout", 0)).startsWith("Logged out");
        Files.writeString(file, copy, StandardOpenOption.CREATE_NEW);
        assertThat(run("raft-config list", 1)).contains("has ended");
    }

    @Test
    void tenCommandsAtOnceKeepTheLogin() throws IOException, InterruptedException {
        // given Alice, whose access token has the scopes that the store names, and has expired
        logIn("alice");
        String firstRefreshToken = savedLogin().path("refreshToken").asText();
        JsonNode claims = new ObjectMapper().readTree(Base64.getUrlDecoder().decode(awaitExpiry().split("\\.", -1)[1]));
        assertThat(claims.path("scope").asText()).contains("phone");

        // when she starts ten commands at once
        List<Process> commands = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            commands.add(start("raft-config set at-once.n" + i + " 1", home.resolve(i + ".txt")));
        }

        // then all succeed, and the login can be renewed again
        for (int i = 0; i < 10; i++) {
            int exitCode = commands.get(i).onExit().join().exitValue();
            assertThat(exitCode).as(Files.readString(home.resolve(i + ".txt"))).isZero();
        }
        awaitExpiry();
        assertThat(run("raft-config list at-once.", 0).lines()).filteredOn(it -> it.contains("alice")).hasSize(10);

        // although Keycloak does reject a refresh token that was used
        assertThat(keycloak.rejectionOf("token", "grant_type=refresh_token&refresh_token=" + firstRefreshToken))
                .contains("invalid_grant");
    }

    @Test
    void aWatchAndOtherCommandsShareTheLogin() throws IOException {
        // given a watch of Alice
        logIn("alice");
        Path output = home.resolve("watch.txt");
        Process watch = start("exec raft-config watch watched.", output);
        try {
            for (String value : List.of("first", "second", "third")) {
                // when another command has to renew her token, then the watch still gets its change
                awaitExpiry();
                run("raft-config set watched.a " + value, 0);
                Awaitility.await().atMost(PATIENCE).untilAsserted(() -> assertThat(output).content().contains(value));
            }
            assertThat(watch.isAlive()).as(Files.readString(output)).isTrue();
        } finally {
            watch.destroy();
        }
    }

    @Test
    void aPersonWithoutARoleOfTheStoreIsToldSo() throws IOException {
        String noRights = "You are logged in as sam, but have no rights";

        assertThat(logIn("sam")).contains(" as sam.\n", noRights);
        assertThat(run("raft-config list", 1)).contains(noRights).doesNotContain("not reachable");
    }

    /** Waits until the store rejects the access token that is saved now, and returns it. */
    private String awaitExpiry() throws IOException {
        String accessToken = savedLogin().path("accessToken").asText();
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(() -> store
                .ask(PATIENCE, "GET", "/raft-config/v1/caller", null, "Authorization", "Bearer " + accessToken)
                .status() == 401);
        return accessToken;
    }

    /** Returns what the command prints. */
    private String logIn(String user) throws IOException {
        Path output = home.resolve("login.txt");
        Process login = start("exec raft-config login", output);
        try (Playwright playwright = Playwright.create(); Browser browser = Installation.chromium(playwright)) {
            String shown = Awaitility.await().atMost(PATIENCE).until(() -> Files.readString(output),
                    it -> it.contains("http://") || !login.isAlive());
            Page page = browser.newPage();
            page.setDefaultTimeout(Team.PATIENCE_MILLIS);
            page.navigate(shown.lines().filter(it -> it.startsWith("http://")).findFirst()
                    .orElseThrow(() -> new AssertionError(shown)));
            page.getByLabel("Username or email").fill(user);
            page.getByLabel("Password", new Page.GetByLabelOptions().setExact(true)).fill("of " + user);
            page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Sign In")).click();
            page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Yes")).click();

            Awaitility.await().atMost(PATIENCE).until(() -> !login.isAlive());
            assertThat(login.exitValue()).as(Files.readString(output)).isZero();
            return Files.readString(output);
        } finally {
            login.destroy();
        }
    }

    private Path loginFile() throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("raft-config"))) {
            return files.filter(it -> it.toString().endsWith(".json")).findFirst().orElseThrow();
        }
    }

    private JsonNode savedLogin() throws IOException {
        return new ObjectMapper().readTree(loginFile().toFile());
    }

    private String run(String command, int exitCode) throws IOException {
        Path output = home.resolve("output.txt");
        int actual = start(command, output).onExit().join().exitValue();
        assertThat(actual).as(Files.readString(output)).isEqualTo(exitCode);
        return Files.readString(output);
    }

    private Process start(String command, Path output) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(it -> it.startsWith("RAFT_CONFIG_"));
        builder.environment().putAll(Map.of("PATH", System.getProperty("keycloak.cli") + ":" + System.getenv("PATH"),
                "XDG_STATE_HOME", home.toString(), "RAFT_CONFIG_STORE", store.uri().toString(), "RAFT_CONFIG_TIMEOUT", "60s"));
        return Orphans.watch(builder.start());
    }
}
