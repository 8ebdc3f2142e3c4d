package io.quarkiverse.raftconfig.rest.applications;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.CreationException;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.ConfigValue;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkus.arc.All;
import io.quarkus.arc.Unremovable;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.Response;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.WithDefault;

/** With {@code live=safe}, a name is live only if all its readers are, and the response names the others. */
class HeldNamesTest {
    private static final String API = "/raft-config/v1/";
    private static final String START = Wiring.class.getName() + "#start() during the start";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .overrideConfigKey("quarkus.raft-config.live", "safe")
            .overrideConfigKey("quarkus.raft-config.names.trial", "tried.*,scanner.retries")
            .overrideConfigKey("sign.text", "${town:Graz}")
            .overrideConfigKey("sign.tags", "a,b")
            .overrideConfigKey("scanner.rules.first.level", "1")
            .overrideRuntimeConfigKey("sign.fixed", "deployed");

    @Inject
    ConfigStore store;
    @Inject
    LiveComponentRegistry components;
    @Inject
    Scanner scanner;
    @Inject
    Search search;
    @Inject
    Pipeline pipeline;
    @Inject
    Connection connection;
    @Inject
    Sign sign;
    @Inject
    Counter counter;
    @Inject
    LateCounter late;
    @Inject
    Asking asking;
    @Inject
    Banner banner;
    @Inject
    Motto motto;
    @Inject
    Wiring wiring;
    @Inject
    Reader reader;
    @Inject
    ModeReader modeReader;
    @Inject
    Framed framed;
    @Inject
    Instance<Initialized> initialized;
    @Inject
    Instance<Broken> broken;
    @Inject
    Instance<Unreadable> unreadable;
    @Inject
    Instance<StringBuilder> product;
    @Inject
    LookedUp lookedUp;
    @Inject
    Instance<Plan> plan;

    @AfterEach
    void deployedValues() {
        store.rollback(0, "", WriteOptions.DEFAULTS);
        components.catchUp().join();
    }

    @Test
    void whatTheStartHasReadOfAMappingIsHeldAndTheRestFollows() {
        assertRestart(put("scanner.enabled", "true"), START);
        assertLive(put("scanner.label", "new"));

        assertThat(pipeline.scan()).isEqualTo("off new");
        assertThat(pending()).contains("scanner.enabled").doesNotContain("scanner.label");
    }

    @Test
    void aHeldGroupKeepsItsElementsWhenTheMappingIsCreatedAnew() {
        assertRestart(put("scanner.rules.second.level", "2"), START);
        assertLive(put("scanner.label", "new"));

        assertThat(scanner.label()).isEqualTo("new");
        assertThat(scanner.rules()).containsOnlyKeys("first");
        assertThat(get(API + "status").<List<String>> path("stale")).isEmpty();
    }

    @Test
    void aProducerHoldsWhatItReadsBeforeItHasRun() {
        assertRestart(put("scanner.proxy", "new"), Producers.class.getName() + "#proxy()");
    }

    @Test
    void aLambdaOfAProducerHoldsWhatItHasReadFromThenOn() {
        // given a value that is live, because the producer has not run yet
        assertLive(put("scanner.host", "one"));
        assertThat(connection.host()).isEqualTo("one");

        assertRestart(put("scanner.host", "two"), Producers.class.getName() + "#connection()");
        assertThat(scanner.host()).isEqualTo("one");

        // and the deployed value is no longer the one in use
        store.delete("scanner.host");
        assertThat(pending()).contains("scanner.host");
        assertLive(put("scanner.label", "new"));
        assertThat(scanner.host()).isEqualTo("one");
        assertThat(put("scanner.host", "one").getList("keptBy")).isNull();
    }

    @Test
    void aNameInABeanThatStaysIsHeldInTheOneThatFollows() {
        assertThat(counter.next()).startsWith("Graz");

        // when it changes through the name to which its expression refers
        assertRestart(put("town", "Linz"), Counter.class.getName() + "#text");
        assertLive(put("sign.color", "red"));

        assertThat(sign.text()).isEqualTo("Graz red [a, b] PT1S");
    }

