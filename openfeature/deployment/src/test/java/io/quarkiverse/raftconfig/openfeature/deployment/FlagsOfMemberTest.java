package io.quarkiverse.raftconfig.openfeature.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;

import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.yaml.snakeyaml.Yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.MutableContext;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.Value;
import dev.openfeature.sdk.multiprovider.MultiProvider;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.openfeature.FlagProvider;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.security.Authenticated;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import io.smallrye.common.annotation.NonBlocking;

class FlagsOfMemberTest {
    private static final String API = "/raft-config/v1/";
    private static final Duration SOON = Duration.ofMinutes(1);

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClass(Shop.class).addAsResource(new StringAsset("""
                    quarkus.raft-config.application=shop
                    quarkus.raft-config.rest.security=required
                    quarkus.raft-config.names.approval=flags.password-reset
                    quarkus.raft-config.secrets.key=MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=
                    quarkus.raft-config.live=safe
                    quarkus.http.auth.basic=true
                    quarkus.http.auth.proactive=false
                    quarkus.security.users.embedded.enabled=true
                    quarkus.security.users.embedded.plain-text=true
                    quarkus.security.users.embedded.users.ann=ann
                    quarkus.security.users.embedded.roles.ann=raft-config-admin
                    quarkus.security.users.embedded.users.ben=ben
                    quarkus.security.users.embedded.roles.ben=raft-config-admin
                    flags.deployed=true
                    flags.also-in-file=false
                    flags.broken=120%
                    flags.refunds=true
                    flags."in.yaml"=true
                    flags.unresolved=${nowhere}
                    """), "application.properties"))
            .setForcedDependencies(
                    List.of(Dependency.of("io.quarkus", "quarkus-elytron-security-properties-file", Version.getVersion())));

    @Inject
    Client flags;

    @Inject
    FlagProvider provider;
    @Inject
    ConfigStore store;

    @Inject
    Shop shop;

    @Path("/shop")
    public static class Shop {
        @Inject
        Client flags;

        volatile boolean wasOnAtStart;

        void start(@Observes StartupEvent event) {
            wasOnAtStart = OpenFeatureAPI.getInstance().getClient().getBooleanValue("deployed", false);
        }

        @GET
        public String variant(@QueryParam("key") @Nullable String key) {
            return flags.getBooleanDetails("for-ann", false, new ImmutableContext(key)).getVariant();
        }

        @GET
        @Path("loop")
        @NonBlocking
        public String onEventLoop() {
            return variant(null);
        }

        @GET
        @Path("loop/authenticated")
        @NonBlocking
        @Authenticated
        public String authenticatedOnEventLoop() {
            return variant(null);
        }
    }

    @Test
    void aStoredFlagWinsAgainstTheFileUntilItIsRemoved() {
        assertThat(shop.wasOnAtStart).isTrue();

        Response written = put("flags.deployed", "false");
        assertThat(written.asString()).contains("\"effect\":\"live\"");
        assertThat(flags.getBooleanValue("deployed", true)).isFalse();

        put("flags.deployed", "").then().statusCode(200);
        assertThat(error("deployed")).isEqualTo(ErrorCode.FLAG_NOT_FOUND);

        store.delete("flags.deployed");
        await().atMost(SOON).until(() -> isOn("deployed"));
    }

    @Test
    void anOwnFlagWinsAgainstTheSharedOne() {
        put("%shop.flags.cart.own", "true");
        by("ann").header("Prefer", "names=stored").body("false").put(API + "properties/flags.cart.own").then().statusCode(201);

        assertThat(isOn("cart.own")).isTrue();
    }

    @Test
    void aWrongFlagIsRejectedWithItsReason() {
        Response response = put("flags.wrong.api-token", "120%");

        assertThat(response.statusCode()).isEqualTo(422);
        assertThat(response.asString()).contains("is not a valid flag: a percentage must be from 0% to 100%");
    }

    @Test
    void aWrongFlagDoesNotPreventTheStartAndCanBeCorrected() {
        assertThat(error("broken")).isEqualTo(ErrorCode.PARSE_ERROR);
        assertThat(error("unresolved")).isEqualTo(ErrorCode.FLAG_NOT_FOUND);

        put("flags.broken", "100%");

        assertThat(isOn("broken")).isTrue();
    }

    @Test
    void aFlagIsNoSecretButAnotherValueOfAnotherApplicationIs() {
        List<String> names = List.of("flags.new-token", "%shop.flags.new-token", "%billing.flags.new-token",
                "%billing.flags.api-token");

        names.forEach(name -> store.put(name, name.endsWith("api-token") ? "12.34%x" : "12.34%"));

        assertThat(names).filteredOn(name -> by("ben").get(API + "properties/{name}", name).asString().contains("12.34%"))
                .containsExactly("flags.new-token", "%shop.flags.new-token", "%billing.flags.new-token");
    }

    @Test
    void theUserWhoHasLoggedInIsTheKeyUnlessTheContextHasOne() {
        put("flags.for-ann", """
                {"state":"ENABLED","variants":{"on":true,"off":false},"defaultVariant":"off",
                 "targeting":{"if":[{"$ref":"ann"},"on"]},"$evaluators":{"ann":{"==":[{"var":"targetingKey"},"ann"]}}}""");

        assertThat(by("ann").get("/shop").asString()).isEqualTo("on");
        assertThat(by("ann").get("/shop/loop/authenticated").asString()).isEqualTo("on");
        assertThat(by("ann").get("/shop/loop").asString()).as("an event loop can't wait for the login").isEqualTo("off");
        assertThat(by("ann").get("/shop?key=ben").asString()).isEqualTo("off");
        assertThat(by("ben").get("/shop").asString()).isEqualTo("off");
        assertThat(RestAssured.get("/shop").asString()).isEqualTo("off");
        assertThat(RestAssured.get("/shop/loop").asString()).isEqualTo("off");
        assertThat(shop.variant(null)).as("outside of a request").isEqualTo("off");
    }

    @Test
    void aProposedFlagIsNotEncryptedAndCountsAfterItsApproval() {
        by("ann").body("100%").put(API + "properties/flags.password-reset").then().statusCode(202);
        assertThat(isOn("password-reset")).isFalse();
        assertThat(by("ben").get(API + "proposals").asString()).contains("100%");

        int proposal = by("ben").get(API + "proposals").path("proposals[0].revision");
        by("ben").post(API + "proposals/" + proposal + "/approval").then().statusCode(200);

        await().atMost(SOON).until(() -> isOn("password-reset"));
    }

    @Test
    void aPlannedFlagIsNotEncrypted() {
        // The third value is no flag. It has a name of its own, because its secret would make the shared name secret too.
        Map.of("flags.later-token", "11.1%", "%shop.flags.later-token", "22.2%", "%billing.flags.other-token", "33.3%x")
                .forEach((name, value) -> by("ann").header("Prefer", "names=stored").body(value)
                        .queryParam("at", "2999-01-01T00:00:00Z").put(API + "properties/{name}", name).then().statusCode(202));

        assertThat(by("ben").get(API + "plans").asString()).contains("11.1%", "22.2%").doesNotContain("33.3%");
    }

    /** The POM sets the variables. */
    @Test
    void anEnvironmentVariableSetsAKeyWithDashesOnlyIfAnotherSourceHasIt() {
        assertThat(error("new-checkout")).isEqualTo(ErrorCode.FLAG_NOT_FOUND);
        assertThat(isOn("new.checkout")).isTrue();
        assertThat(isOn("also-in-file")).isTrue();
        assertThat(flags.getBooleanValue("refunds", true)).isFalse();
    }

    @Test
    void anEventNamesTheFlagThatWasAddedChangedOrRemoved() {
        Queue<List<String>> events = new ConcurrentLinkedQueue<>();
        flags.onProviderConfigurationChanged(event -> events.add(event.getFlagsChanged()));

        put("flags.watched", "true");
        put("flags.watched", "20%");
        store.delete("flags.watched");

        await().atMost(SOON).until(() -> Collections.frequency(events, List.of("watched")) == 3);
    }

    @Test
    void quotesAreNoPartOfTheKey() {
        assertThat(isOn("in.yaml")).isTrue();
        put("flags.in.yaml", "false");
        assertThat(isOn("in.yaml")).isFalse();

        by("ann").header("If-Match", "*").contentType("application/yaml").body("flags: {shop.checkout: true}".getBytes(UTF_8))
                .post(API + "import?await=applied").then().statusCode(200);

        assertThat(isOn("shop.checkout")).isTrue();
        assertThat(put("flags.shop.checkout", "false").asString()).contains("is the same flag as");
    }

    @Test
    void aNewFlagWithASimilarNameGetsASuggestion() {
        put("flags.gift-wrap", "true");

        assertThat(put("flags.gift-warp", "true").<String> path("didYouMean")).isEqualTo("flags.gift-wrap");
        assertThat(put("%shop.flags.refund", "true").<String> path("didYouMean")).isEqualTo("%shop.flags.refunds");

        assertThat(put("flags.gift-warp", "false").asString()).as("not new").doesNotContain("didYouMean");
        assertThat(put("flags.refunds", "false").asString()).as("deployed").doesNotContain("didYouMean");
        assertThat(put("%shop.flags.gift-wrap", "false").asString()).as("shared").doesNotContain("didYouMean");
    }

    @Test
    void aMultiProviderWithTheBeanGetsChanges() {
        OpenFeatureAPI api = OpenFeatureAPI.getInstance();
        Queue<String> changed = new ConcurrentLinkedQueue<>();
        api.getClient(FlagProvider.NAME).onProviderConfigurationChanged(event -> changed.addAll(event.getFlagsChanged()));
        api.setProviderAndWait(new MultiProvider(List.of(provider)));
        try {
            assertThat(put("flags.among-others", "true").asString()).doesNotContain("rejectedBy");

            assertThat(isOn("among-others")).isTrue();
            await().atMost(SOON).until(() -> changed.contains("among-others"));
        } finally {
            api.setProviderAndWait(provider);
        }
    }

    @Test
    void anImportedFlagdFileIsEvaluated() {
        importFlags(FlagsOfStoreTest.FILE.getBytes(UTF_8), "application/yaml").then().statusCode(200);

        var details = flags.getStringDetails("color", "none", new MutableContext().add("email", "ann@example.com"));

        assertThat(details.getValue()).isEqualTo("${blue}");
        assertThat(details.getFlagMetadata().getString("team")).isEqualTo("shop");
        assertThat(flags.getIntegerValue("cart.size", 0)).isEqualTo(10);
    }

    /** Each flag without a rule must have the value that the file defines, and no flag may fail. */
    @Test
    @EnabledIfSystemProperty(named = "flagd.files", matches = ".+", disabledReason = "runs by hand, with -Dflagd.files=DIR")
    void publicFilesAreImportedEvaluatedAndExported() throws IOException {
        File[] files = Objects.requireNonNull(new File(System.getProperty("flagd.files")).listFiles());
        assertThat(files).isNotEmpty();
        for (File file : files) {
            boolean isJson = file.getName().endsWith(".json");
            String text = Files.readString(file.toPath());
            Response imported = importFlags(text.getBytes(UTF_8), isJson ? "application/json" : "application/yaml");
            assertThat(imported.statusCode()).as("%s: %s", file, imported.asString()).isEqualTo(200);

            ObjectMapper json = new ObjectMapper();
            JsonNode defined = isJson ? json.readTree(text) : json.valueToTree(new Yaml().load(text));
            defined.path("flags").properties().forEach(flag -> {
                var details = flags.getObjectDetails(flag.getKey(), new Value("none"), new ImmutableContext("ann"));
                JsonNode rules = flag.getValue();
                assertThat(details.getErrorCode()).as(flag.getKey()).isNull();
                if (rules.path("state").asText().equals("ENABLED") && !rules.has("targeting")
                        && rules.hasNonNull("defaultVariant")) {
                    assertThat(details.getValue()).as(flag.getKey()).isEqualTo(Value.objectToValue(
                            json.convertValue(rules.path("variants").path(rules.path("defaultVariant").asText()),
                                    Object.class)));
                }
            });
            for (String type : List.of("application/json", "application/yaml")) {
                byte[] exported = by("ann").accept(type).get(API + "export?format=flagd&application=shop").asByteArray();
                assertThat(importFlags(exported, type).<List<?>> path("changes")).as("%s as %s", file, type).isEmpty();
            }
        }
    }

    @Test
    void aStoredFlagKeepsTheServiceFromLeavingTheStore() {
        assertThat(put("flags.leaving", "true").statusCode()).isEqualTo(201);

        Response file = by("ann").get(API + "applications/shop/standalone");

        assertThat(file.<List<String>> path("differences.name")).contains("flags.leaving").doesNotContain("flags.unresolved");
    }

    private static Response importFlags(byte[] file, String type) {
        return by("ann").header("If-Match", "*").contentType(type).body(file)
                .post(API + "import?format=flagd&application=shop&await=applied");
    }

    private boolean isOn(String key) {
        return flags.getBooleanValue(key, false);
    }

    private ErrorCode error(String key) {
        return flags.getBooleanDetails(key, false).getErrorCode();
    }

    private static Response put(String name, String value) {
        return by("ann").body(value).put(API + "properties/{name}?await=applied", name);
    }

    private static RequestSpecification by(String user) {
        return RestAssured.given().auth().preemptive().basic(user, user).contentType("text/plain;charset=UTF-8");
    }
}
