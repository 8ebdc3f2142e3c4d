package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static io.quarkiverse.raftconfig.cli.FakeStore.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.Map;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores come from a file, and credentials from variables or a prompt. */
class LoginTest {
    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    private final Path file;

    LoginTest(@TempDir Path directory) {
        file = directory.resolve("stores.properties");
    }

    @BeforeEach
    void nameTheStore() throws IOException {
        Files.writeString(file, "default=eu-west\neu-west.url=" + store.url() + "/raft-config/\neu-west.user=ann\n");
        user.variables.remove("RAFT_CONFIG_STORE");
        user.variables.put("RAFT_CONFIG_STORES", file.toString());
        store.answer(json(FakeStore.WRITTEN));
    }

    private static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void theCredentialsOfAStoreWinAgainstThoseForAll() {
        user.variables.putAll(Map.of("RAFT_CONFIG_ACCESS_TOKEN", "all\n", "RAFT_CONFIG_USER", "ben"));
        user.run("get", "x").success();
        user.variables.put("RAFT_CONFIG_EU_WEST_PASSWORD", "Xy$$42");
        user.run("get", "x").success();
        user.variables.put("RAFT_CONFIG_PASSWORD", "of ben, for other stores");
        user.run("get", "x").success();

        assertThat(store.requests()).extracting(it -> it.header("Authorization")).containsExactly("Bearer all",
                basic("ben:Xy$$42"), basic("ann:Xy$$42"));
        assertThat(store.requests().getFirst().target()).startsWith("/properties/x?");
    }

    @Test
    void thePasswordOfAScriptIsSentWithItsUser() {
        store.answer(problem(401, "unauthorized"));
        user.variables.putAll(Map.of("RAFT_CONFIG_USER", "pipeline", "RAFT_CONFIG_PASSWORD", "canary"));

        User.Run run = user.run("set", "x", "1", "--json");

        assertThat(store.requests().getFirst().header("Authorization")).isEqualTo(basic("pipeline:canary"));
        assertThat(run.failure(1)).contains("the password of pipeline").doesNotContain("canary");
        assertThat(run.out()).startsWith("{\"type\":\"urn:raft-config:problem:unauthorized\"")
                .contains("\"user\":\"pipeline\"");
    }

    /** The address lacks {@code quarkus.rest.path}, so the request gets to the login of the service. */
    @ParameterizedTest
    @ValueSource(ints = { 401, 403 })
    void namesThePathIfSomethingElseThanTheStoreRejectsTheLogin(int status) {
        user.variables.putAll(Map.of("RAFT_CONFIG_USER", "admin", "RAFT_CONFIG_PASSWORD", "right"));

        store.answer(FakeStore.of(status, "text/plain", ""));
        assertThat(user.run("get", "x").failure(1)).contains("may lack a path", "quarkus.rest.path");

        store.answer(problem(status, "unauthorized"));
        assertThat(user.run("get", "x").failure(1)).doesNotContain("path");
    }

    @Test
    void doesNotNameThePathIfTheStoreRejectsTheLoginOfAWrite() {
        user.variables.putAll(Map.of("RAFT_CONFIG_USER", "admin", "RAFT_CONFIG_PASSWORD", "wrong"));
        store.answer(problem(401, "unauthorized"));

        assertThat(user.run("set", "x", "1").failure(1)).contains("the password of admin").doesNotContain("path");

        // and the wrong password is sent only once, because a login may count the attempts
        assertThat(store.requests()).filteredOn(it -> !it.header("Authorization").isEmpty()).hasSize(1);
    }

    /** @param withoutLogin 401 if a policy of the service asks for a login on all paths */
    @ParameterizedTest
    @ValueSource(ints = { 401, 404 })
    void namesThePathIfSomethingElseThanTheStoreRejectsTheLoginOfAWrite(int withoutLogin) {
        user.variables.putAll(Map.of("RAFT_CONFIG_USER", "admin", "RAFT_CONFIG_PASSWORD", "right"));
        store.answer(FakeStore.of(401, "text/plain", ""));
        store.at("/caller", FakeStore.of(withoutLogin, "text/plain", ""));

        assertThat(user.run("set", "x", "1").failure(1)).contains("may lack a path");
    }

    @ParameterizedTest
    @ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE" })
    void readsAFileWithQuotesInTheEncodingOfItsMark(String encoding) throws IOException {
        Files.writeString(file, "\uFEFF\r\ndefault = 'a'\r\n\r\na.url=\"" + store.url() + "\"\u00A0\r\n",
                Charset.forName(encoding));

        assertThat(user.run("get", "x").success()).isEqualTo("1\n");
    }

