package io.quarkiverse.raftconfig.deployment.writes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.time.Instant;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkus.test.QuarkusUnitTest;

/** In an application, the leader makes planned changes on time. */
@Tag("thorough")
class PlannedChangesTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withEmptyApplication();

    @Inject
    ConfigStore store;

    @Inject
    Config config;

    @Test
    void aChangeBeginsAndEndsByItself() {
        store.put("shop.discount-percent", "5");
        Instant begin = Instant.now().plusSeconds(5);
        store.put("shop.discount-percent", "20", WriteOptions.DEFAULTS.withAt(begin).withUntil(begin.plusSeconds(5)));
        assertThat(discount()).isEqualTo(5);

        await().atMost(ONE_MINUTE).until(() -> discount() == 20);
        assertThat(Instant.now()).isAfterOrEqualTo(begin);
        await().atMost(ONE_MINUTE).until(() -> discount() == 5);
        assertThat(Instant.now()).isAfterOrEqualTo(begin.plusSeconds(5));
        assertThat(store.planned("")).isEmpty();
    }

    private int discount() {
        return config.getValue("shop.discount-percent", int.class);
    }
}
