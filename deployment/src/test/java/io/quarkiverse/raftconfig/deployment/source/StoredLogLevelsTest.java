package io.quarkiverse.raftconfig.deployment.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.jboss.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusUnitTest;

/** An application starts with the log levels of the store. */
@Tag("applications")
class StoredLogLevelsTest {
    private static final Path DIRECTORY = StoredState.newDirectory();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClass(StoredState.class))
            .setBeforeAllCustomizer(() -> StoredState.write(DIRECTORY, "a", List.of(), Map.of(
                    "quarkus.log.level", "ERROR", "quarkus.log.category.\"com.acme.stored\".level", "DEBUG")))
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", DIRECTORY.toString());

    @Test
    void theyApplyToAllButTheAuditLog() {
        assertThat(Logger.getLogger("com.acme.stored").isDebugEnabled()).isTrue();
        assertThat(Logger.getLogger("com.acme").isInfoEnabled()).isFalse();
        assertThat(Logger.getLogger("io.quarkiverse.raftconfig.audit").isInfoEnabled()).isTrue();
    }
}
