package io.quarkiverse.raftconfig.runtime.extensions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.runtime.live.LiveExtension;
import io.quarkiverse.raftconfig.runtime.live.LiveSetting;
import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.quarkus.cache.CacheManager;
import io.quarkus.cache.CaffeineCache;
import io.quarkus.cache.runtime.CacheConfig;
import io.quarkus.cache.runtime.caffeine.CaffeineCacheInfo;
import io.quarkus.cache.runtime.caffeine.CaffeineCacheInfoBuilder;
import io.smallrye.config.SmallRyeConfig;

/** Gives new limits to the running caches, and checks them. The build has given each cache all limits, as defaults. */
public class LiveCaches implements LiveExtension, ExtensionConfigValidator {

    private static final String PREFIX = "quarkus.cache.caffeine.";
    private static final String EXPECTED = "limits that are neither empty nor negative";
    private static final Duration CENTURY = Duration.ofDays(36_500);
    private static final List<Limit<?>> LIMITS = List.of(
            new Limit<>("maximum-size", Long.class, Long.MAX_VALUE, it -> it < 0, it -> it.maximumSize,
                    CaffeineCache::setMaximumSize),
            expiry("expire-after-write", it -> it.expireAfterWrite, CaffeineCache::setExpireAfterWrite),
            expiry("expire-after-access", it -> it.expireAfterAccess, CaffeineCache::setExpireAfterAccess));
    private static final List<String> SETTINGS = LIMITS.stream().map(Limit::name).toList();

    private final CacheManager manager;

    LiveCaches(CacheManager manager) {
        this.manager = manager;
    }

    /** @param never a value that no cache reaches */
    private record Limit<T>(String name, Class<T> type, T never, Predicate<T> isNegative,
            Function<CaffeineCacheInfo, @Nullable T> getter, BiConsumer<CaffeineCache, T> setter) {

        Optional<T> read(String cache) {
            return NamedResourceSettings.of(PREFIX, cache).value(name, type).or(this::byDefault);
        }

        private Optional<T> byDefault() {
            return ConfigProvider.getConfig().getOptionalValue(PREFIX + name, type);
        }

        /** An empty default would remove the limit from caches. It is rejected even while no cache uses it. */
        void check(String cache) {
            Optional<T> byDefault = byDefault();
            read(cache).ifPresent(this::checked);
            if (!DeployedValueExemption.is(byDefault, this::byDefault)) {
                checked(byDefault.orElseThrow());
            }
        }

        private T checked(T value) {
            if (isNegative.test(value)) {
                throw new IllegalArgumentException("it must not be negative");
            }
            return value;
        }

        LiveSetting<?> of(CaffeineCache cache, CaffeineCacheInfo started) {
            Optional<T> atStart = NamedResourceSettings.of(PREFIX, cache.getName()).hasTwoForms(SETTINGS)
                    ? read(cache.getName())
                    : Optional.ofNullable(getter.apply(started));
            return new LiveSetting<Optional<T>>(name + " of " + owner(cache), atStart, () -> read(cache.getName()),
                    limit -> setter.accept(cache, checked(limit.orElse(never))));
        }
    }

    /**
     * Caffeine hides expired entries, but removes them only later, so a longer expiry would bring them back. Its cleanup does
     * not help: it stops at the first entry that is still loading.
     */
    private static Limit<Duration> expiry(String name, Function<CaffeineCacheInfo, @Nullable Duration> getter,
            BiConsumer<CaffeineCache, Duration> setter) {
        return new Limit<>(name, Duration.class, CENTURY, Duration::isNegative, getter, (cache, expiry) -> {
            Set<Object> valid = cache.keySet();
            setter.accept(cache, expiry);
            cache.invalidateIf(key -> !valid.contains(key)).await().indefinitely();
        });
    }

    /** None with {@code quarkus.cache.enabled=false}. */
    private Stream<CaffeineCache> caches() {
        return manager.getCacheNames().stream().flatMap(it -> manager.getCache(it).stream())
                .filter(CaffeineCache.class::isInstance).map(CaffeineCache.class::cast);
    }

    private static String owner(CaffeineCache cache) {
        return "the cache " + cache.getName();
    }

    @Override
    public List<LiveSetting<?>> start() {
        CacheConfig config = ConfigProvider.getConfig().unwrap(SmallRyeConfig.class).getConfigMapping(CacheConfig.class);
        return caches().flatMap(cache -> CaffeineCacheInfoBuilder.build(Set.of(cache.getName()), config).stream()
                .flatMap(started -> LIMITS.stream().<LiveSetting<?>> map(it -> it.of(cache, started)))).toList();
    }

    @Override
    public List<Step> steps() {
        return caches().flatMap(cache -> Stream.of(
                new Step(owner(cache), EXPECTED, () -> LIMITS.forEach(it -> it.check(cache.getName())), name -> false),
                NamedResourceSettings.of(PREFIX, cache.getName()).oneForm(owner(cache), SETTINGS)))
                .toList();
    }
}
