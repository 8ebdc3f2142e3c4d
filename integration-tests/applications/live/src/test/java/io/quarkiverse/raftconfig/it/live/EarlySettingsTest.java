package io.quarkiverse.raftconfig.it.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.junit.jupiter.api.Test;

import io.agroal.api.AgroalDataSource;
import io.quarkus.cache.Cache;
import io.quarkus.cache.CacheName;
import io.quarkus.cache.runtime.caffeine.CaffeineCacheImpl;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.junit.QuarkusTest;

/** Until a value changes, pools and caches are left alone. */
@QuarkusTest
class EarlySettingsTest {
    @Inject
    Tuning tuning;

    @Test
    void whatAnEarlyObserverOfTheStartHasSetStays() {
        assertThat(tuning.afterStart).containsExactly(Duration.ofSeconds(7), 7000L);
    }

    @Singleton
    static class Tuning {
        private final AgroalDataSource orders;
        private final CaffeineCacheImpl rates;
        volatile List<Object> afterStart = List.of();

        Tuning(AgroalDataSource orders, @CacheName("rates") Cache rates) {
            this.orders = orders;
            this.rates = rates.as(CaffeineCacheImpl.class);
        }

        void early(@Observes @Priority(10) StartupEvent event) {
            orders.getConfiguration().connectionPoolConfiguration().setAcquisitionTimeout(Duration.ofSeconds(7));
            rates.setMaximumSize(7000);
        }

        void late(@Observes StartupEvent event) {
            afterStart = List.of(orders.getConfiguration().connectionPoolConfiguration().acquisitionTimeout(),
                    rates.getCacheInfo().maximumSize);
        }
    }
}
