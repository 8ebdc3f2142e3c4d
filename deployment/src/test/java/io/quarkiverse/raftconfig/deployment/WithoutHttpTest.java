package io.quarkiverse.raftconfig.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.lang.management.ManagementFactory;
import java.util.function.Supplier;

import javax.management.ObjectName;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkus.test.QuarkusUnitTest;

/** The core alone has the node, the config source and the beans, and needs no optional dependency. */
class WithoutHttpTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication();

    @Inject
    ConfigStore store;

    @Inject
    @ConfigProperty(name = "shop.discount-percent", defaultValue = "0")
    Supplier<Integer> discount;

    @Inject
    @ConfigProperty(name = "shop.discount-percent", defaultValue = "0")
    LiveValue<Integer> live;

    @Test
    void aWriteLoadsNothingThatNeedsOpenTelemetry() throws Exception {
        // when there is a write
        store.put("shop.currency", "EUR");

        // then the class that makes spans is not among the loaded ones
        Object loaded = ManagementFactory.getPlatformMBeanServer().invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"), "vmClassHierarchy",
                new Object[] { new String[0] }, new String[] { String[].class.getName() });
        assertThat(loaded.toString()).contains("io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics")
                .doesNotContain("WriteSpans");
    }

    @Test
    void aWriteReachesTheInjectedValues() {
        store.put("shop.discount-percent", "20");

        assertThat(discount.get()).isEqualTo(20);
        // It follows a moment later.
        await().atMost(ONE_MINUTE).until(() -> live.get() == 20);
    }
}
