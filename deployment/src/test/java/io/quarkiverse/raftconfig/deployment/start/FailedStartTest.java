package io.quarkiverse.raftconfig.deployment.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import jakarta.enterprise.event.Observes;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.testing.Remains;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.QuarkusUnitTest;

/** If the application fails after the node has started, the node stops too. */
class FailedStartTest {
    private static final Path DIRECTORY = StoredState.newDirectory();
    private static final int PORT = Ports.free();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Failing.class, Ports.class, Remains.class, StoredState.class))
            // A cluster of one would open no port.
            .setBeforeAllCustomizer(() -> StoredState.write(DIRECTORY, "a", List.of("b"), Map.of()))
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", DIRECTORY.toString())
            .overrideRuntimeConfigKey("quarkus.raft-config.members", "a=127.0.0.1:" + PORT + ",b=127.0.0.1:" + Ports.free())
            .overrideRuntimeConfigKey("quarkus.raft-config.startup.mode", "last-known")
            .overrideRuntimeConfigKey("quarkus.raft-config.peer.host", "127.0.0.1")
            .overrideRuntimeConfigKey("quarkus.raft-config.peer.port", String.valueOf(PORT))
            .assertException(failure -> {
                assertThat(failure).hasStackTraceContaining("the application's own fault");
                Remains.assertNoThreads();
                Remains.assertPortIsFree(PORT);
                Remains.assertUnlocked(DIRECTORY);
            });

    @Test
    void isNotReached() {
        fail("the application has started");
    }

    public static class Failing {
        void start(@Observes StartupEvent event, @ConfigProperty(name = "quarkus.raft-config.peer.port") int port) {
            if (Remains.threads().isEmpty() || Ports.isFree(port)) {
                throw new IllegalStateException("the node is not running or not listening");
            }
            throw new IllegalStateException("the application's own fault");
        }
    }
}
