package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static io.quarkiverse.raftconfig.cli.FakeStore.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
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

    /** The store accepts each token whose text begins with "good". */
    private void offer(String issuer) {
        FakeStore.Answer unauthorized = FakeStore.of(401, "application/problem+json",
                "{\"type\":\"urn:raft-config:problem:unauthorized\",\"login\":{\"issuer\":\"" + issuer
                        + "\",\"clientId\":\"cli\"}}");
        store.answer(
                exchange -> (String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")).startsWith("Bearer good")
                        ? json("{'name':'ann','value':'1'}")
                        : unauthorized).send(exchange));
    }

    private static FakeStore.Answer tokens(String access, int seconds) {
        return json("{'access_token':'" + access + "','refresh_token':'after-" + access + "','expires_in':" + seconds + "}");
    }

    private static FakeStore.Answer error(String code) {
        return FakeStore.of(400, "application/json", "{\"error\":\"" + code + "\"}");
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(state)) {
            return all.filter(Files::isRegularFile).toList();
        }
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
        assertThat(Files.getPosixFilePermissions(files().get(0))).isEqualTo(PosixFilePermissions.fromString("rw-------"));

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
    }

    @Test
    void savesNothingIfThePersonOrTheStoreSaysNo() throws IOException {
        provider.answer(error("access_denied"), tokens("for-others", 300));

        assertThat(user.run("login").failure(1)).contains("access_denied");
        assertThat(user.run("login").failure(1)).contains("audience");
        assertThat(files()).isEmpty();
    }

    @Test
    void needsAnOfferWithTls() {
        offer("http://id.invalid");
        assertThat(user.run("login").failure(1)).contains("not an https URL");

        store.answer(problem(401, "unauthorized"));
        assertThat(user.run("login").failure(1)).contains("quarkus.raft-config.login.client-id");
    }
}
