package io.quarkiverse.raftconfig.openfeature.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import jakarta.inject.Inject;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import io.restassured.response.Response;

/** A store that checks the flags of other applications, none of which runs. */
class FlagsOfStoreTest {

    static final String FILE = """
            metadata: {team: shop}
            flags:
              color:
                description: The color of the banner
                state: ENABLED
                variants: {red: "#f00", blue: "${blue}"}
                defaultVariant: red
                targeting: {if: [{$ref: staff}, blue]}
              cart.size:
                state: ENABLED
                variants: {on: 10.0, off: 0}
                defaultVariant: on
            $evaluators:
              staff: {ends_with: [{var: email}, "@example.com"]}
              unused: {var: a}
            """;
    private static final String API = "/raft-config/v1/";
    private static final String YAML = "application/yaml";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .overrideConfigKey("quarkus.raft-config.evaluate-flags", "false")
            .overrideConfigKey("quarkus.raft-config.application", "store")
            .overrideConfigKey("quarkus.raft-config.embedded", "false")
            .overrideConfigKey("quarkus.raft-config.secrets.key", "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=");

    @Inject
    ConfigStore store;

    @BeforeEach
    void removeAll() {
        properties().keySet().forEach(store::delete);
    }

    @ParameterizedTest
    @ValueSource(strings = { "flags.checkout", "%orders.flags.checkout" })
    void aNameThatHoldsAFlagOnlyTakesAnother(String name) {
        put(name, "20%").then().statusCode(201);

        assertThat(put(name, "120%").then().statusCode(422).extract().asString()).contains("from 0% to 100%",
                "remove it first");
        put(name, "false").then().statusCode(200);

        store.delete(name);
        put(name, "120%").then().statusCode(201);
    }

    @Test
    void anOwnValueForASharedFlagMustBeAFlag() {
        put("flags.checkout", "20%");

        assertThat(put("%orders.flags.checkout", "flase").asString()).contains("flags.checkout holds a flag");
    }

    @Test
    void aSwitchReplacesOnlyABooleanFlag() {
        send("format=flagd", YAML, FILE);
        put("flags.staff", withEvaluator("true"));

        assertThat(put("flags.cart.size", "on").then().statusCode(422).extract().asString()).contains("defaultVariant");
        put("flags.staff", "off").then().statusCode(200);
    }

    @Test
    void oneWriteCannotStoreAFlagUnderTwoNames() {
        assertThat(send("mode=merge", "text/plain", "flags.a.b=true\nflags.\"a.b\"=false").asString())
                .contains("is the same flag as");
    }

    @Test
    void aFlagWithTextsIsSecretByItsName() {
        String file = "flags: {api-secret: {state: ENABLED, variants: {live: hidden}}}";
        send("format=flagd", YAML, file).then().statusCode(200);
        put("flags.token-limit", "{ \"state\": \"ENABLED\", \"variants\": { \"few\": 1.5e1, \"many\": 4711 } }");

        assertThat(RestAssured.get(API + "properties").asString()).contains("4711").doesNotContain("hidden");
        send("format=flagd", YAML, file).then().statusCode(200);
    }

    @ParameterizedTest
    @ValueSource(strings = { "api-token", "greeting" })
    void aFlagdFileOverwritesNoOtherValue(String key) {
        put("flags." + key, "hello");

        assertThat(send("format=flagd", YAML, FILE.replace("cart.size", key)).asString())
                .contains("has a value that is not a flag");
    }

    @Test
    void aNewFlagWithAWrongRuleIsRejected() {
        assertThat(put("%orders.flags.a", withEvaluator("{\"hidden\":1}")).asString()).contains("has an unknown operator");
    }

    @Test
    void aFlagIsNoSecretButAnotherValueIs() {
        put("%orders.flags.password-reset", "true");
        put("%orders.flags.password-reset", "12%").then().statusCode(200);
        RestAssured.given().body("13%").put(API + "properties/{name}?until=1h", "%orders.flags.password-reset").then()
                .statusCode(200);
        put("%orders.flags.api-token", "hidden");

        assertThat(RestAssured.get(API + "properties").asString()).contains("13%").doesNotContain("hidden");
        assertThat(RestAssured.get(API + "plans").asString()).contains("12%");
        assertThat(RestAssured.get(API + "status").<Integer> path("secrets.unprotected")).isZero();
        assertThat(put("%orders.flags.api-token", "true").statusCode()).as("it stays secret").isEqualTo(428);
    }

