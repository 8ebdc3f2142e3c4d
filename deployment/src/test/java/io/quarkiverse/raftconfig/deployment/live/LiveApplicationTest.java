package io.quarkiverse.raftconfig.deployment.live;

import org.junit.jupiter.api.Nested;

import io.quarkiverse.raftconfig.testing.SharedApplication;
import io.quarkus.test.QuarkusUnitTest;

/** The chapters about values and events, in an application without the setting {@code live}. */
public class LiveApplicationTest implements SharedApplication {
    @Override
    public QuarkusUnitTest application() {
        return new QuarkusUnitTest().withEmptyApplication()
                // For LiveValueChapter.
                .overrideConfigKey("shop.name", "Cups")
                .overrideConfigKey("shop.sign", "${shop.name} & Saucers")
                .overrideConfigKey("shop.fixed", "file")
                .overrideConfigKey("shop.rate", "${currency.rate:1}")
                .overrideConfigKey("shop.stock.saucer", "1")
                .overrideConfigKey("%test.shop.profiled", "file")
                .overrideConfigKey("terms.discount", "5")
                .overrideConfigKey("terms.delivery.days", "3")
                .overrideRuntimeConfigKey("shop.fixed", "from above")
                // For LiveValuesChapter.
                .overrideConfigKey("greeting", "from the file")
                .overrideConfigKey("limits.base", "1")
                // For ConfigEventsChapter.
                .overrideRuntimeConfigKey("quarkus.raft-config.history.revisions",
                        String.valueOf(ConfigEventsChapter.REMEMBERED));
    }

    @Nested
    class LiveValue extends LiveValueChapter {
    }

    @Nested
    class LiveValues extends LiveValuesChapter {
    }

    @Nested
    class ConfigEvents extends ConfigEventsChapter {
    }
}
