package io.quarkiverse.raftconfig.deployment.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** The next start also depends on deployed values and defaults, and on the stored names that their expressions refer to. */
@Tag("applications")
class NextStartWithOtherSourcesTest {
    private static final Duration ONE_MINUTE = Duration.ofMinutes(1);
    private static final Path DIRECTORY = StoredState.newDirectory();
    private static final Map<String, String> STORED = Stream
            .of("pool.servers.main.host", "base.url", "base.zone", "base.mirror",
                    "base.backup", "base.size", "base.motto", "base.region", "owners.5", "base.floor", "base.door",
                    "SHOP_OWNER")
            .collect(Collectors.toMap(it -> it, it -> "5"));
    private static final Map<String, String> DEPLOYED = Map.of("shop.floor", "${base.floor}", "shop.doors[0]", "front",
            "shop.doors[1]", "${base.door}", "pool.mirrors[0]", "${base.mirror}",
            "pool.servers.backup.host", "${base.backup}", "pool.motto", "${base.motto}", "pool.owner",
            "${owners.${base.region}}",
            "pool.notes.\"a[0]\".x", "1", "pool.notes.\"a[1]\".x", "2");
    /** The build does not see them, like the environment or a mounted file. */
    private static final Map<String, String> AT_RUN_TIME = Map.of("pool.size", "${base.size}", "shop.name", "${SHOP_OWNER}",
            "shop.port", "80${base.port:80}");

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = application();

    private static QuarkusUnitTest application() {
        QuarkusUnitTest application = new QuarkusUnitTest()
                .withApplicationRoot(
                        jar -> jar.addClasses(Pool.class, Server.class, MainServer.class, Shop.class, StoredState.class))
                .setBeforeAllCustomizer(() -> StoredState.write(DIRECTORY, "a", List.of(), STORED))
                .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", DIRECTORY.toString());
        DEPLOYED.forEach(application::overrideConfigKey);
        AT_RUN_TIME.forEach(application::overrideRuntimeConfigKey);
        return application;
    }

    @Inject
    ConfigStore store;

    @Inject
    Shop shop;

    @Inject
    LiveValue<Pool> pool;

    @AfterEach
    void backToTheBeginning() {
        store.rollback(STORED.size(), "", WriteOptions.DEFAULTS);
    }

    @ParameterizedTest
    @CsvSource({ "base.mirror, base.mirror", "base.backup, base.backup", "base.url, base.url", "base.zone, base.zone",
            "base.size, base.size", "base.region, base.region", "owners.5, owners.5", "SHOP_OWNER, shop.name",
            "base.floor, shop.floor", "base.door, shop.doors[1]" })
    void whatAnExpressionNeedsCantBeRemoved(String name, String missing) {
        assertThatThrownBy(() -> store.delete(name)).isInstanceOf(Refused.class).hasMessageContaining(missing + " is required");
    }

    @Test
    void whatOnlyAnOptionalValueNeedsCanBeRemoved() {
        store.delete("base.motto");
        assertThat(store.list("base.motto")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "base.size   | many    | 7  | base.size changes what the expression of pool.size gives",
            "base.port   | eighty  | 81 | base.port changes what the expression of shop.port gives",
            "base.region | nowhere | 5  | owners.nowhere is required" })
    void whatAnExpressionReadsMustFit(String name, String wrong, String right, String reason) {
        assertThatThrownBy(() -> store.put(name, wrong)).isInstanceOf(Refused.class).hasMessageContaining(reason);
        store.put(name, right);
    }

    @ParameterizedTest
    @ValueSource(strings = { "pool.servers.new.port", "pool.servers.\"backup\".host" })
    void deployedValuesDoNotMakeTheMappingCountAsBroken(String half) {
        assertThatThrownBy(() -> store.put(half, "1")).isInstanceOf(Refused.class);
    }

    @Test
    void aLiveMappingKeepsItsValuesWhileAnExpressionRefersToNothing() {
        // given an earlier state in which a stored value hid the expression
        long hidden = store.apply(Changes.none().put("pool.url", "hiding").remove("base.url")).revision();
        await().atMost(ONE_MINUTE).until(() -> pool.get().url().equals("hiding"));
        store.apply(Changes.none().remove("pool.url").put("base.url", "u"));
        await().atMost(ONE_MINUTE).until(() -> pool.get().url().equals("u"));

        // when a rollback, which is never rejected, removes what the expression needs
        store.rollback(hidden, "base.url", WriteOptions.DEFAULTS);

        // then the text of the expression does not become the value
        await().atMost(ONE_MINUTE).until(pool::isStale);
        assertThat(pool.get().url()).isEqualTo("u");
    }

    @Test
    void aRemovalMustNotRevealAnExpressionThatDoesNotFit() {
        store.apply(Changes.none().put("shop.floor", "1").put("base.floor", "cellar"));
        assertThatThrownBy(() -> store.delete("shop.floor")).isInstanceOf(Refused.class)
                .hasMessageContaining("the expression of shop.floor");
    }

    @Test
    void theDefaultOfAnotherMappingMakesAnElementExist() {
        assertThatThrownBy(() -> store.delete("pool.servers.main.host")).isInstanceOf(Refused.class)
                .hasMessageContaining("pool.servers.main.host is required");
    }

    @Test
    void anInjectedListCanGoBackToTheDefaultOfAMapping() {
        store.put("pool.colors", "blue");
        store.delete("pool.colors");
        assertThat(store.list("pool.colors")).isEmpty();
    }

    @Test
    void anIndexInQuotesBelongsToTheKeyOfAList() {
        List.of("a", "\"a[1]\"", "\"a[2]\"").forEach(key -> store.put("pool.racks." + key + "[0].host", "h"));
        assertThat(store.list("pool.racks.")).hasSize(3);
    }

    @ConfigMapping(prefix = "pool")
    public interface Pool {
        /** Its default refers to a stored name. */
        @WithDefault("${base.url}")
        String url();

        /** Has a default, but the start does not use it in place of an expression that fails. */
        @WithDefault("1")
        int size();

        /** Deployed. */
        String owner();

        /** Deployed. */
        Optional<String> motto();

        /** Deployed, at least one. */
        List<String> mirrors();

        /** Also injected. */
        @WithDefault("red,green")
        List<String> colors();

        /** With deployed keys that have dots. */
        Map<String, String> notes();

        /** By name. */
        Map<String, Server> servers();

        /** By place. */
        Map<String, List<Server>> racks();
    }

    public interface Server {
        /** Required. */
        String host();

        /** Optional. */
        Optional<Integer> port();

        /** Its default refers to a stored name. */
        @WithDefault("${base.zone}")
        String zone();
    }

    @ConfigMapping(prefix = "pool.servers.main")
    public interface MainServer {
        /** Makes the element {@code main} exist. */
        @WithDefault("8080")
        int port();
    }

    @Singleton
    public static class Shop {
        @ConfigProperty(name = "shop.name")
        String name;

        @ConfigProperty(name = "shop.port")
        int port;

        @ConfigProperty(name = "shop.floor", defaultValue = "0")
        int floor;

        @ConfigProperty(name = "shop.doors")
        List<String> doors;

        @ConfigProperty(name = "pool.colors")
        List<String> colors;

        @Inject
        Pool pool;

        @Inject
        MainServer main;
    }
}