    @Test
    void aNewFlagThatIsCloseToAStoredOneGetsASuggestion() {
        put("flags.new-checkout", "true");
        put("%billing.flags.invoices", "true");

        assertThat(put("%orders.flags.new-chekout", "true").<String> path("didYouMean"))
                .isEqualTo("%orders.flags.new-checkout");
        assertThat(put("%orders.flags.invoice", "true").asString()).doesNotContain("didYouMean");
    }

    @Test
    void aFlagdFileBecomesOnePropertyForEachFlag() {
        send("format=flagd&application=orders", YAML, FILE).then().statusCode(200);

        assertThat(properties()).containsOnlyKeys("%orders.flags.color", "%orders.flags.cart.size");
        assertThat(properties().get("%orders.flags.color")).contains("\"staff\":", "\"team\":").doesNotContain("unused");
        assertThat(properties().get("%orders.flags.cart.size")).contains("{\"on\":10.0,\"off\":0},\"defaultVariant\":\"on\"");
    }

    @ParameterizedTest
    @ValueSource(strings = { "application/json", YAML })
    void anExportImportsWithNoChange(String type) {
        // given flags of all forms, and other values
        send("format=flagd", YAML, FILE);
        Map.of("flags.password-reset", "TRUE", "flags.\"a.b\"", "0,5 %", "flags.all", "100%", "flags.zoom", "120%",
                "flags.api-token", "hidden", "shop.banner", "Sale", "flags.other", withEvaluator("{ \"var\": 1e2 }"))
                .forEach((name, value) -> put(name, value).then().statusCode(201));

        // when
        String exported = RestAssured.given().accept(type).get(API + "export?format=flagd").asString();

        // then
        assertThat(exported).contains("staff-2", "9950", "stored twice: flags.api-token, flags.zoom").doesNotContain("hidden",
                "Sale");
        assertThat(send("format=flagd&mode=replace", type, exported).<List<?>> path("changes")).isEmpty();
    }

    @Test
    void aReplaceRemovesOnlyFlags() {
        Map.of("flags.password-reset", "true", "flags.zoom", "120%", "shop.open", "true").forEach(FlagsOfStoreTest::put);

        send("format=flagd&mode=replace", YAML, FILE).then().statusCode(200);

        assertThat(properties()).containsOnlyKeys("flags.color", "flags.cart.size", "flags.zoom", "shop.open");
    }

    @Test
    void aWrongFlagOfAFileCanBeSkipped() {
        String file = FILE.replace("defaultVariant: on", "defaultVariant: of");

        assertThat(send("format=flagd", YAML, file).asString()).contains("flags.cart.size", "defaultVariant is not one of");
        send("format=flagd&skip=refused", YAML, file).then().statusCode(200);

        assertThat(properties()).containsOnlyKeys("flags.color");
    }

    @ParameterizedTest
    @CsvSource({ "mode=merge, application/yaml", "skip=refused&format=yaml, application/yaml", "mode=merge, text/plain" })
    void withoutTheFormatTheAnswerNamesIt(String query, String type) {
        assertThat(send(query, type, FILE).then().statusCode(400).extract().asString()).contains("format=flagd");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {error: not found} | is not a flagd file
            {flags: {}, evaluators: {}} | is not a flagd file
            {flags: {a: true}} | must have a state and variants
            {flags: [{state: ENABLED, variants: {a: 1}}]} | must have a different key
            {flags: {a: {state: ENABLED, variants: {a: 1, a: 2}}}} | has a key twice
            {flags: {a: {state: ENABLED, variants: {a: 010}}}} | Write it as a decimal number
            &a {flags: *a} | at most 50 levels
            """)
    void aWrongFileIsRejected(String file, String reason) {
        assertThat(send("format=flagd&mode=replace", YAML, file).then().statusCode(400).extract().asString()).contains(reason);
    }

    private static String withEvaluator(String rule) {
        return """
                { "state": "ENABLED", "variants": { "on": true }, "targeting": { "if": [{ "$ref": "staff" }, "on"] },
                  "$evaluators": { "staff": %s } }""".formatted(rule);
    }

    private static Map<String, String> properties() {
        return RestAssured.get(API + "export?format=json").jsonPath().getMap("");
    }

    private static Response put(String name, String value) {
        return RestAssured.given().contentType("text/plain;charset=UTF-8").body(value).put(API + "properties/{name}", name);
    }

    private static Response send(String query, String type, String file) {
        return RestAssured.given().header("If-Match", "*").contentType(type).body(file.getBytes(UTF_8))
                .post(API + "import?timeout=30s&" + query);
    }
}
