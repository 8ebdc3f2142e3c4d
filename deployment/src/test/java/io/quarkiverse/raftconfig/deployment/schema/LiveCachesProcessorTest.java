package io.quarkiverse.raftconfig.deployment.schema;

import static org.assertj.core.api.Assertions.assertThat;

import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.smallrye.config.SmallRyeConfigBuilder;

/** Which caches have the settings of Caffeine. */
class LiveCachesProcessorTest {
    @ParameterizedTest
    @CsvSource({ "'', rates.type, redis, true", "'', prices.type, redis, false", "caffeine, \"prices\".type, redis, false",
            "redis, prices.type, caffeine, true", "redis, rates.type, caffeine, false" })
    void theTypeOfOneCacheWinsOverThatOfAll(String ofAll, String name, String type, boolean isCaffeine) {
        Config config = new SmallRyeConfigBuilder().withDefaultValue("quarkus.cache.type", ofAll)
                .withDefaultValue("quarkus.cache." + name, type).build();

        assertThat(LiveCachesProcessor.isCaffeine("prices", config)).isEqualTo(isCaffeine);
    }
}
