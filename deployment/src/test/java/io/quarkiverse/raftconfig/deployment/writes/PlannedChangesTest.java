package io.quarkiverse.raftconfig.deployment.writes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.function.Consumer;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkus.test.QuarkusUnitTest;

/** In an application, the leader makes planned changes on time. */
@Tag("applications")
class PlannedChangesTest {
    private static final String DISCOUNT = "shop.discount-percent";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withEmptyApplication();

    @Inject
    ConfigStore store;

    @Inject
    Config config;

    @Test
    void aChangeBeginsAndEndsByItself() {
        // given a value that begins soon and ends later
        store.put(DISCOUNT, "5");
        Instant begin = planSoon(
                soon -> store.put(DISCOUNT, "20", WriteOptions.DEFAULTS.withAt(soon).withUntil(soon.plusSeconds(3600))));

        // then it is written at its time, and its end is still planned
        await().atMost(ONE_MINUTE).until(() -> discount() == 20);
        assertThat(store.history(DISCOUNT).getFirst().at()).isAfterOrEqualTo(begin.truncatedTo(ChronoUnit.MILLIS));
        assertThat(store.planned("")).hasSize(1);

        // when it gets an end that is near
        Instant end = planSoon(soon -> store.put(DISCOUNT, "30", WriteOptions.DEFAULTS.withUntil(soon)));

        // then the first value returns at that time
        await().atMost(ONE_MINUTE).until(() -> discount() == 5);
        assertThat(store.history(DISCOUNT).getFirst().at()).isAfterOrEqualTo(end.truncatedTo(ChronoUnit.MILLIS));
        assertThat(store.planned("")).isEmpty();
    }

    /** Returns the time that the store has accepted. On a busy machine, it may be over before the write is checked. */
    private static Instant planSoon(Consumer<Instant> write) {
        return await().atMost(ONE_MINUTE).ignoreException(Refused.class).until(() -> {
            Instant soon = Instant.now().plusSeconds(2);
            write.accept(soon);
            return soon;
        }, Objects::nonNull);
    }

    private int discount() {
        return config.getValue(DISCOUNT, int.class);
    }
}
