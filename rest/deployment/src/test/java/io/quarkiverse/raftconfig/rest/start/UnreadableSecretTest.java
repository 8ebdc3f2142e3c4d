package io.quarkiverse.raftconfig.rest.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.not;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.rest.ConfigResource;
import io.quarkiverse.raftconfig.rest.Replica;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.runtime.Startup;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;
import io.restassured.response.ValidatableResponse;

/** A member that starts without the key of a secret does not serve with another value in its place. */
@Tag("slow")
class UnreadableSecretTest {
    private static final String PROPERTIES = "/raft-config/v1/properties/";
    private static final String KEY = "QUARKUS_RAFT_CONFIG_SECRETS_KEY";
    private static final Map<String, String> OLD_KEY = Map.of(KEY, "the old key that only this test knows");
    private static final Map<String, String> NEW_KEY = Map.of(KEY, "the new key that only this test knows");

    @RegisterExtension
    static final QuarkusProdModeTest APPLICATION = new QuarkusProdModeTest()
            .withApplicationRoot(jar -> jar
                    .addClasses(ConfigResource.class, Payments.class)
                    .addAsResource(new StringAsset("""
                            quarkus.raft-config.rest.enabled=true
                            quarkus.raft-config.rest.security=none
                            quarkus.raft-config.data-dir=node
                            quarkus.raft-config.restart.drain-time=1s
                            kept.api-key=test key
                            live.api-key=test key
                            """), "application.properties"))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-smallrye-health", Version.getVersion())))
            .setApplicationName("unreadable-secret")
            .setRun(false);

    @ProdBuildResults
    @SuppressWarnings("NullAway.Init") // set by the extension
    ProdModeTestResults built;

    private final Path home = Objects.requireNonNull(StoredState.newDirectory().getParent());

    @Test
    void isNotReadyUnlessSomethingOverridesTheSecret() {
        store("kept.api-key");

        try (Replica replica = run(Map.of())) {
            readiness(replica).statusCode(503).body("checks[0].data.reason", containsString("kept.api-key"));
            replica.request().get("/q/health/live").then().statusCode(200);
            replica.request().get("/q/health/started").then().statusCode(200);
        }
        try (Replica replica = run(Map.of("KEPT_API_KEY", "of the environment"))) {
            readiness(replica).statusCode(200);
            assertKeys(replica, "of the environment, test key");
        }
        try (Replica replica = run(Map.of("QUARKUS_RAFT_CONFIG_STARTUP_VALUES", "none"))) {
            readiness(replica).statusCode(200);
        }
    }

