package io.quarkiverse.raftconfig.openfeature.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.OpenFeatureAPI;
import io.quarkiverse.raftconfig.ConfigStore;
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
                    flags.unresolved=${nowhere}
                    """), "application.properties"))
            .setForcedDependencies(
                    List.of(Dependency.of("io.quarkus", "quarkus-elytron-security-properties-file", Version.getVersion())));

    @Inject
    Client flags;

    @Inject
    ConfigStore store;

    @Inject
    Shop shop;

    @Path("/shop")
    public static class Shop {
        @Inject
        Client flags;

        @ConfigProperty(name = "flags.vendor-token", defaultValue = "none")
        Supplier<String> vendorToken;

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
        put("flags.cart.own", "false").then().statusCode(201);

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
    void aFlagIsNoSecretUnlessItsNameMayMeanSomethingElse() {
        List<String> names = List.of("flags.new-token", "%shop.flags.new-token", "%billing.flags.new-token",
                "flags.vendor-token");

        names.forEach(name -> store.put(name, "12.34%"));

        assertThat(names).filteredOn(name -> by("ben").get(API + "properties/{name}", name).asString().contains("12.34%"))
                .containsExactly("flags.new-token", "%shop.flags.new-token");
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
    void aPlannedFlagIsEncryptedOnlyIfItBelongsToAnotherApplication() {
        Map.of("flags.later-token", "11.1%", "%shop.flags.later-token", "22.2%", "%billing.flags.later-token", "33.3%")
                .forEach((name, value) -> by("ann").body(value).queryParam("at", "2999-01-01T00:00:00Z")
                        .put(API + "properties/{name}", name).then().statusCode(202));

        assertThat(by("ben").get(API + "plans").asString()).contains("11.1%", "22.2%").doesNotContain("33.3%");
    }

    /** The POM sets the variables. */
    @Test
    void anEnvironmentVariableSetsAKeyWithDashesOnlyIfAnotherSourceHasIt() {
        assertThat(error("new-checkout")).isEqualTo(ErrorCode.FLAG_NOT_FOUND);
        assertThat(isOn("new.checkout")).isTrue();
        assertThat(isOn("also-in-file")).isTrue();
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