    @Test
    void aBeanThatIsFirstCalledAfterTheChangeGetsTheHeldValues() {
        assertRestart(put("sign.tags[0]", "x"), LateCounter.class.getName() + "#tags");
        assertThat(put("sign.pause", "5s").getList("keptBy")).contains(LateCounter.class.getName() + "#pause");
        assertLive(put("sign.color", "red"));

        assertThat(late.next()).isEqualTo("[a, b] PT1S 1s PT5S 1");
        assertThat(sign.text()).isEqualTo("Graz red [a, b] PT1S");
    }

    @Test
    void whatAnotherBeanMayHaveCopiedFromABeanIsHeld() {
        assertThat(banner.text()).isEqualTo("HELLO");

        assertRestart(put("motto", "bye"), Banner.class.getName() + ", which has called " + Motto.class.getName());

        assertThat(motto.text()).isEqualTo("hello");
    }

    @Test
    void whatTheStartHasReadFromTheConfigurationIsHeld() {
        assertRestart(put("sign.size", "9"), START);

        assertThat(sign.size()).isEqualTo(wiring.size()).isEqualTo(1);
    }

    @Test
    void soIsWhatAnEarlyObserverOrAFieldInitializerHasRead() {
        assertThat(reader.font()).isEqualTo("serif");

        assertRestart(put("sign.early", "9"), Wiring.class.getName() + "#early() during the start");
        assertRestart(put("sign.font", "bold"), Reader.class.getName());
    }

    @Test
    void aLaterReadDoesNotReleaseAHeldName() {
        assertRestart(put("scanner.mode", "deep"), START);

        assertThat(modeReader.mode()).isEqualTo("deep");
        assertLive(put("scanner.label", "new"));

        assertThat(scanner.mode()).isEqualTo("quick");
    }

    @Test
    void aSwitchThatTheStartAndEachRequestAskForNamesTheStart() {
        IntStream.range(0, 5).forEach(request -> ConfigProvider.getConfig().getOptionalValue("wired.by-name", Boolean.class));

        assertRestart(put("wired.by-name", "true"), START);
    }

    @Test
    void aDependentBeanOfBothKindsOfBeansGetsTheHeldValue() {
        assertRestart(put("frame.width", "9"), Frame.class.getName() + "#width");

        assertThat(framed.width()).isEqualTo(sign.width()).isEqualTo(1);
    }

    @Test
    void anInitializerHoldsWhatItReadsWheneverItRuns() {
        assertRestart(put("scanner.port", "2"), Initialized.class.getName());

        assertThat(initialized.get().port).isEqualTo(1);
    }

    @Test
    void aNameThatOtherInstancesMayNotHoldYetStillNeedsItsTrial() {
        assertThat(initialized.get().retries).isEqualTo(1);

        assertRestart(dryRun("scanner.retries", "2"), Initialized.class.getName());
        given().contentType("text/plain").body("2").put(API + "properties/scanner.retries").then().statusCode(422);
    }

    @Test
    void aConstructorFailsAsItDoesWithoutTheSetting() {
        assertThatThrownBy(unreadable::get).isInstanceOf(CreationException.class).hasCauseInstanceOf(IOException.class);
    }

    @Test
    void aCreationThatHasFailedHoldsNothingThatItsThreadReadsLater() {
        assertThatThrownBy(broken::get).hasStackTraceContaining("broken");

        assertThat(scanner.label()).isEqualTo("old");

        assertLive(put("scanner.label", "new"));
    }

    @Test
    void aMappingIsHeldAsAWholeIfItsCallsCannotBeSeen() {
        assertRestart(put("hidden.key", "new"), Hidden.class.getName() + "#key()", PrivateProducers.class.getName() + "#key()");
        assertRestart(put("looked-up.key", "new"), LookedUp.class.getName() + "#key()");

        assertThat(product.get()).hasToString("old");
        assertThat(lookedUp.key()).isEqualTo(Lookup.key(ConfigProvider.getConfig().unwrap(SmallRyeConfig.class)));
    }

