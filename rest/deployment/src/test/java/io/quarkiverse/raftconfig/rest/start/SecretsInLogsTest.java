package io.quarkiverse.raftconfig.rest.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;

import org.eclipse.microprofile.config.Config;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.rest.Replica;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** SmallRye Config, and many converters, put a value that they reject into their message. */
@Tag("slow")
class SecretsInLogsTest {
    @RegisterExtension
    static final QuarkusProdModeTest APPLICATION = new QuarkusProdModeTest()
            .withApplicationRoot(jar -> jar
                    .addClasses(Bank.class, Pin.class, Client.class)
                    .addAsResource(new StringAsset("""
                            quarkus.raft-config.data-dir=node
                            quarkus.raft-config.names.secret=bank.*,vault.*
                            quarkus.raft-config.secrets.insecure=true
                            bank.limit=${vault.limit:1}0
                            """), "application.properties"))
            .setApplicationName("secrets-in-logs")
            .setRun(false);

    @ProdBuildResults
    @SuppressWarnings("NullAway.Init") // set by the extension
    ProdModeTestResults built;

    private final Path home = Objects.requireNonNull(StoredState.newDirectory().getParent());

    @ParameterizedTest
    @ValueSource(strings = { "bank.pin", "bank.codes", "vault.limit", "vault.looked-up", "vault.address" })
    void aStartThatFailsNamesTheSecretButDoesNotShowIt(String name) {
        Replica replica = run(Map.of(name, "1,canary bird"), Map.of());

        assertThat(replica.awaitExit()).isEqualTo(1);
        assertThat(replica.output()).contains("the stored secret " + name).doesNotContain("canary");
    }

    @Test
    void norIsASecretShownThatArrivesDuringTheStart() {
        Replica replica = run(Map.of(), Map.of("ARRIVES", "canary"));

        assertThat(replica.awaitExit()).isEqualTo(1);
        assertThat(replica.output()).contains("the stored secret vault.looked-up").doesNotContain("canary");
    }

    @Test
    void norAnUnknownWordForABooleanOrASecretThatARequestConverts() {
        try (Replica replica = run(Map.of("bank.open", "canary", "vault.late", "robin"), Map.of()).awaitStarted()) {
            replica.request().get("/late").then().statusCode(500);

            assertThat(replica.output()).contains("the stored secret bank.open", "the stored secret vault.late")
                    .doesNotContain("canary", "robin");
        }
    }

    @Test
    void norDoesAHandlerOfASingleCategoryGetIt() {
        StoredState.write(home.resolve("node"), "a", List.of(), Map.of("vault.looked-up", "canary"));

        Replica replica = Replica.run(built.getBuiltArtifactPath(), home, Map.of(),
                Map.of("quarkus.log.handler.console.own.enabled", "true", "quarkus.log.category.\"io.quarkus\".handlers",
                        "own"));

        assertThat(replica.awaitExit()).isEqualTo(1);
        assertThat(replica.output()).contains("the stored secret vault.looked-up").doesNotContain("canary");
    }

    @Test
    void otherFailuresAreShownAsTheyAre() {
        Replica replica = run(Map.of("vault.unused", "canary"), Map.of("BANK_PIN", "sparrow"));

        assertThat(replica.awaitExit()).isEqualTo(1);
        assertThat(replica.output()).contains("SRCFG00039", "sparrow");
    }

    private Replica run(Map<String, String> stored, Map<String, String> environment) {
        StoredState.write(home.resolve("node"), "a", List.of(), stored);
        return Replica.run(built.getBuiltArtifactPath(), home, environment, Map.of());
    }

    @ConfigMapping(prefix = "bank")
    public interface Bank {
        /** A type of the application. */
        Optional<Pin> pin();

        /** Several values. */
        Optional<List<Pin>> codes();

        /** Refers to a secret. */
        int limit();

        /** Any word is accepted. */
        @WithDefault("true")
        boolean open();
    }

    @Singleton
    @jakarta.ws.rs.Path("/late")
    public static class Client {
        @Inject
        Bank bank;

        @Inject
        Config config;

        void connect(@Observes StartupEvent start, ConfigStore store) {
            config.getOptionalValue("arrives", String.class).ifPresent(value -> store.put("vault.looked-up", value));
            var _ = config.getOptionalValue("vault.looked-up", Pin.class);
            var _ = config.getOptionalValue("vault.address", String.class).map(URI::create);
        }

        @GET
        public String late() {
            return config.getValue("vault.late", Pin.class).toString();
        }
    }
}
