package io.quarkiverse.raftconfig.deployment.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.arc.Unremovable;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.config.ConfigMapping;

/** A stored secret of the wrong type stops the start, but SmallRye Config does not get to print it. */
@Tag("applications")
class WrongSecretTest {
    private static final Path DIRECTORY = StoredState.newDirectory();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Client.class, Bank.class, StoredState.class))
            .setBeforeAllCustomizer(() -> StoredState.write(DIRECTORY, "a", List.of(), Map.of("bank.pin", "canary")))
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", DIRECTORY.toString())
            .overrideRuntimeConfigKey("quarkus.raft-config.node-id", "a")
            .overrideRuntimeConfigKey("quarkus.raft-config.names.secret", "bank.pin")
            .assertException(failure -> {
                StringWriter trace = new StringWriter();
                failure.printStackTrace(new PrintWriter(trace));
                assertThat(trace.toString()).contains("The stored secret bank.pin", "Bank#pin()").doesNotContain("canary");
            });

    @Test
    void isNotReached() {
        fail("the application has started");
    }

    @Singleton
    @Unremovable
    public static class Client {
        @Inject
        Bank bank;
    }

    @ConfigMapping(prefix = "bank")
    public interface Bank {
        /** Is stored as text. */
        int pin();
    }
}
