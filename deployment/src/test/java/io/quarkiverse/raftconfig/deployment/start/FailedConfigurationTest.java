package io.quarkiverse.raftconfig.deployment.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import java.nio.file.Path;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.testing.Remains;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.arc.Unremovable;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.config.ConfigMapping;

/** If the configuration fails after the node has started, and before the application runs, the node stops too. */
@Tag("applications")
class FailedConfigurationTest {
    private static final Path DIRECTORY = StoredState.newDirectory();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Requiring.class, Required.class, Remains.class, StoredState.class))
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", DIRECTORY.toString())
            .assertException(failure -> {
                assertThat(failure).hasStackTraceContaining("nowhere.to-be-found");
                Remains.assertNoThreads();
                Remains.assertUnlocked(DIRECTORY);
            });

    @Test
    void isNotReached() {
        fail("the application has started");
    }

    @Singleton
    @Unremovable
    public static class Requiring {
        @Inject
        Required required;
    }

    @ConfigMapping(prefix = "nowhere")
    public interface Required {
        /** Has no value. */
        String toBeFound();
    }
}
