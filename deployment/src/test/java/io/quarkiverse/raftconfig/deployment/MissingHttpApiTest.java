package io.quarkiverse.raftconfig.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

/** An application that asks for the HTTP API, and has the core alone, is not built without it. */
class MissingHttpApiTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .overrideConfigKey("quarkus.raft-config.rest.enabled", "true")
            .assertException(failure -> assertThat(failure).hasStackTraceContaining(
                    "add the dependency quarkus-raft-config"));

    @Test
    void theBuildFails() {
        fail("the application was built");
    }
}
