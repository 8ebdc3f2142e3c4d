package io.quarkiverse.raftconfig.rest.applications;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;

import org.eclipse.microprofile.config.inject.ConfigProperties;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.config.spi.Converter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkus.runtime.annotations.StaticInitSafe;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.response.ValidatableResponse;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithConverter;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;
import io.smallrye.config.WithParentName;

/** Values are checked against the declarations of the application, and responses show when a change takes effect. */
@Tag("applications")
class SchemaApiTest {
    private static final String API = "/raft-config/v1/";
    private static final String ONE = API + "properties/{name}";
    private static final String HERE = SchemaApiTest.class.getName() + "$";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Prices.class, Now.class, Level.class, Opaque.class, Terms.class,
                    Terms.Shipping.class, Terms.Carrier.class, Terms.Parent.class, Early.class, Limits.class, Even.class))
            .overrideConfigKey("terms.currency", "EUR")
            .overrideConfigKey("terms.shipping.days", "3")
            .overrideConfigKey("terms.even", "2")
            .overrideConfigKey("early.size", "1")
            .overrideConfigKey("limits.most", "10");

    @Inject
    Node node;
    @Inject
    ConfigClient client;

    @Inject
    ConfigStore store;

    @Inject
    ReactiveConfigStore reactive;

    @Inject
    Prices prices;

    @Inject
    Now now;

    @Inject
    Terms terms;

    @Inject
    Early early;

    @Inject
    @ConfigProperties
    Limits limits;

    @Test
    void otherNodesCanAskWhetherTheApplicationCanUseAValue() {
        // given values for it, for other profiles, and for names that only others declare
        List<Transaction.Change> changes = Map.of("prices.count", "many", "%test.prices.percent", "101", "prices.pause", "1s",
                "%orders.prices.count", "many", "terms.unheard-of", "x", "nobody.asks", "x").entrySet().stream()
                .map(it -> new Transaction.Change(it.getKey(), it.getValue(), Expectation.none())).toList();

        // when a follower wants to write them, then the application rejects those that it reads and can't use
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(client.fleet()
                .knownApplications().check(() -> CheckRequest.of(CheckRequest.Topic.TYPES, 0, changes), true, true, 60_000)
                .toCompletableFuture().get())
                .satisfies(checked -> assertThat(checked.unchecked()).isEmpty())
                .satisfies(checked -> assertThat(checked.violations()).extracting(CodedViolation::name)
                        .containsExactlyInAnyOrder("prices.count", "%test.prices.percent")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "prices.count          | many    | Prices#count      | a whole number from -2147483648 to 2147483647",
            "prices.count          | ''      | Prices#count      | must not be empty",
            "prices.pause          | soon    | Prices#pause      | a duration such as 300ms",
            "prices.level          | highest | Prices#level      | one of LOW, HIGH",
            "prices.codes          | 1,x     | Prices#codes      | a list, with commas",
            "prices.codes[0]       | x       | Prices#codes      | a whole number",
            "prices.rates.gold     | x       | Prices#rates      | a whole number",
            "prices.percent        | 101     | Prices#percent    | @Max(value=100)",
            "prices.live           | x       | Prices#live       | a whole number",
            "prices.currency       | euro    | Prices#currency   | @Pattern(regexp=[A-Z]{3})",
            "prices.country        | Austria | Prices#country    | @Pattern(regexp=[A-Z]{2})",
            "prices.discounts      | 5,60    | Prices#discounts  | @Max(value=50)",
            "prices.discounts[1]   | 60      | Prices#discounts  | @Max(value=50)",
            "prices.note           | Sale!   | Prices#note       | @Size(max=4)",
            "prices.optional       | x       | Prices#optional   | a whole number",
            "prices.parameter      | x       | Prices#<init>(parameter) | a whole number",
            "%prod.prices.count    | many    | Prices#count      | a whole number",
            "terms.currency        | euro    | Terms#currency()  | @Pattern(regexp=[A-Z]{3})",
            "terms.shipping.days   | many    | Terms$Shipping#days() | a whole number",
            "terms.shipping.days   | 0       | Terms$Shipping#days() | @Min(value=1)",
            "terms.shipping.carriers[0].name | ' '  | Terms$Carrier#name() | @NotBlank",
            "terms.shipping.by-country.de.name | ' '  | Terms$Carrier#name() | @NotBlank",
            "terms.zones           | A,B,C   | Terms#zones()     | @Size(max=2)",
            "terms.zones[0]        | a       | Terms#zones()     | @Pattern(regexp=[A-Z]+)",
            "terms.even            | 3       | Terms#even()      | Even converts",
            "terms.parent          | x       | Terms$Parent#parent() | a whole number",
            "terms.unheard-of      | x       | Terms             | maps",
            "early.size            | x       | Early#size()      | a whole number",
            "limits.most           | x       | Limits#most       | a whole number",
    })
    void aValueThatTheApplicationCanNotUseIsRefused(String name, String value, String declaredBy, String rule) {
        // when it is written by itself, in a patch with another one, or in a dry run
        long revision = store.snapshot().revision();
        refused(given().contentType("text/plain").body(value).put(ONE, name).then(), name, declaredBy, rule);
        refused(given().contentType("text/plain").body(value).queryParam("dryRun", true).put(ONE, name).then(), name,
                declaredBy, rule);
        refused(given().contentType("application/merge-patch+json").body(Map.of("nobody.asks", "x", name, value))
                .patch(API + "properties").then(), name, declaredBy, rule);
        assertThatThrownBy(() -> store.put(name, value)).isInstanceOf(Refused.class).hasMessageContaining(HERE + declaredBy);
        assertThatThrownBy(() -> reactive.put(name, value).await().indefinitely()).isInstanceOf(Refused.class);

        // then nothing was written
        assertThat(store.snapshot().revision()).isEqualTo(revision);
        when().get(ONE, name).then().statusCode(404);
    }

    @Test
    void aViolationHasACodeAndArguments() {
        given().contentType("text/plain").body("101").put(ONE, "prices.percent").then().statusCode(422)
                .body("violations[0].code", equalTo("constraint-violated"))
                .body("violations[0].arguments", equalTo(Map.of("declaredBy", HERE + "Prices#percent",
                        "constraint", Map.of("name", "Max", "attributes", Map.of("value", "100")),
                        "explanation", "must be less than or equal to 100")));
        given().contentType("text/plain").body("soon").put(ONE, "prices.pause").then().statusCode(422)
                .body("violations[0].code", equalTo("wrong-type"))
                .body("violations[0].arguments.expected", equalTo(Map.of("kind", "duration")));
    }

    @Test
    void aProblemHasItsWayOutInTheHintAndTheDetailButNotInTheMessage() {
        String message = "An import must name the revision that the file is based on";
        String hint = "Send the ETag of the export or of GET /properties as If-Match";
        given().contentType("text/plain").body("nobody.asks=1").post(API + "import").then().statusCode(428)
                .body("code", equalTo("import-needs-revision")).body("message", equalTo(message))
                .body("hint", equalTo(hint)).body("detail", equalTo(message + ". " + hint));

        // and without a more specific code, it has that of its type
        when().get(ONE, "nobody.has").then().statusCode(404).body("code", equalTo("not-found"));
    }

    private static void refused(ValidatableResponse response, String name, String declaredBy, String rule) {
        response.statusCode(422).contentType("application/problem+json")
                .body("type", equalTo("urn:raft-config:problem:refused"))
                .body("violations.field", everyItem(equalTo(name)))
                .body("violations.message", hasItem(allOf(containsString(HERE + declaredBy), containsString(rule))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "nobody.asks           | many    | unused",
            "prices.count          | 7       | restart",
            "prices.pause          | 300ms   | restart",
            "prices.level          | high    | restart",
            "prices.codes[1]       | 7       | restart",
            "prices.live           | 7       | live",
            "prices.currency       | CHF     | live",
            "prices.country        | CH      | live",
            "prices.discounts      | 5,50    | live",
            "prices.discounts[0]   | 50      | live",
            "prices.note           | ''      | live",
            "prices.provided       | 7       | live",
            "prices.instance       | 7       | live",
            "prices.optional       | ''      | live",
            "prices.rates.silver   | 7       | live",
            "prices.opaque         | any     | live",
            "prices.request        | 7       | live",
            "terms.currency        | CHF     | restart",
            "terms.perhaps         | 7       | restart",
            "terms.shipping.by-country.ch.name | Post | restart",
            "terms.even            | 4       | restart",
            "limits.most           | 11      | restart",
    })
    void whoWritesIsToldWhenItIsSeen(String name, String value, String effect) {
        given().contentType("text/plain").body(value).put(ONE, name).then().statusCode(anyOf(equalTo(200), equalTo(201)))
                .body("effect", equalTo(effect));
        given().contentType("application/merge-patch+json").body(Map.of(name, value)).patch(API + "properties").then()
                .statusCode(200).body("changes[0].effect", equalTo(effect));
        given().queryParam("dryRun", true).delete(ONE, name).then().statusCode(200).body("effect", equalTo(effect));
        long there = store.snapshot().revision();
        given().delete(ONE, name).then().statusCode(200).body("effect", equalTo(effect));
        given().contentType("application/json").body(Map.of(name, value)).header("If-Match", "\"" + (there + 1) + "\"")
                .queryParam("dryRun", true).post(API + "import").then().statusCode(200)
                .body("changes[0].effect", equalTo(effect));
        given().contentType("application/json").body(Map.of("toRevision", there, "prefix", name))
                .queryParam("dryRun", true).post(API + "rollbacks").then().statusCode(200)
                .body("changes[0].effect", equalTo(effect));
    }

    @Test
    void aRollbackCanNotRestoreAValueThatBecameInvalid() {
        // given a value that was valid in an earlier schema of the application, and a newer one
        var change = new Transaction.Change("prices.count", "many", Expectation.none());
        var earlier = new Transaction("", null, null, List.of(change));
        assertThat(node.propose(earlier, 10_000).toCompletableFuture().join()).isInstanceOf(Outcome.Applied.class);
        long then = store.snapshot().revision();
        store.put("prices.count", "7");
        long revision = store.snapshot().revision();

        // when a rollback would restore it, then it is rejected like any other write, also in a dry run
        for (boolean dryRun : new boolean[] { true, false }) {
            refused(given().contentType("application/json").body(Map.of("toRevision", then, "prefix", "prices."))
                    .queryParam("dryRun", dryRun).post(API + "rollbacks").then(), "prices.count", "Prices#count",
                    "a whole number");
        }
        assertThat(store.snapshot().revision()).isEqualTo(revision);
        store.delete("prices.count");
    }

    @Test
    void aPropertyWithoutAConverterIsNotChecked() {
        // given an injection point whose type has no converter
        assertThatThrownBy(() -> prices.opaque.get()).isInstanceOf(RuntimeException.class);

        // then its property is not checked
        given().contentType("text/plain").body("x").put(ONE, "prices.opaque").then().statusCode(201);
        given().delete(ONE, "prices.opaque").then().statusCode(200);
    }

    @Test
    void theSchemaShowsTheAllowedValues() {
        String fingerprint = when().get(API + "schema").then().statusCode(200).contentType("application/json")
                .body("fingerprint.length()", equalTo(64))
                .body("mappings.prefix", hasItems("terms", "early")).body("mappings.prefix", not(hasItem("limits")))
                .body("declarations.name", not(hasItem("quarkus.http.port")))
                .body("declarations.find { it.name == 'prices.percent' }.type", equalTo("int"))
                .body("declarations.find { it.name == 'prices.percent' }.constraints", contains("@Max(value=100)"))
                .body("declarations.find { it.name == 'prices.percent' }.constraintDetails",
                        contains(Map.of("name", "Max", "attributes", Map.of("value", "100"))))
                .body("declarations.find { it.name == 'prices.codes' }.valueType", equalTo(Map.of("kind", "list",
                        "element", Map.of("kind", "integer", "min", "-2147483648", "max", "2147483647"))))
                .body("declarations.find { it.name == 'prices.percent' }.effect", equalTo("restart"))
                .body("declarations.find { it.name == 'prices.percent' }.declaredBy", equalTo(HERE + "Prices#percent"))
                .body("declarations.find { it.name == 'prices.live' }.effect", equalTo("live"))
                .body("declarations.find { it.name == 'prices.live' }.constraints", empty())
                .body("declarations.find { it.name == 'prices.codes' }.type",
                        equalTo("java.util.List<java.lang.Integer>"))
                .body("declarations.find { it.name == 'prices.optional' }.optional", equalTo(true))
                .body("declarations.find { it.name == 'prices.level' }.allowed", equalTo("one of LOW, HIGH"))
                .body("declarations.find { it.name == 'prices.secret-code' }.secret", equalTo(true))
                .body("declarations.find { it.name == 'terms.zones[*]' }.constraints",
                        contains("@Pattern(regexp=[A-Z]+)", "@Size(max=2)"))
                .body("declarations.findAll { it.name == 'terms.shipping.by-country.*.name' }", hasSize(1))
                .extract().path("fingerprint");

        when().get(API + "status").then().statusCode(200).body("schema", equalTo(fingerprint));
        given().queryParam("x", 1).get(API + "schema").then().statusCode(400);
        when().post(API + "schema").then().statusCode(405).header("Allow", "GET, HEAD");
    }

    @Singleton
    public static class Prices {
        @ConfigProperty(name = "prices.count", defaultValue = "1")
        int count;

        @ConfigProperty(name = "prices.pause", defaultValue = "1s")
        Duration pause;

        @ConfigProperty(name = "prices.level", defaultValue = "LOW")
        Level level;

        @ConfigProperty(name = "prices.codes", defaultValue = "1")
        List<Integer> codes;

        @ConfigProperty(name = "prices.rates", defaultValue = "x=1")
        Supplier<Map<String, Integer>> rates;

        @Max(100)
        @ConfigProperty(name = "prices.percent", defaultValue = "1")
        int percent;

        @ConfigProperty(name = "prices.live", defaultValue = "1")
        Supplier<Integer> live;

        /** The same property in a field, which does not change. */
        @ConfigProperty(name = "prices.live", defaultValue = "1")
        long frozen;

        @Pattern(regexp = "[A-Z]{3}")
        @ConfigProperty(name = "prices.currency", defaultValue = "EUR")
        LiveValue<String> currency;

        @ConfigProperty(name = "prices.country", defaultValue = "AT")
        LiveValue<@Pattern(regexp = "[A-Z]{2}") String> country;

        @ConfigProperty(name = "prices.discounts", defaultValue = "5")
        LiveValue<List<@Max(50) Integer>> discounts;

        @ConfigProperty(name = "prices.note")
        LiveValue<Optional<@Size(max = 4) String>> note;

        @ConfigProperty(name = "prices.provided", defaultValue = "1")
        Provider<Integer> provided;

        @ConfigProperty(name = "prices.instance", defaultValue = "1")
        Instance<Integer> instance;

        @ConfigProperty(name = "prices.optional")
        Supplier<Optional<Integer>> optional;

        @ConfigProperty(name = "prices.opaque")
        Supplier<Opaque> opaque;

        @ConfigProperty(name = "prices.secret-code", defaultValue = "x")
        String secretCode;

        final int parameter;

        @Inject
        Prices(@ConfigProperty(name = "prices.parameter", defaultValue = "1") int parameter) {
            this.parameter = parameter;
        }
    }

    /** A new bean for each request gets the current values. */
    @RequestScoped
    public static class Now {
        @ConfigProperty(name = "prices.request", defaultValue = "1")
        int request;
    }

    /** An enum. */
    public enum Level {
        LOW,
        HIGH
    }

    /** Has no converter. */
    public static final class Opaque {
        private Opaque() {
        }
    }

    @ConfigMapping(prefix = "terms")
    public interface Terms {
        /** Three letters. */
        @Pattern(regexp = "[A-Z]{3}")
        String currency();

        /** May be empty. */
        OptionalInt perhaps();

        /** Two at most. */
        Optional<@Size(max = 2) Set<@Pattern(regexp = "[A-Z]+") String>> zones();

        /** With its own converter. */
        @WithConverter(Even.class)
        int even();

        /** A group. */
        Shipping shipping();

        /** A group without a name. */
        @WithParentName
        Parent merged();

        /** Its properties have the same prefix as those above. */
        interface Parent {
            /** In a group without a name. */
            OptionalInt parent();
        }

        /** A group. */
        interface Shipping {
            /** In a group. */
            @Min(1)
            int days();

            /** A list of groups. */
            List<Carrier> carriers();

            /** A map of groups. */
            @WithName("by-country")
            Map<String, Carrier> carriersByCountry();
        }

        /** In a collection. */
        interface Carrier {
            /** In a group of a collection. */
            @NotBlank
            String name();
        }
    }

    /** Read during static initialization. */
    @StaticInitSafe
    @ConfigMapping(prefix = "early")
    public interface Early {
        /** In a mapping for static initialization. */
        @WithDefault("1")
        int size();
    }

    @ConfigProperties(prefix = "limits")
    public static class Limits {
        int most;
    }

    /** Accepts even numbers only. */
    public static final class Even implements Converter<Integer> {
        private static final long serialVersionUID = 1L;

        @Override
        public Integer convert(String value) {
            int number = Integer.parseInt(value);
            if (number % 2 != 0) {
                throw new IllegalArgumentException("odd: " + value);
            }
            return number;
        }
    }
}