    @Test
    void becomesReadyWhenItUsesTheRightValuesAfterTheRepair() {
        // given a lost key. Code may look the second secret up at any time, and the last is for another application
        store("live.api-key", "looked-up.api-key", "kept.api-key", "%billing.api-key");
        try (Replica replica = run(NEW_KEY)) {

            // when one secret is stored again, then the others still count
            replace(replica, "live.api-key");
            readiness(replica).statusCode(503).body("checks[0].data.reason", containsString("kept.api-key"));
            replica.request().header("If-Match", "*").delete(PROPERTIES + "kept.api-key").then().statusCode(200);
            readiness(replica).statusCode(503).body("checks[0].data.reason", containsString("looked-up.api-key"));

            // when none is left, then it is ready. For the removed secret, the deployed value is the right one
            replace(replica, "looked-up.api-key");
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> readiness(replica).statusCode(200));
            assertKeys(replica, "test key, replaced");
        }
    }

    @Test
    void exitsAfterTheRepairIfItKeepsTheWrongValue() {
        store("kept.api-key");
        try (Replica replica = run(NEW_KEY)) {
            replace(replica, "kept.api-key");
            readiness(replica).statusCode(503);
            assertThat(replica.awaitExit()).isEqualTo(75);
        }
        try (Replica replica = run(NEW_KEY)) {
            readiness(replica).statusCode(200);
            assertKeys(replica, "replaced, test key");
            assertThat(replica.output()).doesNotContain("the last start of the application failed");
        }
    }

    @Test
    void isNotReadyWithATemporaryValueThatTheLeaderCannotEnd() {
        // given a sale that is over, but ends only together with a secret whose key is lost
        store("kept.api-key");
        Instant end;
        try (Replica replica = run(OLD_KEY)) {
            replica.request().queryParam("until", "8s").header("If-Match", "*").contentType("application/merge-patch+json")
                    .body(Map.of("fee", "0", "kept.api-key", "for the sale")).patch("/raft-config/v1/properties").then()
                    .statusCode(200);
            end = Instant.now().plusSeconds(8);
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> Instant.now().isAfter(end));

        // when the environment overrides both values, then the member is ready
        try (Replica replica = run(Map.of(KEY, NEW_KEY.get(KEY), "KEPT_API_KEY", "of the environment", "FEE", "5",
                "QUARKUS_RAFT_CONFIG_STARTUP_TIMEOUT", "10s"))) {
            readiness(replica).statusCode(200);
        }

        // when it would use the sale, then it is not ready
        try (Replica replica = run(Map.of(KEY, NEW_KEY.get(KEY), "KEPT_API_KEY", "of the environment",
                "QUARKUS_RAFT_CONFIG_STARTUP_TIMEOUT", "10s"))) {
            readiness(replica).statusCode(503).body("checks[0].data.reason", containsString("temporary value of fee"));

            // when the plan of the secret is cancelled, then the sale ends, and it is ready
            replica.request().header("If-Match", "*").delete("/raft-config/v1/plans/kept.api-key").then().statusCode(200);
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> readiness(replica).statusCode(200));
            replica.request().get(PROPERTIES + "fee").then().statusCode(404);
        }
    }

    @Test
    void aSecretThatIsOnlyInTheHistoryIsNotReported() {
        store("kept.api-key");
        try (Replica replica = run(OLD_KEY)) {
            replica.request().header("If-Match", "*").delete(PROPERTIES + "kept.api-key").then().statusCode(200);
        }

        try (Replica replica = run(NEW_KEY)) {
            readiness(replica).statusCode(200);
            assertThat(replica.output()).doesNotContain("RAFTCFG05332");
        }
    }

    @Test
    void aMemberWithoutTheKeyDoesNotAdviseANewOne() {
        store("kept.api-key");

        try (Replica replica = run(Map.of())) {
            replica.request().queryParam("secret", true).contentType("text/plain").body("x").put(PROPERTIES + "bank.pin").then()
                    .body(containsString("as on the other nodes"), not(containsString("openssl")));
            assertThat(replica.output()).contains("RAFTCFG05332");
        }
    }

    private void store(String... secrets) {
        try (Replica replica = run(OLD_KEY)) {
            for (String name : secrets) {
                replica.request().contentType("text/plain").body("real key").put(PROPERTIES + name).then().statusCode(201);
            }
        }
    }

    private static void replace(Replica replica, String name) {
        replica.request().header("If-Match", "*").contentType("text/plain").body("replaced").put(PROPERTIES + name).then()
                .statusCode(200);
    }

    private static ValidatableResponse readiness(Replica replica) {
        return replica.request().get("/q/health/ready").then();
    }

    private static void assertKeys(Replica replica, String keys) {
        replica.request().get("/keys").then().statusCode(200).body(equalTo(keys));
    }

    private Replica run(Map<String, String> environment) {
        return Replica.run(built.getBuiltArtifactPath(), home, environment, Map.of()).awaitStarted();
    }

    @Startup
    @Singleton
    @jakarta.ws.rs.Path("/keys")
    public static class Payments {
        private final String kept;
        private final LiveValue<String> live;

        Payments(@ConfigProperty(name = "kept.api-key") String kept,
                @ConfigProperty(name = "live.api-key") LiveValue<String> live) {
            this.kept = kept;
            this.live = live;
        }

        @GET
        public String keys() {
            return kept + ", " + live.get();
        }
    }
}
