package io.quarkiverse.raftconfig.rest.applications;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.path.json.JsonPath;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** An instance knows of which properties it still uses an older value, and where. */
class RestartPendingTest {
    private static final String API = "/raft-config/v1/";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Busy.class, Idle.class, Seller.class, Fees.class, Reader.class))
            .overrideConfigKey("quarkus.http.limits.max-parameters", "${http.parameters:1000}")
            .overrideRuntimeConfigKey("seller.town", "Graz");

    @Inject
    ConfigStore store;

    @Inject
    Busy busy;

    @Inject
    Idle idle;

    @Inject
    Reader reader;

    @AfterEach
    void deployedValues() {
        store.rollback(0, "", WriteOptions.DEFAULTS);
    }

    @Test
    void aFieldHasTheValueFromWhenItsBeanWasCreated() {
        // given a bean that exists, and one that does not
        assertThat(busy.greeting()).isEqualTo("hello");

        // when the value changes, then only the first one needs a restart
        put("greeting", "hi");
        assertThat(idle.greeting()).isEqualTo("hi");
        assertThat(pending("greeting")).isEqualTo(Map.of("greeting", List.of(Busy.class.getName() + "#greeting")));
        assertThat(get(API + "status").<Integer> path("restartPending")).isEqualTo(1);

        // when it is removed again, then only the second one does
        store.delete("greeting");
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(pending("greeting"))
                .isEqualTo(Map.of("greeting", List.of(Idle.class.getName() + "#greeting"))));

        // and a third value leaves both behind
        put("greeting", "hey");
        assertThat(pending("greeting").get("greeting")).hasSize(2);
    }

    @Test
    void aMappingHasTheValuesOfTheStart() {
        put("seller.name", "Saucers");
        put("%test.seller.tags.new", "x");

        assertThat(pending("seller.")).isEqualTo(Map.of("seller.name", List.of(Seller.class.getName() + "#name()"),
                "seller.tags.new", List.of(Seller.class.getName() + "#tags()")));
    }

    @Test
    void aLiveMappingMayAlsoBeInjectedAsAPlainOne() {
        put("fees.percent", "5");

        assertThat(reader.fees.percent()).isEqualTo(1);
        assertThat(pending("fees.")).containsOnlyKeys("fees.percent");
    }

    @Test
    void aSettingOfQuarkusKeepsWhatItsExpressionGave() {
        put("http.parameters", "5");

        assertThat(pending("http."))
                .isEqualTo(Map.of("http.parameters", List.of("a read of quarkus.http.limits.max-parameters")));
    }

    @Test
    void whatARestartWouldNotChangeIsNotPending() {
        Map.of("seller.name", "Cups", "%prod.seller.name", "Saucers", "seller.town", "Linz", "seller-unread", "x",
                "quarkus.log.category.seller.level", "DEBUG").forEach(this::put);

        assertThat(pending("seller")).isEmpty();
        assertThat(pending("quarkus")).isEmpty();
    }

    @Test
    void codeThatReadsByNameHasWhatItReadLast() {
        read("by.name");
        put("by.name", "new");
        assertThat(pending("by.")).containsOnlyKeys("by.name");

        read("by.name");
        assertThat(pending("by.")).isEmpty();

        store.delete("by.name");
        assertThat(pending("by.")).containsOnlyKeys("by.name");
        read("by.name");
    }

    private static void read(String name) {
        var _ = ConfigProvider.getConfig().getOptionalValue(name, String.class);
    }

    /** Returns when the listeners of the node have seen it. */
    private void put(String name, String value) {
        String mark = UUID.randomUUID().toString();
        store.apply(Changes.none().put(name, value).put("seller-live", mark));
        await().atMost(ONE_MINUTE).until(() -> reader.mark.get().equals(mark));
        store.put("seller-live", "after");
        await().atMost(ONE_MINUTE).until(() -> reader.mark.get().equals("after"));
    }

    private static Map<String, List<String>> pending(String prefix) {
        JsonPath page = given().queryParam("prefix", prefix)
                .get(API + "nodes/" + get(API + "status").path("nodeId") + "/effective").jsonPath();
        return page.getList("restartPending.name", String.class).stream().collect(Collectors.toMap(it -> it,
                it -> page.getList("restartPending.find { it.name == '" + it + "' }.places", String.class)));
    }

    @ApplicationScoped
    public static class Busy {
        @ConfigProperty(name = "greeting", defaultValue = "hello")
        String greeting;

        String greeting() {
            return greeting;
        }
    }

    @ApplicationScoped
    public static class Idle {
        @ConfigProperty(name = "greeting", defaultValue = "hello")
        String greeting;

        String greeting() {
            return greeting;
        }
    }

    @ConfigMapping(prefix = "seller")
    public interface Seller {
        /** Has a default. */
        @WithDefault("Cups")
        String name();

        /** From a source with a higher ordinal. */
        String town();

        /** By name. */
        Map<String, String> tags();
    }

    @ConfigMapping(prefix = "fees")
    public interface Fees {
        /** Of the price. */
        @WithDefault("1")
        int percent();
    }

    @Singleton
    public static class Reader {
        @Inject
        Seller seller;

        @Inject
        Fees fees;

        @Inject
        LiveValue<Fees> liveFees;

        @ConfigProperty(name = "seller-live", defaultValue = "none")
        LiveValue<String> mark;
    }
}
