package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static io.quarkiverse.raftconfig.cli.FakeStore.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The device flow of RFC 8628, with the answers that a real provider does not give on demand. */
class DeviceLoginTest {
    @AutoClose
    private final FakeStore store = new FakeStore();
    @AutoClose
    private final FakeStore provider = new FakeStore();
    private final User user = new User(store.url());
    private final Path state;

    DeviceLoginTest(@TempDir Path state) {
        this.state = state;
    }

    @BeforeEach
    void offerALogin() {
        user.variables.put("XDG_STATE_HOME", state.toString());
        offer(provider.url());
        provider.at("/.well-known/openid-configuration", json("{'device_authorization_endpoint':'" + provider.url()
                + "/device','token_endpoint':'" + provider.url() + "/token','revocation_endpoint':'" + provider.url()
                + "/revoke'}"));
        provider.at("/device",
                json("{'device_code':'d','user_code':'ABCD','verification_uri':'https://id/device','interval':1}"));
    }

    private void offer(String issuer) {
        offer(issuer, ",'scopes':['openid']");
    }

    /** The store accepts each token whose text begins with "good". */
    private void offer(String issuer, String furtherFields) {
        FakeStore.Answer unauthorized = unauthorized(issuer, furtherFields);
        store.answer(
                exchange -> (String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")).startsWith("Bearer good")
                        ? json("{'name':'ann','value':'1'}")
                        : unauthorized).send(exchange));
    }

    private static FakeStore.Answer unauthorized(String issuer, String furtherFields) {
        return FakeStore.of(401, "application/problem+json", ("{'type':'urn:raft-config:problem:unauthorized',"
                + "'login':{'issuer':'" + issuer + "','clientId':'cli'" + furtherFields + "}}").replace('\'', '"'));
    }

    private static FakeStore.Answer tokens(String access, int seconds) {
        return json("{'access_token':'" + access + "','refresh_token':'after-" + access + "','expires_in':" + seconds + "}");
    }

    private static FakeStore.Answer error(String code) {
        return error(400, code);
    }

    private static FakeStore.Answer error(int status, String code) {
        return FakeStore.of(status, "application/json", "{\"error\":\"" + code + "\"}");
    }