    @Test
    void soIsWhatAPrivateProducerCanReachWithALookup() {
        assertThat(plan.get()).isEqualTo(new Plan(false, 1));

        assertRestart(put("stage.enabled", "true"), Planner.class.getName() + "#plan()",
                StageSettings.class.getName() + "#enabled()");
        assertRestart(put("lane.count", "2"), Lane.class.getName() + "#count");
    }

    @Test
    void codeThatAsksForNewValuesGetsThem() {
        assertRestart(put("search.depth", "7"), START);

        assertThat(asking.depth()).isEqualTo(7);
        assertThat(search.depth()).isEqualTo(1);
    }

    @Test
    void aHeldNameNeedsNoTrialAndOneThatFollowsDoes() {
        assertRestart(put("tried.held", "2"), Counter.class.getName() + "#tried");
        given().contentType("text/plain").body("2").put(API + "properties/tried.free").then().statusCode(422);

        // and so does a held one that some code asks for
        assertRestart(dryRun("tried.asked", "2"), Counter.class.getName() + "#asked");
        given().contentType("text/plain").body("2").put(API + "properties/tried.asked").then().statusCode(422);
    }

    @Test
    void theSchemaAndADryRunGiveTheSameAnswers() {
        assertRestart(dryRun("scanner.enabled", "true"), START);
        assertThat(dryRun("scanner.enabled", "true").getString("shadowedBy")).isNull();
        assertThat(dryRun("sign.fixed", "other").getString("shadowedBy.name")).isEqualTo("sign.fixed");

        JsonPath schema = get(API + "schema").jsonPath();
        assertThat(schema.getList("declarations.findAll { it.name in ['scanner.enabled', 'tried.held'] }.effect"))
                .containsExactly("restart", "restart", "restart");
        assertThat(schema.getString("declarations.find { it.name == 'search.depth' }.effect")).isEqualTo("restart");
        assertThat(schema.getString("declarations.find { it.name == 'scanner.label' }.effect")).isEqualTo("live");
    }

    @Test
    void aDryRunDoesNotShowWhetherAGuessedSecretIsCorrect() {
        assertThat(counter.next()).isNotNull();

        assertRestart(dryRun("counter.password", "deployed"), Counter.class.getName() + "#password");
    }

    @Test
    void aFilterWithoutStateIsLive() {
        assertLive(put("filter.stamp", "new"));

        assertThat(get(API + "status").header("Stamp")).isEqualTo("new");
    }

    private JsonPath put(String name, String value) {
        JsonPath response = send(name, value, false);
        components.catchUp().join();
        return response;
    }

    private static JsonPath dryRun(String name, String value) {
        return send(name, value, true);
    }

    private static JsonPath send(String name, String value, boolean isDryRun) {
        Response response = given().contentType("text/plain").body(value).queryParam("dryRun", isDryRun)
                .put(API + "properties/{name}", name);
        assertThat(response.statusCode()).as(response.asString()).isIn(200, 201);
        return response.jsonPath();
    }

    private static List<String> pending() {
        return effective().getList("restartPending.name");
    }

    private static JsonPath effective() {
        return get(API + "nodes/{id}/effective", get(API + "status").<String> path("nodeId")).jsonPath();
    }

    private static void assertLive(JsonPath response) {
        assertThat(response.getList("keptBy")).isNull();
        assertThat(response.getString("effect")).isEqualTo("live");
    }

    private static void assertRestart(JsonPath response, String... places) {
        assertThat(response.getList("keptBy", String.class)).containsExactly(places);
        assertThat(response.getString("effect")).isEqualTo("restart");
    }

    @ConfigMapping(prefix = "scanner")
    interface Scanner {
        /** The start reads it. */
        @WithDefault("false")
        boolean enabled();

        /** The start reads it, and later a bean by its name. */
        @WithDefault("quick")
        String mode();

        /** An initializer reads it. */
        @WithDefault("1")
        int port();