    @Test
    void namesTheFileThatItCannotRead() throws IOException {
        Files.writeString(file, "default=a", StandardCharsets.UTF_16LE);
        assertThat(user.run("get", "x").failure(2)).contains(file + " has an unknown encoding");

        Files.writeString(file, "# Jörg\ndefault=a", StandardCharsets.ISO_8859_1);
        assertThat(user.run("get", "x").failure(2)).contains(file + " has an unknown encoding");

        Files.writeString(file, "default=a # the usual one");
        assertThat(user.run("get", "x").failure(2)).contains("default in " + file);

        Files.writeString(file, "default=a\na.url=config.example.com");
        assertThat(user.run("get", "x").failure(2)).contains("a.url in " + file, "https://");
    }

    @Test
    void aTildeIsTheHomeDirectory() throws IOException {
        Files.writeString(file, "eu-west.ca-file=~/ca.pem\n", StandardOpenOption.APPEND);
        Path ca = Files.writeString(file.resolveSibling("ca.pem"), "");
        user.variables.putAll(Map.of("HOME", String.valueOf(file.getParent()), "RAFT_CONFIG_STORES", "~/stores.properties"));

        assertThat(user.run("get", "x").failure(2)).contains(ca + " has no valid certificates");
    }

    @Test
    void asksForThePasswordWhenTheStoreNeedsOne() {
        store.answer(problem(401, "unauthorized"), json(FakeStore.WRITTEN));
        user.typed.add("typed");

        user.run("set", "x", "1").success();

        assertThat(user.prompts).containsExactly("Password of ann for eu-west: (hidden)");
        assertThat(store.writes()).extracting(it -> it.header("Authorization")).containsExactly("", basic("ann:typed"));
    }

    @Test
    void namesTheVariablesIfThereIsNoTerminal() {
        store.answer(problem(401, "unauthorized"));

        assertThat(user.run("get", "x").failure(1)).contains("needs a login", "RAFT_CONFIG_EU_WEST_PASSWORD");
    }

    @Test
    void followsNoRedirect() {
        store.answer(exchange -> {
            exchange.getResponseHeaders().set("Location", store.url() + "/login");
            exchange.sendResponseHeaders(302, -1);
        });

        assertThat(user.run("get", "x").failure(3)).contains("redirects");

        assertThat(store.requests()).hasSize(1);
    }

    @Test
    void saysHowToNameAStore() throws IOException {
        assertThat(user.run("get", "x", "--store", "staging").failure(2)).contains("staging.url to " + file);

        Files.delete(file);
        assertThat(user.run("get", "x").failure(2)).contains("No store is selected");
    }

    @Test
    void rejectsMisplacedCredentialsWithoutRepeatingThem() throws IOException {
        user.variables.put("RAFT_CONFIG_ACCESS_TOKEN", "canary\ncanary");
        assertThat(user.run("get", "x").failure(2)).contains("invalid characters").doesNotContain("canary");

        assertThat(user.run("get", "x", "--store", store.url().replace("//", "//ann:canary@")).failure(2))
                .contains("must not have credentials").doesNotContain("canary");

        Files.writeString(file, "eu-west.password=canary");
        assertThat(user.run("get", "x").failure(2)).contains("Put a password into the variable").doesNotContain("canary");
        assertThat(store.requests()).isEmpty();
    }

    @Test
    void readsAFileAsEditorsSaveIt() throws IOException {
        Files.writeString(file, "\uFEFFdefault=a \r\na.url=" + store.url() + "\r\na.user=\r\na.ca-file=\r\n");
        Files.writeString(file, "# Jörg", StandardOpenOption.APPEND);
        user.variables.putAll(Map.of("RAFT_CONFIG_USER", "ben", "RAFT_CONFIG_PASSWORD", "p"));

        user.run("get", "x").success();

        assertThat(store.requests().getFirst().header("Authorization")).isEqualTo(basic("ben:p"));
    }

    @Test
    void namesTheLocaleIfItHasDamagedAPasswordOrAPath() {
        user.variables.put("RAFT_CONFIG_PASSWORD", "can\uFFFDary");
        assertThat(user.run("get", "x").failure(2)).contains("LC_ALL=C.UTF-8");

        user.variables.put("RAFT_CONFIG_STORES", "invalid in every locale: \0");
        assertThat(user.run("get", "x").failure(2)).contains("LC_ALL=C.UTF-8");
        assertThat(store.requests()).isEmpty();
    }
}
