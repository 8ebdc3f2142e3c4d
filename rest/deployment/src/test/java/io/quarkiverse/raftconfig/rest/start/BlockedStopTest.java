package io.quarkiverse.raftconfig.rest.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;

import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.rest.ConfigResource;
import io.quarkiverse.raftconfig.rest.Replica;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.runtime.Startup;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;

/** No supervisor kills a process that has begun to stop by itself. So it halts if the service blocks that stop. */
@Tag("applications")
class BlockedStopTest {
    private static final String API = "/raft-config/v1/";
    private static final String KEY = "QUARKUS_RAFT_CONFIG_SECRETS_KEY";
    private static final String OLD_KEY = "the old key that only this test knows";

    @RegisterExtension
    static final QuarkusProdModeTest APPLICATION = new QuarkusProdModeTest()
            .withApplicationRoot(jar -> jar
                    .addClasses(ConfigResource.class, Payments.class)
                    .addAsResource(new StringAsset("""
                            quarkus.raft-config.rest.enabled=true
                            quarkus.raft-config.rest.security=none
                            quarkus.raft-config.data-dir=node
                            quarkus.raft-config.restart.supervised=true
                            quarkus.raft-config.restart.drain-time=1s
                            quarkus.raft-config.shutdown.majority-timeout=5m
                            quarkus.shutdown.timeout=2s
                            quarkus.thread-pool.shutdown-timeout=1s
                            quarkus.virtual-threads.shutdown-timeout=1s
                            payments.api-key=test key
                            """), "application.properties"))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-smallrye-health", Version.getVersion())))
            .setApplicationName("blocked-stop")
            .setRun(false);

    @ProdBuildResults
    @SuppressWarnings("NullAway.Init") // set by the extension
    ProdModeTestResults built;

    private final Path home = Objects.requireNonNull(StoredState.newDirectory().getParent());

    @Test
    void aRestartEndsAProcessWhoseBeanBlocks() {
        // given
        try (Replica replica = run(OLD_KEY, "bean")) {
            store(replica, "real key");

            // when
            Map<String, Object> step = new HashMap<>(Map.of("acceptDowntime", true));
            await().atMost(Duration.ofMinutes(2)).ignoreExceptions().until(() -> {
                if (replica.output().contains("RAFTCFG01121")) {
                    return true;
                }
                step.put("next", replica.request().contentType("application/json").body(step).post(API + "restarts").then()
                        .statusCode(200).extract().path("next"));
                return false;
            });

            // then
            assertThat(replica.awaitExit()).isEqualTo(75);
            assertThat(replica.output()).contains("RAFTCFG05660", "within 37 s", "Payments.block(");
        }
    }

    @Test
    void aRepairedSecretEndsAProcessWhoseShutdownHookBlocks() {
        // given a secret whose key is lost
        try (Replica replica = run(OLD_KEY, "none")) {
            store(replica, "real key");
        }
        try (Replica replica = run("the new key that only this test knows", "hook")) {

            // when
            replica.request().header("If-Match", "*").contentType("text/plain").body("replaced")
                    .put(API + "properties/payments.api-key").then().statusCode(200);

            // then
            assertThat(replica.awaitExit()).isEqualTo(75);
            assertThat(replica.output()).contains("RAFTCFG05660", "Payments.block(");
        }
    }

    private static void store(Replica replica, String value) {
        replica.request().contentType("text/plain").body(value).put(API + "properties/payments.api-key").then().statusCode(201);
    }

    private Replica run(String key, String blocker) {
        return Replica.run(built.getBuiltArtifactPath(), home, Map.of(KEY, key, "BLOCKER", blocker), Map.of()).awaitStarted();
    }

    @Startup
    @Singleton
    public static class Payments {
        final String key;
        private final String blocker;

        Payments(@ConfigProperty(name = "payments.api-key") String key, @ConfigProperty(name = "blocker") String blocker) {
            this.key = key;
            this.blocker = blocker;
            if (blocker.equals("hook")) {
                Runtime.getRuntime().addShutdownHook(new Thread(Payments::block));
            }
        }

        @PreDestroy
        void close() {
            if (blocker.equals("bean")) {
                block();
            }
        }

        private static void block() {
            new Semaphore(0).acquireUninterruptibly();
        }
    }
}
