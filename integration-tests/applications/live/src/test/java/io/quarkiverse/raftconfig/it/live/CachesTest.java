package io.quarkiverse.raftconfig.it.live;

import static io.quarkiverse.raftconfig.it.live.LiveApplication.API;
import static io.quarkiverse.raftconfig.it.live.LiveApplication.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import jakarta.inject.Inject;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.runtime.live.ReloadScheduler;
import io.quarkus.cache.Cache;
import io.quarkus.cache.CacheName;
import io.quarkus.cache.CaffeineCache;
import io.quarkus.test.junit.QuarkusTest;

@QuarkusTest
@SuppressWarnings("NullAway.Init") // Quarkus sets the fields.
class CachesTest {
    @Inject
    Quotes quotes;
    @CacheName("prices")
    Cache prices;
    @Inject
    ReloadScheduler updates;

    @AfterEach
    void removeValues() {
        API.removeAll("quarkus.cache");
    }

    @Test
    void aShorterExpiryEndsTheEntriesThatAreThereAndTheDeployedOneComesBack() {
        int cached = quotes.rate("EUR");
        assertThat(quotes.rate("EUR")).isEqualTo(cached);

        assertThat(API.set("quarkus.cache.caffeine.rates.expire-after-write", "1ms")).isEqualTo("live");
        soon().until(() -> quotes.rate("EUR") != cached);
        assertThat(API.restartPending()).noneMatch(it -> it.contains("cache"));

        removeValues();
        // Each look comes a tenth of a second after the one before.
        AtomicInteger before = new AtomicInteger();
        soon().until(() -> quotes.rate("EUR"), it -> it == before.getAndSet(it));
    }

    @Test
    void anExpiredEntryDoesNotComeBackWithALongerExpiry() {
        // given an expired entry behind one that is still loading, where the cleanup of Caffeine stops
        CaffeineCache cache = prices.as(CaffeineCache.class);
        cache.put("loading", new CompletableFuture<>());
        cache.put("expired", CompletableFuture.completedFuture(1));
        API.set("quarkus.cache.caffeine.prices.expire-after-write", "1ms");
        updates.catchUp().join();
        soon().until(() -> cache.getIfPresent("expired") == null);

        // when the expiry grows
        API.set("quarkus.cache.caffeine.prices.expire-after-write", "1h");
        updates.catchUp().join();

        // then only the other one is there
        assertThat(cache.keySet()).contains("loading").doesNotContain("expired");
        cache.invalidateAll().await().indefinitely();
    }

    @Test
    void onlyTheCachesOfTheApplicationHaveSettings() {
        assertThat(API.get("/schema").json().findValuesAsText("name")).contains("quarkus.cache.caffeine.rates.maximum-size")
                .noneMatch(it -> it.contains("..") || it.contains("\"\""));
    }

    @Test
    void aCacheThatWasDeployedWithoutLimitsGetsThem() {
        List.of("a", "b", "c", "d").forEach(quotes::price);

        assertThat(API.set("quarkus.cache.caffeine.\"prices\".maximum-size", "2")).isEqualTo("live");
        soon().until(() -> prices.as(CaffeineCache.class).keySet().size() == 2);

        // and the defaults for all caches count too
        assertThat(API.set("quarkus.cache.caffeine.expire-after-access", "1ms")).isEqualTo("live");
        soon().until(
                () -> Stream.of("a", "b", "c", "d").allMatch(it -> prices.as(CaffeineCache.class).getIfPresent(it) == null));
        assertThat(API.restartPending()).noneMatch(it -> it.contains("cache"));
    }

    @Test
    void wrongLimitsAndOtherSettingsAreRejected() {
        API.put("quarkus.cache.caffeine.prices.maximum-size", "-1").expect(422);
        API.put("quarkus.cache.caffeine.prices.expire-after-write", "soon").expect(422);
        API.put("quarkus.cache.caffeine.expire-after-write", "-5s").expect(422);
        API.put("quarkus.cache.caffeine.maximum-size", "").expect(422);
        assertThat(API.put("quarkus.cache.caffeine.\"rates\".maximum-size", "5").expect(422).body()).contains("with quotes");
        assertThat(API.put("quarkus.cache.caffeine.pirces.maximum-size", "1").expect(422).body()).contains("is protected");
        assertThat(API.put("quarkus.cache.caffeine.prices.metrics-enabled", "true").expect(422).body())
                .contains("is protected");
    }
}
