package io.quarkiverse.raftconfig.rest.live;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.validation.constraints.Max;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.ext.Provider;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.resteasy.reactive.server.ServerResponseFilter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.annotations.StaticInitSafe;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.response.Response;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.WithDefault;

/**
 * Filters get the stored values. Code that runs before the node starts can't: its values do not prevent the start, whatever the
 * store has, and a new one is rejected.
 */
@Tag("applications")
class EarlyInjectionTest {
    private static final String API = "/raft-config/v1/";
    private static final Path DIRECTORY = StoredState.newDirectory();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Discounts.class, Filters.class, Owned.class, OfOwned.class,
                    LookedUp.class, Gate.class, Part.class, Products.class, Registering.class, Injected.class, Asked.class,
                    Late.class, Listing.class, StoredState.class))
            .setBeforeAllCustomizer(() -> StoredState.write(DIRECTORY, "a", List.of(), Map.of(
                    "early.discount", "20",
                    "early.plain", "20", "early.method", "20", "early.owned", "20", "early.looked-up", "20",
                    "early.feature", "20", "early.limited", "20", "asked.size", "20",
                    "early.place", "elsewhere")))
            // So a value that counts as invalid would fail the start.
            .overrideConfigKey("quarkus.raft-config.health.enabled", "false")
            .overrideConfigKey("early.expression", "${early.behind:0}")
            .overrideConfigKey("early.listed", "0")
            .overrideConfigKey("early.routes.first", "0")
            .overrideConfigKey("early.place", DIRECTORY.toString())
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", "${early.place}");

    @Inject
    ConfigStore store;

    @Inject
    Late late;

    @Inject
    LiveValue<Asked> asked;

    @Test
    void filtersGetTheStoredValues() {
        Response response = given().get(API + "status");

        assertThat(List.of("Discount", "Plain", "Method", "Owned", "Looked-Up")).allSatisfy(
                header -> assertThat(response.header(header)).as(header).isEqualTo("20"));
    }

    @Test
    void anInvalidValueThatCannotArriveHasNotPreventedTheStart() {
        assertThat(put("early.limited", "30", "dryRun=true").asString()).contains("constraint-violated");
        assertThat(given().get(API + "properties/early.limited").asString()).contains("\"20\"");
    }

    @Test
    void aFilterIsCreatedBeforeTheObserversOfTheStart() {
        assertThat(Owned.EVENTS).containsExactly("filter", "start");
    }

    @Test
    void aConstructorWithSideEffectsRunsOnce() {
        assertThat(Registering.REGISTRATIONS).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({ "early.feature, Gate#value", "early.part, Part#value", "early.product, Products#product(",
            "early.registering, Registering#value", "early.lookup, Gate#configure()", "early.zones[0], Gate#configure()",
            "early.constant, LookedUp#<clinit>()", "early.behind, Gate#configure()", "injected.size, Injected#size()",
            "late.size, Late#size()", "early.beside-vendor, Listing#banner()", "early.beside-listing, Listing#read()",
            "early.routes.first, Listing#routes()", "early.after-many, Listing#afterManyLookups()",
            "early.users.last, Listing#users()" })
    void aValueThatCannotArriveIsRejectedWithTheWayOut(String name, String place) {
        for (String parameters : List.of("dryRun=true", "dryRun=false")) {
            Response response = put(name, "30", parameters);

            assertThat(response.statusCode()).as(response.asString()).isEqualTo(422);
            assertThat(response.asString()).contains("read-before-store", place, "Supplier", "unchecked=accept");
        }
    }

    @Test
    void codeThatRunsLaterGetsTheStoredValueAndRejectsNone() {
        assertThat(asked.get().size()).isEqualTo(20);
        assertThat(List.of("asked.size", "early.looked-up", "early.discount", "early.listed")).allSatisfy(
                name -> assertThat(put(name, "30", "dryRun=true").statusCode()).as(name).isEqualTo(200));
    }

    @Test
    void suchAValueCanBeStoredOnRequestAndNoRepairIsBlocked() {
        long before = given().get(API + "status").jsonPath().getLong("revision");

        assertThat(put("early.feature", "40", "unchecked=accept").jsonPath().getList("ignoredBy"))
                .containsExactly(Gate.class.getName() + "#value");
        given().delete(API + "properties/early.feature").then().statusCode(200);
        store.rollback(before, "", WriteOptions.DEFAULTS);

        assertThat(given().get(API + "properties/early.feature").asString()).contains("\"20\"");
    }

    private static Response put(String name, String value, String parameters) {
        return given().contentType("text/plain").body(value).put(API + "properties/" + name + "?" + parameters);
    }

    public static class Filters {
        @ConfigProperty(name = "early.method", defaultValue = "0")
        int value;

        @ServerResponseFilter
        void filter(ContainerResponseContext response) {
            response.getHeaders().add("Method", value);
        }
    }

    @Singleton
    static class Owned {
        static final List<String> EVENTS = new CopyOnWriteArrayList<>();

        static void start(@Observes StartupEvent event) {
            EVENTS.add("start");
        }

        @ConfigProperty(name = "early.owned", defaultValue = "0")
        int value;
    }

    @Provider
    public static class OfOwned implements ContainerResponseFilter {
        private final AtomicInteger calls = new AtomicInteger();
        @Inject
        Owned owned;

        @PostConstruct
        void created() {
            Owned.EVENTS.add("filter");
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Owned", owned.value);
            response.getHeaders().add("Calls", calls.incrementAndGet());
        }
    }

    @Provider
    public static class LookedUp implements ContainerResponseFilter {
        private static final Optional<String> CONSTANT = ConfigProvider.getConfig().getOptionalValue("early.constant",
                String.class);
        private final int value = ConfigProvider.getConfig().getOptionalValue("early.looked-up", Integer.class).orElse(0);

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Looked-Up", value);
            CONSTANT.ifPresent(it -> response.getHeaders().add("Constant", it));
        }
    }

    /** A proxy would run its constructor a second time. */
    @Provider
    public static class Registering implements ContainerResponseFilter {
        static final AtomicInteger REGISTRATIONS = new AtomicInteger();

        @ConfigProperty(name = "early.registering", defaultValue = "0")
        int value;

        public Registering() {
            REGISTRATIONS.incrementAndGet();
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Registering", value);
        }
    }

    /** Reads all properties before the node starts, as if to log them, and uses some. */
    @Provider
    public static class Listing implements DynamicFeature {
        private static final int MANY = 11_000;

        private final SmallRyeConfig config = ConfigProvider.getConfig().unwrap(SmallRyeConfig.class);
        private boolean hasRun;

        @Override
        public void configure(ResourceInfo resource, FeatureContext context) {
            if (hasRun) {
                return;
            }
            hasRun = true;
            banner();
            routes();
            for (String name : config.getPropertyNames()) {
                if (!name.startsWith("java.")) {
                    read(name);
                }
            }
            read("early.beside-listing");
            afterManyLookups();
            users();
            config.getPropertyNames().forEach(name -> context.property(name, config.getConfigValue(name)));
        }

        private void read(String name) {
            config.getConfigValue(name);
        }

        private void banner() {
            config.getConfigValue("java.specification.vendor");
            config.getConfigValue("early.beside-vendor");
        }

        private void routes() {
            for (String name : config.getPropertyNames()) {
                if (name.startsWith("early.routes.")) {
                    config.getConfigValue(name);
                }
            }
        }

        private void afterManyLookups() {
            for (int i = 0; i < MANY; i++) {
                config.getConfigValue("early.repeated");
            }
            config.getConfigValue("early.after-many");
        }

        private void users() {
            for (int i = 0; i <= MANY; i++) {
                config.getConfigValue("early.users." + (i < MANY ? i : "last"));
            }
        }
    }

    /** Quarkus REST calls it before the node starts. */
    @Provider
    public static class Gate implements DynamicFeature {
        @ConfigProperty(name = "early.feature", defaultValue = "0")
        int value;
        @ConfigProperty(name = "early.limited", defaultValue = "0")
        @Max(10)
        int limited;
        @Inject
        Part part;
        @Inject
        StringBuilder product;

        @Inject
        Injected injected;

        @Override
        public void configure(ResourceInfo resource, FeatureContext context) {
            SmallRyeConfig config = ConfigProvider.getConfig().unwrap(SmallRyeConfig.class);
            context.property("values", List.of(config.getOptionalValue("early.lookup", Integer.class),
                    config.getOptionalValues("early.zones", String.class), config.getValue("early.expression", String.class)));
        }
    }

    /** Injected before the node starts. */
    @StaticInitSafe
    @ConfigMapping(prefix = "injected")
    public interface Injected {
        /** Any number. */
        @WithDefault("0")
        int size();
    }

    /** Only injected as a live value. */
    @StaticInitSafe
    @ConfigMapping(prefix = "asked")
    public interface Asked {
        /** Any number. */
        @WithDefault("0")
        int size();
    }

    /** Used only after the node has started, but Quarkus creates it before. */
    @StaticInitSafe
    @ConfigMapping(prefix = "late")
    public interface Late {
        /** Any number. */
        @WithDefault("0")
        int size();
    }

    @Dependent
    static class Part {
        @ConfigProperty(name = "early.part", defaultValue = "0")
        long value;
    }

    static class Products {
        @Produces
        @Singleton
        static StringBuilder product(@ConfigProperty(name = "early.product", defaultValue = "0") Duration value) {
            return new StringBuilder(value.toString());
        }
    }

    @Provider
    public static class Discounts implements ContainerResponseFilter {
        @ConfigProperty(name = "early.discount", defaultValue = "0")
        Supplier<Integer> discount;

        @ConfigProperty(name = "early.plain", defaultValue = "0")
        int plain;

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Discount", discount.get());
            response.getHeaders().add("Plain", plain);
        }
    }
}
