package io.quarkiverse.raftconfig.rest.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.Replica;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusProdModeTest;

/** Without health checks, an instance gets requests as soon as it has started. */
abstract class UnprobedMemberContract {
    private static final String SECRET = "/raft-config/v1/properties/pay.api-key";
    private static final String KEY = "QUARKUS_RAFT_CONFIG_SECRETS_KEY";
    private static final String NEW_KEY = "the new key that only this test knows";

    private final Path home = Objects.requireNonNull(StoredState.newDirectory().getParent());

    static QuarkusProdModeTest application(String settings) {
        return new QuarkusProdModeTest().withApplicationRoot(jar -> jar.addAsResource(new StringAsset("""
                quarkus.raft-config.rest.enabled=true
                quarkus.raft-config.rest.security=none
                quarkus.raft-config.data-dir=node
                pay.api-key=test key
                """ + settings), "application.properties")).setApplicationName("without-health-checks").setRun(false);
    }

    abstract Path jar();

    @Test
    void aMemberThatLacksASecretStartsOnlyForTheRepair() {
        try (Replica replica = run(Map.of(KEY, "the old key that only this test knows")).awaitStarted()) {
            replica.request().contentType("text/plain").body("real key").put(SECRET).then().statusCode(201);
        }

        // when the key is lost, then the start fails, and names the way out
        try (Replica replica = run(Map.of(KEY, NEW_KEY))) {
            assertThat(replica.awaitExit()).isEqualTo(1);
            assertThat(replica.output()).contains("pay.api-key", "startup.values=none");
        }

        // when the secret is stored again in that way, then the next start succeeds
        try (Replica replica = run(Map.of(KEY, NEW_KEY, "QUARKUS_RAFT_CONFIG_STARTUP_VALUES", "none")).awaitStarted()) {
            replica.request().header("If-Match", "*").contentType("text/plain").body("replaced").put(SECRET).then()
                    .statusCode(200);
        }
        try (Replica replica = run(Map.of(KEY, NEW_KEY)).awaitStarted()) {
            replica.request().get(SECRET).then().statusCode(200);
        }
    }

    private Replica run(Map<String, String> environment) {
        return Replica.run(jar(), home, environment, Map.of());
    }
}
