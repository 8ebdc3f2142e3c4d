package io.quarkiverse.raftconfig.rest.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.test.QuarkusUnitTest;

/** The build fails if the API requires authentication and the application has no security extension. */
class NoSecurityExtensionTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .overrideConfigKey("quarkus.raft-config.rest.security", "required")
            .assertException(failure -> {
                Throwable cause = failure;
                while (cause.getCause() != null && !(cause instanceof ConfigurationException)) {
                    cause = cause.getCause();
                }
                assertThat(cause).isInstanceOf(ConfigurationException.class)
                        .hasMessageContaining("- Add such an extension, for instance quarkus-elytron-security-properties-file")
                        .hasMessageContaining("quarkus.security.users.embedded.roles.alice=raft-config-admin")
                        .hasMessageContaining("quarkus.raft-config.rest.security=none");
            });

    @Test
    void theBuildFails() {
        throw new AssertionError("the application was built");
    }
}
