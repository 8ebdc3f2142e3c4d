package io.quarkiverse.raftconfig.deployment.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigChanged;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkus.test.QuarkusUnitTest;

/** An application that does not see changes because of {@code startup.values}. */
@Tag("applications")
class UnseenChangesTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Listener.class))
            .overrideRuntimeConfigKey("quarkus.raft-config.startup.values", "none");

    @Inject
    ConfigStore store;

    @Inject
    Config config;

    @Inject
    Listener listener;

    @Test
    void itsObserversGetNoEvents() {
        store.put("shop.greeting", "Hello");

        assertThat(config.getOptionalValue("shop.greeting", String.class)).isEmpty();
        await().atMost(ONE_MINUTE).during(Duration.ofMillis(500)).until(listener.heard::isEmpty);
    }

    @Singleton
    public static class Listener {
        final List<ConfigChanged> heard = new CopyOnWriteArrayList<>();

        void on(@Observes ConfigChanged change) {
            heard.add(change);
        }
    }
}
