package io.quarkiverse.raftconfig.deployment.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.LiveValue;
import io.quarkus.arc.Unremovable;
import io.quarkus.test.QuarkusUnitTest;

/** A live value without any value prevents the start, like a field, and does not fail only at the first request. */
@Tag("applications")
class LiveValueWithoutValueTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClass(Requiring.class))
            .assertException(failure -> assertThat(failure)
                    .hasStackTraceContaining("nowhere.to-be-found has no valid value"));

    @Test
    void isNotReached() {
        fail("the application has started");
    }

    @Singleton
    @Unremovable
    public static class Requiring {
        @ConfigProperty(name = "nowhere.to-be-found")
        LiveValue<Integer> required;
    }
}