        /** So it does this one, which needs a trial. */
        @WithDefault("1")
        int retries();

        /** Only requests read it. */
        @WithDefault("old")
        String label();

        /** A producer reads it. */
        @WithDefault("none")
        String host();

        /** A producer that never runs reads it. */
        @WithDefault("none")
        String proxy();

        /** The start reads them. */
        Map<String, Rule> rules();

        interface Rule {
            /** Required. */
            int level();
        }
    }

    @ConfigMapping(prefix = "search")
    interface Search {
        /** The start reads it, and a bean asks for new values. */
        @WithDefault("1")
        int depth();
    }

    @ApplicationScoped
    static class Wiring {
        private volatile boolean isWired;
        private volatile int size;

        void start(@Observes StartupEvent event, Scanner scanner, Search search, Config config) {
            isWired = scanner.enabled();
            assertThat(search.depth() + scanner.rules().size()).isEqualTo(2);
            size = config.getOptionalValue("sign.size", Integer.class).orElse(1);
            assertThat(scanner.mode()).isEqualTo("quick");
            assertThat(config.getOptionalValue("wired.by-name", Boolean.class)).isEmpty();
        }

        void early(@Observes @Priority(10) StartupEvent event, Config config) {
            assertThat(config.getOptionalValue("sign.early", Integer.class)).isEmpty();
        }

        boolean isWired() {
            return isWired;
        }

        int size() {
            return size;
        }
    }

    @ApplicationScoped
    static class Pipeline {
        @Inject
        Scanner scanner;
        @Inject
        Wiring wiring;

        String scan() {
            return (!scanner.enabled() ? "off " : wiring.isWired() ? "found " : "empty ") + scanner.label();
        }
    }

    interface Connection {
        String host();
    }

    @Singleton
    static class Producers {
        @Produces
        @ApplicationScoped
        Connection connection(Scanner scanner) {
            String host = Optional.of(scanner).map(Scanner::host).orElseThrow();
            return () -> host;
        }

        @Produces
        @Singleton
        @Unremovable
        Optional<String> proxy(Scanner scanner) {
            return Optional.of(scanner.proxy());
        }
    }

    @ApplicationScoped
    static class Sign {
        @ConfigProperty(name = "sign.text")
        String text;
        @ConfigProperty(name = "sign.color", defaultValue = "blue")
        String color;
        @ConfigProperty(name = "sign.tags")
        List<String> tags;
        @ConfigProperty(name = "sign.pause", defaultValue = "1s")
        Duration pause;
        @ConfigProperty(name = "sign.size", defaultValue = "1")
        int size;
        @ConfigProperty(name = "sign.fixed", defaultValue = "none")
        String fixed;
        @ConfigProperty(name = "tried.held", defaultValue = "1")
        int held;
        @ConfigProperty(name = "tried.free", defaultValue = "1")
        int free;
        @ConfigProperty(name = "sign.early", defaultValue = "1")
        int early;
        @ConfigProperty(name = "sign.font", defaultValue = "serif")
        String font;
        @Inject
        Frame frame;

        int width() {
            return frame.width;
        }

        String text() {
            return text + " " + color + " " + tags + " " + pause;
        }

        int size() {
            return size;
        }
    }

    @ApplicationScoped
    static class Counter {
        @ConfigProperty(name = "sign.text")
        String text;
        @ConfigProperty(name = "tried.held", defaultValue = "1")
        int tried;
        @ConfigProperty(name = "tried.asked", defaultValue = "1")
        int asked;
        @ConfigProperty(name = "counter.password", defaultValue = "deployed")
        String password;
        private int count;

        String next() {
            return text + " " + ++count;
        }
    }

    @ApplicationScoped
    static class LateCounter {
        @ConfigProperty(name = "sign.tags")
        List<String> tags;
        @ConfigProperty(name = "sign.pause", defaultValue = "1s")
        Duration pause;
        @ConfigProperty(name = "sign.pause", defaultValue = "1s")
        Instance<Duration> newestPause;
        @ConfigProperty(name = "sign.pause", defaultValue = "1s")
        ConfigValue rawPause;
        private int count;