    /** All but the empty file of the lock. */
    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(state)) {
            return all.filter(it -> it.toFile().isFile() && it.toFile().length() > 0).toList();
        }
    }

    /** The form of the last request for {@code target}. */
    private Map<String, String> lastForm(String target) {
        List<FakeStore.Received> all = provider.requests().stream().filter(it -> it.target().equals(target)).toList();
        return Stream.of(all.getLast().body().split("&")).map(it -> it.split("=", 2))
                .collect(Collectors.toMap(it -> it[0], it -> URLDecoder.decode(it[1], StandardCharsets.UTF_8)));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void waitsForThePersonThenRenewsAndRevokesItsTokens() throws IOException {
        // given a person who is told to log in, and confirms the code after a while
        assertThat(user.run("set", "x", "1").failure(1)).contains("Run: raft-config login --store " + store.url());
        assertThat(user.prompts).isEmpty();
        provider.answer(error("authorization_pending"), tokens("good-1", 0), tokens("good-2", 300), json("{}"));
        User.Run login = user.run("login");
        assertThat(login.success()).endsWith("as ann.\n");
        assertThat(login.err()).contains("ABCD", "https://id/device").doesNotContain("good");
        assertThat(Files.getPosixFilePermissions(files().getFirst())).isEqualTo(PosixFilePermissions.fromString("rw-------"));

        // when the access token has expired, then it is renewed once
        user.run("get", "x").success();
        user.run("get", "x").success();
        assertThat(provider.requests()).filteredOn(it -> it.body().contains("refresh_token=after-good-1")).hasSize(1);

        // and a logout revokes the newest refresh token
        assertThat(user.run("logout").success()).startsWith("Logged out");
        assertThat(provider.requests()).last()
                .matches(it -> it.target().equals("/revoke") && it.body().contains("after-good-2"));
        assertThat(files()).isEmpty();
        assertThat(user.run("logout").success()).startsWith("You were not logged in");
    }

    @Test
    void theTokensGoToNoOtherAddressAndEndWithTheSession() {
        provider.answer(tokens("good", 0), error("invalid_grant"));
        user.run("login").success();

        user.run("get", "x", "--store", store.url() + "," + provider.url()).failure(1);
        assertThat(store.requests()).last().matches(it -> it.header("Authorization").isEmpty());

        store.answer(problem(401, "unauthorized"));
        assertThat(user.run("get", "x").failure(1)).contains("has ended", "Run: raft-config login");
        assertThat(provider.requests()).filteredOn(it -> it.body().contains("refresh_token=")).hasSize(1);
    }

    @Test
    void savesNothingIfThePersonOrTheStoreSaysNo() throws IOException {
        provider.answer(error("access_denied"), tokens("for-others", 300));

        assertThat(user.run("login").failure(1)).contains("access_denied");
        assertThat(user.run("login").failure(1)).contains("audience");
        assertThat(files()).isEmpty();
    }

    @Test
    void asksForWhatTheStoreNamesAndProvesThatItHasAskedForTheCode() throws NoSuchAlgorithmException {
        // given a store with the default settings, then only openid is asked for
        provider.answer(tokens("good", 300));
        user.run("login").success();
        Map<String, String> first = lastForm("/device");
        assertThat(first).containsEntry("scope", "openid").doesNotContainKey("audience");

        // when the store names scopes and an audience, then these are sent
        offer(provider.url(), ",'scopes':['api://shop/use','offline_access'],'audience':'https://shop/?a&b'");
        user.run("login").success();
        assertThat(lastForm("/device")).containsEntry("scope", "api://shop/use offline_access").containsEntry("audience",
                "https://shop/?a&b");

        // and each login has a verifier of its own (RFC 7636, section 4)
        String verifier = Objects.requireNonNull(lastForm("/token").get("code_verifier"));
        String challenge = Base64.getUrlEncoder().withoutPadding()
                .encodeToString(MessageDigest.getInstance("SHA-256").digest(verifier.getBytes(StandardCharsets.US_ASCII)));
        assertThat(verifier).matches("[\\w.~-]{43,128}");
        assertThat(lastForm("/device")).containsEntry("code_challenge_method", "S256").containsEntry("code_challenge",
                challenge);
        assertThat(first).doesNotContainValue(challenge);
    }

    @Test
    void acceptsTheAddressUnderItsEarlierNameButNeedsOne() {
        provider.answer(tokens("good", 300));
        provider.at("/device",
                json("{'device_code':'d','user_code':'ABCD','verification_url':'https://id/old','interval':'1'}"));
        assertThat(user.run("login").err()).endsWith("ABCD:\nhttps://id/old\n");

        provider.at("/device", json("{'device_code':'d','user_code':'ABCD','interval':1}"));
        assertThat(user.run("login").failure(1)).contains("no address");
    }

    @Test
    void keepsPollingAfterAFailedRequest() {
        // given a gateway that fails once, and a provider that reports the wait with another status than 400
        provider.answer(FakeStore.of(502, "text/html", "<h1>Bad Gateway</h1>"), error(401, "authorization_pending"),
                tokens("good", 300));

        User.Run login = user.run("login");

        assertThat(login.success()).endsWith("as ann.\n");
        assertThat(login.err()).containsOnlyOnce("Still waiting").contains("HTTP status 502");
    }

    @Test
    void blamesTheProviderIfItIsDownUntilTheCodeExpires() {
        provider.at("/device",
                json("{'device_code':'d','user_code':'A','verification_uri':'https://id','interval':1,'expires_in':1}"));
        provider.answer(FakeStore.lost());

        assertThat(user.run("login").failure(3)).contains("You are not logged in, because the identity provider does not");
    }

    @Test
    void aTemporaryErrorOfTheProviderNeitherEndsTheLoginNorBlamesTheStore() {
        // given a store with two addresses, and an access token that has expired
        user.variables.put("RAFT_CONFIG_STORE", store.url() + "," + store.url());
        provider.answer(tokens("good-1", 0));
        user.run("login").success();

        // when the provider fails, then the command says so, and does not send the refresh token again
        for (FakeStore.Answer failure : List.of(error(429, "too_many_requests"), error(429, "slow_down"),
                error("temporarily_unavailable"), error("server_error"), error(502, "gateway"))) {
            provider.answer(failure, tokens("good-2", 300));
            assertThat(user.run("set", "x", "1").failure(3)).startsWith("Your login at ")
                    .contains("can't be renewed, because the identity provider").doesNotContain("not reachable");
        }

        // and the next command renews the login
        user.run("get", "x").success();
    }

    @Test
    void waitsForNewTokensLongerThanForAStore() {
        provider.answer(tokens("good-1", 0), exchange -> {
            // The delay is the fault under test.
            new CompletableFuture<>().completeOnTimeout("", 1500, TimeUnit.MILLISECONDS).join();
            tokens("good-2", 300).send(exchange);
        }, error("invalid_grant"));
        user.run("login").success();

        user.run("get", "x", "--timeout", "1s").success();
    }

    @Test
    void saysIfTheLoginCantBeRenewed() {
        provider.answer(json("{'access_token':'good','expires_in':300}"), tokens("good", 300));

        assertThat(user.run("login").err()).contains("no refresh token", "offline_access", "login.scopes");
        assertThat(user.run("login").err()).doesNotContain("refresh token");
    }

    @Test
    void aPersonWithoutARoleIsToldSo() {
        // given a store that does not name its node to a person without rights
        provider.answer(tokens("good", 300));
        store.at("/caller", exchange -> unmarked(exchange.getRequestHeaders().containsKey("Authorization")
                ? json("{'name':'sam','authenticated':true,'read':[],'readable':[]}")
                : unauthorized(provider.url(), "")).send(exchange));
        store.answer(unmarked(FakeStore.of(403, "application/problem+json",
                "{\"type\":\"urn:raft-config:problem:forbidden\",\"right\":\"read\",\"prefixes\":[]}")));
        String noRights = "You are logged in as sam, but have no rights";

        // when Sam logs in, then he is told who he is, and why nothing will work
        User.Run login = user.run("login", "--json");
        assertThat(login.success()).isEqualTo("{\"user\":\"sam\",\"hasRights\":false}\n");
        assertThat(login.err()).contains(noRights);

        // and so he is by each later command
        for (String command : List.of("get x", "set x 1", "status", "watch", "diff " + store.url() + " " + store.url())) {
            assertThat(user.run(command.split(" ")).failure(1)).as(command).containsOnlyOnce(noRights)
                    .doesNotContain("not reachable");
        }
    }

    @Test
    void anotherServerIsNotTakenForAStoreThatGivesNoRights() {
        store.answer(unmarked(json("{'name':'sam'}")));

        assertThat(user.run("login").failure(3)).contains("not from a store");
    }

    private static FakeStore.Answer unmarked(FakeStore.Answer answer) {
        return exchange -> {
            exchange.getResponseHeaders().remove("Raft-Config-Node");
            answer.send(exchange);
        };
    }

    @Test
    void aWatchUsesTheTokensThatAnotherCommandHasRenewed() {
        // given a watch, and a provider that accepts each refresh token once
        provider.answer(tokens("good-1", 300), tokens("good-2", 300), error("invalid_grant"));
        user.run("login").success();

        // when the access token expires, and another command renews it before the watch connects again
        assertThat(watchDuring(other -> other.run("get", "x").success()).success()).contains("after");

        // then the refresh token was used once
        assertThat(provider.requests()).filteredOn(it -> it.body().contains("refresh_token=")).hasSize(1);
    }

    @Test
    void aWatchDoesNotUndoALogout() throws IOException {
        provider.at("/revoke", json("{}"));
        provider.answer(tokens("good-1", 300), tokens("good-2", 300));
        user.run("login").success();

        assertThat(watchDuring(other -> other.run("logout").success()).failure(1)).contains("has ended");

        assertThat(files()).isEmpty();
    }

    @Test
    void aWatchDoesNotContinueAsAnotherPerson() {
        provider.answer(tokens("good-1", 300), tokens("good-2", 300));
        user.run("login").success();

        User.Run watch = watchDuring(other -> {
            store.at("/caller", exchange -> (exchange.getRequestHeaders().containsKey("Authorization") ? json("{'name':'ben'}")
                    : unauthorized(provider.url(), "")).send(exchange));
            assertThat(other.run("login").success()).endsWith("as ben.\n");
        });

        assertThat(watch.failure(1)).contains("has ended");
    }

    /** Runs a watch whose token "good-1" expires. Before it connects again, the same person runs another command. */
    private User.Run watchDuring(Consumer<User> otherCommand) {
        store.at("/properties/x", onlyFor("good-2", json("{'value':'1'}")));
        store.answer(FakeStore.events("1 snapshot {'properties':[{'name':'before','value':'1'}]}"),
                onlyFor("good-2", FakeStore.events("2 snapshot {'properties':[{'name':'after','value':'1'}]}")));
        User watcher = new User(store.url());
        watcher.variables.putAll(user.variables);
        watcher.readsUntil = "after";
        watcher.atFirstOutput = () -> otherCommand.accept(user);
        return watcher.run("watch");
    }

    private static FakeStore.Answer onlyFor(String token, FakeStore.Answer answer) {
        return exchange -> (("Bearer " + token).equals(exchange.getRequestHeaders().getFirst("Authorization")) ? answer
                : problem(401, "unauthorized")).send(exchange);
    }

    @Test
    void aCommandWaitsForAnotherProcessThatRenewsTheLogin() throws IOException {
        // given another process that is renewing the login, and whose provider takes its time
        CompletableFuture<Void> isAsked = new CompletableFuture<>();
        CompletableFuture<Void> mayAnswer = new CompletableFuture<>();
        provider.answer(tokens("good-1", 0), exchange -> {
            isAsked.complete(null);
            mayAnswer.join();
            tokens("good-2", 300).send(exchange);
        }, error("invalid_grant"));
        user.run("login").success();
        ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Main.class.getName(), "get", "x",
                "--timeout", "60s").redirectErrorStream(true);
        builder.environment().keySet().removeIf(it -> it.startsWith("RAFT_CONFIG_"));
        builder.environment().putAll(user.variables);
        Process other = builder.start();
        try {
            assertThat(isAsked).succeedsWithin(Duration.ofSeconds(60));

            // when commands need the login meanwhile, then they leave it alone, and give up after their timeout
            assertThat(user.run("get", "x", "--timeout", "100ms").failure(3)).contains("another raft-config command");
            assertThat(user.run("logout", "--timeout", "100ms").failure(3)).contains("You are still logged in");

            // and one with more patience gets the new token
            CompletableFuture<User.Run> patient = CompletableFuture.supplyAsync(() -> user.run("get", "x", "--timeout", "60s"));
            mayAnswer.complete(null);
            patient.join().success();
            assertThat(other.onExit().join().exitValue()).isZero();
            assertThat(provider.requests()).filteredOn(it -> it.body().contains("refresh_token=")).hasSize(1);
        } finally {
            mayAnswer.complete(null);
            other.destroy();
        }
    }

    @Test
    void needsAnOfferWithTls() {
        offer("http://id.invalid");
        assertThat(user.run("login").failure(1)).contains("not an https URL");

        store.answer(problem(401, "unauthorized"));
        assertThat(user.run("login").failure(1)).contains("quarkus.raft-config.login.client-id");
    }
}
