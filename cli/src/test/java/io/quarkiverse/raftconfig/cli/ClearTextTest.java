package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static io.quarkiverse.raftconfig.cli.FakeStore.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Credentials go only by HTTPS or to this machine. A proxy answers for all other hosts, so that no name is looked up. */
class ClearTextTest {
    private static final String REMOTE = "http://config.example.test";

    @AutoClose
    private final FakeStore proxy = new FakeStore();
    @AutoClose
    private final FakeStore local = new FakeStore();
    private final User user = new User(REMOTE);
    private final Path stores;

    ClearTextTest(@TempDir Path home) {
        stores = home.resolve("stores.properties");
        user.variables.putAll(Map.of("http_proxy", proxy.url(), "RAFT_CONFIG_STORES", stores.toString(), "XDG_STATE_HOME",
                home.toString(), "RAFT_CONFIG_USER", "ann"));
        proxy.answer(json(FakeStore.WRITTEN));
        local.answer(json(FakeStore.WRITTEN));
    }

    @ParameterizedTest
    @ValueSource(strings = { "RAFT_CONFIG_PASSWORD", "RAFT_CONFIG_ACCESS_TOKEN" })
    void sendsCredentialsInClearTextOnlyToAStoreThatIsMarked(String variable) {
        user.variables.put(variable, "canary");

        assertThat(user.run("set", "x", "1").failure(2))
                .contains("config.example.test", "https://", "RAFT_CONFIG_INSECURE=true").doesNotContain("canary");
        assertThat(proxy.requests()).isEmpty();

        user.variables.put("RAFT_CONFIG_INSECURE", "true");
        user.run("get", "x").success();
        assertThat(credentialsAt(proxy)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = { "http://localhost.example.test", "http://127.0.0.1.example.test" })
    void oneAddressWithoutTlsIsEnoughToSendNothing(String other) {
        user.variables.put("RAFT_CONFIG_PASSWORD", "canary");

        assertThat(user.run("get", "x", "--store", local.url() + "," + other).failure(2)).contains(other);
        assertThat(local.requests()).isEmpty();
        assertThat(proxy.requests()).isEmpty();
    }

    @Test
    void aMarkCountsForOneStore() throws IOException {
        // given a store that is marked in the file, and the variable for stores without a name
        Files.writeString(stores, "lab.url=" + REMOTE + "\nlab.insecure=true\nproduction.url=" + REMOTE);
        user.variables.putAll(Map.of("RAFT_CONFIG_PASSWORD", "canary", "RAFT_CONFIG_INSECURE", "true"));

        // then another store gets no password
        assertThat(user.run("get", "x", "--store", "production").failure(2)).contains("production.insecure=true",
                "RAFT_CONFIG_PRODUCTION_INSECURE=true");
        assertThat(proxy.requests()).isEmpty();

        // but the marked one does, until its variable overrides the file
        user.run("get", "x", "--store", "lab").success();
        user.variables.put("RAFT_CONFIG_LAB_INSECURE", "false");
        user.run("get", "x", "--store", "lab").failure(2);
        assertThat(credentialsAt(proxy)).hasSize(1);
    }

    @Test
    void aStoreWithoutLoginsNeedsNoMark() {
        assertThat(user.run("get", "x").success()).isEqualTo("1\n");
    }

    @Test
    void doesNotAskForAPasswordThatItWouldNotSend() {
        proxy.answer(problem(401, "unauthorized"));
        user.typed.add("canary");

        assertThat(user.run("get", "x").failure(1)).contains("needs a login", "RAFT_CONFIG_INSECURE=true");
        assertThat(user.prompts).isEmpty();
        assertThat(credentialsAt(proxy)).isEmpty();
    }

    @Test
    void aLoginWithABrowserNeedsTheMarkToo() {
        // given a store that offers a login at a provider on this machine
        FakeStore.Answer offer = FakeStore.of(401, "application/problem+json", """
                {"type":"urn:raft-config:problem:unauthorized","login":{"issuer":"%s","clientId":"cli"}}"""
                .formatted(local.url()));
        proxy.answer(exchange -> (exchange.getRequestHeaders().containsKey("Authorization") ? json("{'name':'ann'}") : offer)
                .send(exchange));
        local.at("/.well-known/openid-configuration",
                json("{'device_authorization_endpoint':'%1$s/device','token_endpoint':'%1$s/token'}".formatted(local.url())));
        local.at("/device", json("{'device_code':'d','user_code':'A','verification_uri':'https://id.test','interval':1}"));
        local.at("/token", json("{'access_token':'canary','expires_in':600}"));

        // then the login does not begin without the mark
        assertThat(user.run("login").failure(2)).contains("RAFT_CONFIG_INSECURE=true");
        assertThat(local.requests()).isEmpty();

        // when the mark is removed after a login, then the saved token is not sent, and the user can still log out
        user.variables.put("RAFT_CONFIG_INSECURE", "true");
        user.run("login").success();
        user.variables.remove("RAFT_CONFIG_INSECURE");
        assertThat(user.run("get", "x").failure(2)).contains("RAFT_CONFIG_INSECURE=true");
        assertThat(credentialsAt(proxy)).containsExactly("Bearer canary");
        assertThat(user.run("logout").success()).contains("Logged out");
    }

    @Test
    void followsNoRedirect() {
        user.variables.put("RAFT_CONFIG_PASSWORD", "canary");
        local.answer(exchange -> {
            exchange.getResponseHeaders().set("Location", proxy.url());
            exchange.sendResponseHeaders(307, -1);
        });

        assertThat(user.run("get", "x", "--store", local.url()).failure(3)).contains("redirects");
        assertThat(proxy.requests()).isEmpty();
    }

    /** Java chooses such a proxy if {@code http.nonProxyHosts} is empty. */
    @Test
    void credentialsForThisMachinePassNoProxyOfJava() {
        user.variables.remove("http_proxy");
        user.variables.put("RAFT_CONFIG_PASSWORD", "canary");
        ProxySelector before = ProxySelector.getDefault();
        URI address = URI.create(proxy.url());
        ProxySelector.setDefault(ProxySelector.of(new InetSocketAddress(address.getHost(), address.getPort())));
        try {
            user.run("get", "x", "--store", local.url()).success();
        } finally {
            ProxySelector.setDefault(before);
        }

        assertThat(proxy.requests()).isEmpty();
        assertThat(credentialsAt(local)).hasSize(1);
    }

    private static List<String> credentialsAt(FakeStore server) {
        return server.requests().stream().map(it -> it.header("Authorization")).filter(it -> !it.isEmpty()).toList();
    }
}
