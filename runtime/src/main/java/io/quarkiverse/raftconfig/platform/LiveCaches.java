package io.quarkiverse.raftconfig.platform;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.live.LiveExtension;
import io.quarkiverse.raftconfig.live.LiveSetting;
import io.quarkiverse.raftconfig.schema.ExtensionStart;
import io.quarkus.cache.CacheManager;
import io.quarkus.cache.CaffeineCache;

/** Gives new limits to the running caches, and checks them. The build has given each cache all limits, as defaults. */
public class LiveCaches implements LiveExtension, ExtensionStart {

    private static final String PREFIX = "quarkus.cache.caffeine.";
    private static final String EXPECTED = "limits that are neither empty nor negative";
    private static final List<Limit<?>> LIMITS = List.of(
            new Limit<>("maximum-size", Long.class, it -> it < 0, CaffeineCache::setMaximumSize),
            new Limit<>("expire-after-write", Duration.class, Duration::isNegative, CaffeineCache::setExpireAfterWrite),
            new Limit<>("expire-after-access", Duration.class, Duration::isNegative, CaffeineCache::setExpireAfterAccess));

    private final CacheManager manager;

    LiveCaches(CacheManager manager) {
        this.manager = manager;
    }

    private record Limit<T>(String name, Class<T> type, Predicate<T> isNegative, BiConsumer<CaffeineCache, T> setter) {

        Optional<T> read(String cache) {
            return MapElement.of(PREFIX, cache).value(name, type).or(this::byDefault).map(this::checked);
        }

        private Optional<T> byDefault() {
            return ConfigProvider.getConfig().getOptionalValue(PREFIX + name, type);
        }

        /** An empty default would remove the limit from caches. It is rejected even while no cache uses it. */
        void check(String cache) {
            checked(byDefault().orElseThrow());
            read(cache);
        }

        private T checked(T value) {
            if (isNegative.test(value)) {
                throw new IllegalArgumentException("it must not be negative");
            }
            return value;
        }

        LiveSetting<?> of(CaffeineCache cache) {
            return new LiveSetting<Optional<T>>(name + " of " + owner(cache), () -> read(cache.getName()),
                    limit -> limit.ifPresent(it -> setter.accept(cache, it)));
        }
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
        return caches().flatMap(cache -> LIMITS.stream().<LiveSetting<?>> map(it -> it.of(cache))).toList();
    }

    @Override
    public List<Step> steps() {
        return caches().flatMap(cache -> Stream.of(
                new Step(owner(cache), EXPECTED, () -> LIMITS.forEach(it -> it.check(cache.getName())), name -> false),
                MapElement.of(PREFIX, cache.getName()).oneForm(owner(cache), LIMITS.stream().map(Limit::name).toList())))
                .toList();
    }
}
