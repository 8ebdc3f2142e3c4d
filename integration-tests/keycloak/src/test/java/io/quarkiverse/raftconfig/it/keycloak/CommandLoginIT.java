package io.quarkiverse.raftconfig.it.keycloak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.AriaRole;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Orphans;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** A person logs in with the command and a browser, and works under her own name. */
class CommandLoginIT {
    private static final Duration PATIENCE = Duration.ofMillis((long) Team.PATIENCE_MILLIS);

    @TempDir
    Path home;

    @Test
    void approvesAProposalAfterTheAccessTokenHasExpired() throws Exception {
        Path directory = Files.createTempDirectory(Path.of("target"), "login-").toAbsolutePath();
        try (Keycloak keycloak = new Keycloak(directory, "https://localhost");
                Replica store = keycloak.store(directory.resolve("store"))) {
            // given the proposal of an administrator with a password
            store.set("quarkus.raft-config.names.approval", "limits.*");
            store.set("QUARKUS_SECURITY_USERS_EMBEDDED_USERS_ADMIN", "of-admin");
            keycloak.awaitReady();
            store.start();
            store.awaitReady(Cluster.START_TIMEOUT);
            assertThat(run(store, "RAFT_CONFIG_USER=admin RAFT_CONFIG_PASSWORD=of-admin raft-config set limits.a 1", 0))
                    .startsWith("Proposal 1:");
            assertThat(run(store, "raft-config approve 1 --yes", 1)).contains("Run: raft-config login");

            // when Alice logs in, and her access token expires
            logIn(store);
            String accessToken = savedLogin().path("accessToken").asText();
            Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(() -> store
                    .ask(PATIENCE, "GET", "/raft-config/v1/caller", null, "Authorization", "Bearer " + accessToken)
                    .status() == 401);

            // then she approves under her name
            assertThat(run(store, "raft-config approve 1 --yes", 0)).contains("+ limits.a");
            assertThat(run(store, "raft-config history", 0)).containsPattern("alice +\\+ limits.a");

            // and after the logout, even a copy of her tokens can't be renewed
            String copy = savedLogin().toString().replaceFirst("\"expiresAtMillis\":\\d+", "\"expiresAtMillis\":0")
                    .replace(savedLogin().path("accessToken").asText(), accessToken);
            Path file = loginFile();
            assertThat(run(store, "raft-config logout", 0)).startsWith("Logged out");
            Files.writeString(file, copy, StandardOpenOption.CREATE_NEW);
            assertThat(run(store, "raft-config list", 1)).contains("has ended");
        }
    }

    private void logIn(Replica store) throws IOException {
        Path output = home.resolve("login.txt");
        Process login = start(store, "exec raft-config login", output);
        try (Playwright playwright = Playwright.create(); Browser browser = Installation.chromium(playwright)) {
            String shown = Awaitility.await().atMost(PATIENCE).until(() -> Files.readString(output),
                    it -> it.contains("http://") || !login.isAlive());
            Page page = browser.newPage();
            page.setDefaultTimeout(Team.PATIENCE_MILLIS);
            page.navigate(shown.lines().filter(it -> it.startsWith("http://")).findFirst()
                    .orElseThrow(() -> new AssertionError(shown)));
            page.getByLabel("Username or email").fill("alice");
            page.getByLabel("Password", new Page.GetByLabelOptions().setExact(true)).fill("of alice");
            page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Sign In")).click();
            page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Yes")).click();

            Awaitility.await().atMost(PATIENCE).until(() -> !login.isAlive());
            assertThat(output).content().endsWith("as alice.\n");
        } finally {
            login.destroy();
        }
    }

    private Path loginFile() throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("raft-config"))) {
            return files.findFirst().orElseThrow();
        }
    }

    private JsonNode savedLogin() throws IOException {
        return new ObjectMapper().readTree(loginFile().toFile());
    }

    private String run(Replica store, String command, int exitCode) throws IOException {
        Path output = home.resolve("output.txt");
        assertThat(start(store, command, output).onExit().join().exitValue()).as(Files.readString(output)).isEqualTo(exitCode);
        return Files.readString(output);
    }

    private Process start(Replica store, String command, Path output) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(it -> it.startsWith("RAFT_CONFIG_"));
        builder.environment().putAll(Map.of("PATH", System.getProperty("keycloak.cli") + ":" + System.getenv("PATH"),
                "XDG_STATE_HOME", home.toString(), "RAFT_CONFIG_STORE", store.uri().toString(), "RAFT_CONFIG_TIMEOUT", "60s"));
        return Orphans.watch(builder.start());
    }
}