        String next() {
            return tags + " " + pause + " " + rawPause.getValue() + " " + newestPause.get() + " " + ++count;
        }
    }

    @Singleton
    static class Initialized {
        int port;
        int retries;

        @Inject
        void initialize(Scanner scanner) {
            port = scanner.port();
            retries = Optional.of(scanner).map(Scanner::retries).orElseThrow();
        }
    }

    @Singleton
    static class Unreadable {
        Unreadable() throws IOException {
            throw new IOException("no file");
        }
    }

    @Singleton
    static class Broken {
        @Inject
        void initialize() {
            throw new IllegalStateException("broken");
        }
    }

    @ConfigMapping(prefix = "hidden")
    interface Hidden {
        /** A private producer reads it. */
        @WithDefault("old")
        String key();
    }

    @ConfigMapping(prefix = "looked-up")
    interface LookedUp {
        /** It is read from the instance of the start. */
        @WithDefault("old")
        String key();
    }

    @Singleton
    static class PrivateProducers {
        @Inject
        Hidden hidden;

        @Produces
        @Singleton
        @SuppressWarnings("UnusedMethod")
        private StringBuilder key() {
            return new StringBuilder(hidden.key());
        }
    }

    @ConfigMapping(prefix = "stage")
    interface StageSettings {
        /** A private producer reads it through a bean that it looks up. */
        @WithDefault("false")
        boolean enabled();
    }

    @Singleton
    static class Stage {
        @Inject
        StageSettings settings;
    }

    @ApplicationScoped
    static class Lane {
        @ConfigProperty(name = "lane.count", defaultValue = "1")
        int count;

        int count() {
            return count;
        }
    }

    record Plan(boolean hasStage, int lanes) {
    }

    @Singleton
    static class Planner {
        @Produces
        @Singleton
        @SuppressWarnings("UnusedMethod")
        private Plan plan(Instance<Stage> stages, @All List<Lane> lanes) {
            return new Plan(stages.get().settings.enabled(), lanes.getFirst().count());
        }
    }

    static final class Lookup {
        static String key(SmallRyeConfig config) {
            return mapping(config, LookedUp.class).key();
        }

        static <T> T mapping(SmallRyeConfig config, Class<T> type) {
            return config.getConfigMapping(type);
        }
    }

    @Dependent
    static class Frame {
        @ConfigProperty(name = "frame.width", defaultValue = "1")
        int width;
    }

    @ApplicationScoped
    static class Framed {
        @Inject
        Frame frame;
        private int calls;

        int width() {
            return ++calls * frame.width;
        }
    }

    @ApplicationScoped
    static class Reader {
        private final String font = ConfigProvider.getConfig().getOptionalValue("sign.font", String.class).orElse("serif");

        String font() {
            return font;
        }
    }

    @ApplicationScoped
    static class ModeReader {
        private String mode = "";

        @PostConstruct
        void read() {
            mode = ConfigProvider.getConfig().getValue("scanner.mode", String.class);
        }

        String mode() {
            return mode;
        }
    }

    @ApplicationScoped
    static class Motto {
        @ConfigProperty(name = "motto", defaultValue = "hello")
        String text;

        String text() {
            return text;
        }
    }

    @ApplicationScoped
    static class Banner {
        @Inject
        Motto motto;
        private String text = "";

        @PostConstruct
        void copy() {
            text = motto.text().toUpperCase(Locale.ROOT);
        }

        String text() {
            return text;
        }
    }

    @ConfigScoped
    static class Asking {
        @Inject
        Search search;
        @ConfigProperty(name = "tried.asked", defaultValue = "1")
        int asked;

        int depth() {
            return search.depth();
        }
    }

    @Provider
    public static class Stamp implements ContainerResponseFilter {
        @ConfigProperty(name = "filter.stamp", defaultValue = "old")
        String stamp;

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Stamp", stamp);
        }
    }
}
