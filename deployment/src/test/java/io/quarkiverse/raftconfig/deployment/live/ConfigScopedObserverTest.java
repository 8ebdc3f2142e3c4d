package io.quarkiverse.raftconfig.deployment.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import jakarta.enterprise.event.Observes;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkus.runtime.Startup;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.QuarkusUnitTest;

/** Only the first instance would get the event. */
class ConfigScopedObserverTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .assertException(failure -> assertThat(failure).hasStackTraceContaining("Bank is @ConfigScoped")
                    .hasStackTraceContaining("Shop is @ConfigScoped").hasStackTraceContaining("use @PostConstruct instead"));

    @Test
    void anObserverOfTheStartFailsTheBuild() {
        fail("the application was built");
    }

    @ConfigScoped
    public static class Shop {
        @Startup
        void open() {
        }
    }

    @ConfigScoped
    public static class Bank {
        void open(@Observes StartupEvent event) {
        }
    }
}
