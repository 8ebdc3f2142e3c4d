package io.quarkiverse.raftconfig.rest.monitoring;

import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.equalTo;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusUnitTest;

/**
 * One node of three that restarts alone: it starts with its last known values, reports that it is not ready, and rejects
 * writes.
 */
@Tag("slow")
class AloneTest {
    private static final Path DIRECTORY = StoredState.newDirectory();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(StoredState.class, Ports.class))
            .setBeforeAllCustomizer(() -> StoredState.write(DIRECTORY, "a", List.of("b", "c"), Map.of("greeting", "hello")))
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", DIRECTORY.toString())
            // The wait for the current values grows with the age of the process, which all tests share.
            .overrideRuntimeConfigKey("quarkus.raft-config.startup.timeout", "5s")
            .overrideRuntimeConfigKey("quarkus.raft-config.peer.host", "127.0.0.1")
            .overrideRuntimeConfigKey("quarkus.raft-config.peer.port", "0")
            .overrideRuntimeConfigKey("quarkus.raft-config.members",
                    "a=localhost:" + Ports.free() + ",b=localhost:" + Ports.free() + ",c=localhost:" + Ports.free());

    @Inject
    ConfigStore store;

    @ConfigProperty(name = "greeting")
    String greeting;

    @Test
    void startsWithTheLastKnownState() {
        assertThat(greeting).isEqualTo("hello");
        assertThat(store.get("greeting", ReadOptions.LOCAL)).isPresent();
    }

    @Test
    void isAliveAndStartedButNotReady() {
        when().get("/q/health/ready").then().statusCode(503)
                .body("checks[0].name", equalTo("raft-config"))
                .body("checks[0].data.leader", equalTo(""))
                .body("checks[0].data.voters", equalTo(3))
                .body("checks[0].data.reachableVoters", equalTo(1))
                .body("checks[0].data.reason", equalTo("no leader is known; the application has the last known values"));
        when().get("/q/health/group/raft-config").then().statusCode(503);
        when().get("/q/health/started").then().statusCode(200);
        when().get("/q/health/live").then().statusCode(200);
    }

    @Test
    void takesNoWriteAndConfirmsNoRead() {
        Duration briefly = Duration.ofMillis(300);
        assertThatThrownBy(() -> store.put("greeting", "bye", WriteOptions.DEFAULTS.withTimeout(briefly)))
                .isInstanceOf(NoLeader.class);
        assertThatThrownBy(() -> store.get("greeting", ReadOptions.LINEARIZABLE.withTimeout(briefly)))
                .isInstanceOf(NoLeader.class);
    }
}
