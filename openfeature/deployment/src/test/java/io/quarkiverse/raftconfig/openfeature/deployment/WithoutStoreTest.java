package io.quarkiverse.raftconfig.openfeature.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import dev.openfeature.sdk.Client;
import io.quarkus.test.QuarkusUnitTest;

@Tag("thorough")
class WithoutStoreTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .overrideConfigKey("quarkus.raft-config.enabled", "false").overrideConfigKey("flags.deployed", "100%");

    @Inject
    Client flags;

    @Test
    void anApplicationWithoutStoreAndSecurityHasTheFlagsOfItsFiles() {
        assertThat(flags.getBooleanValue("deployed", false)).isTrue();
    }
}
