package io.quarkiverse.raftconfig.it.live.beans;

import static io.quarkiverse.raftconfig.it.live.LiveApplication.API;
import static io.quarkiverse.raftconfig.it.live.LiveApplication.soon;
import static org.assertj.core.api.Assertions.assertThat;

import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.ObjectMapper;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkus.cache.Cache;
import io.quarkus.cache.CacheName;
import io.quarkus.cache.CacheResult;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.mutiny.Uni;

/** Which beans follow if they use the beans and interceptors of other extensions. */
@QuarkusTest
@SuppressWarnings("NullAway.Init") // Quarkus sets the fields.
class LibrariesTest {
    @Inject
    Ordinary ordinary;
    @Inject
    Cached cached;
    @Inject
    CachedAndScoped scoped;
    @Inject
    CachedLater later;

    @AfterEach
    void removeValues() {
        API.removeAll("libraries.");
    }

    @Test
    void anOrdinaryServiceFollows() {
        assertThat(API.set("libraries.ordinary", "new")).isEqualTo("live");

        soon().until(() -> ordinary.word().equals("new"));
        assertThat(API.restartPending()).doesNotContain("libraries.ordinary");
    }

    @Test
    void aBeanWithCachedResultsStays() {
        assertThat(cached.word("before")).isEqualTo("old");

        assertThat(API.set("libraries.cached", "new")).isEqualTo("restart");

        assertThat(cached.word("after")).isEqualTo("old");
        assertThat(API.restartPending()).contains("libraries.cached");
    }

    @Test
    void withTheAnnotationItFollowsAndItsCacheCountsAsAnOldValue() {
        assertThat(scoped.cachedWord("scoped")).isEqualTo("old");

        API.set("libraries.scoped", "new");

        soon().until(() -> scoped.word().equals("new"));
        assertThat(API.restartPending()).contains("libraries.scoped");
    }

    @Test
    void aCachedResultThatIsComputedAfterItsMethodHasReturnedCountsToo() {
        assertThat(later.word("later").await().indefinitely()).isEqualTo("old");

        API.set("libraries.later", "new");

        assertThat(later.word("later").await().indefinitely()).isEqualTo("old");
        assertThat(API.restartPending()).contains("libraries.later");
    }

    @ApplicationScoped
    static class Words {
        @ConfigProperty(name = "libraries.later", defaultValue = "old")
        String word;

        String word() {
            return word;
        }
    }

    @ApplicationScoped
    static class CachedLater {
        @Inject
        Words words;

        @CacheResult(cacheName = "rates")
        Uni<String> word(String key) {
            return Uni.createFrom().item(words::word);
        }
    }

    @ApplicationScoped
    static class Ordinary {
        @ConfigProperty(name = "libraries.ordinary", defaultValue = "old")
        String word;
        @Inject
        ObjectMapper json;
        @Inject
        DataSource database;
        @Inject
        UserTransaction transaction;
        @RestClient
        Bank bank;
        @CacheName("rates")
        Cache rates;

        @Retry
        @Transactional
        String word() {
            return word;
        }
    }

    @ApplicationScoped
    static class Cached {
        @ConfigProperty(name = "libraries.cached", defaultValue = "old")
        String word;

        @CacheResult(cacheName = "rates")
        String word(String key) {
            return word;
        }
    }

    @ConfigScoped
    static class CachedAndScoped {
        @ConfigProperty(name = "libraries.scoped", defaultValue = "old")
        String word;

        String word() {
            return word;
        }

        @CacheResult(cacheName = "rates")
        String cachedWord(String key) {
            return word;
        }
    }
}
