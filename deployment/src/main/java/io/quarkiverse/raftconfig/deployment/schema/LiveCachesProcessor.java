package io.quarkiverse.raftconfig.deployment.schema;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.RunTimeConfigurationDefaultBuildItem;

/** {@code quarkus.raft-config.live=caches}. Classes of that extension are only named: the application may not have them. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
public final class LiveCachesProcessor {

    private static final String PREFIX = "quarkus.cache.caffeine.";
    private static final String CENTURY = "36500d";
    private static final List<Limit> LIMITS = List.of(new Limit("maximum-size", Long.class, Long.toString(Long.MAX_VALUE)),
            new Limit("expire-after-write", Duration.class, CENTURY),
            new Limit("expire-after-access", Duration.class, CENTURY));
    /** The annotations through which a cache gets entries, and their attributes with its name. */
    private static final Map<String, String> USES = Map.of("io.quarkus.cache.CacheResult", "cacheName",
            "io.quarkus.cache.CacheName", "value");

    /** @param never a value that no cache reaches */
    private record Limit(String name, Class<?> type, String never) {
    }

    private static boolean areLive(RaftConfigBuildTimeConfig config, Capabilities capabilities) {
        return config.makesLive(RaftConfigBuildTimeConfig.Live.CACHES) && capabilities.isPresent(Capability.CACHE);
    }

    /** The type of a cache is fixed by the build. Its own type wins over that of all caches. */
    static boolean isCaffeine(String cache, Config config) {
        return Stream.concat(ParsedName.formsOf(cache).stream().map(it -> it + ".type"), Stream.of("type"))
                .flatMap(it -> config.getOptionalValue("quarkus.cache." + it, String.class).stream()).findFirst()
                .orElse("caffeine").equals("caffeine");
    }

    /** Caffeine can only change a limit that a cache was created with. So each cache gets all of them. */
    @BuildStep
    void limits(RaftConfigBuildTimeConfig config, Capabilities capabilities, BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<RunTimeConfigurationDefaultBuildItem> defaults) {
        if (areLive(config, capabilities)) {
            beans.produce(
                    AdditionalBeanBuildItem.builder().addBeanClass("io.quarkiverse.raftconfig.runtime.extensions.LiveCaches")
                            .setDefaultScope(DotNames.SINGLETON).setUnremovable().build());
            LIMITS.forEach(it -> defaults.produce(new RunTimeConfigurationDefaultBuildItem(PREFIX + it.name, it.never)));
        }
    }

    @BuildStep
    List<SettingBuildItem> settings(RaftConfigBuildTimeConfig config, Capabilities capabilities, CombinedIndexBuildItem index) {
        if (!areLive(config, capabilities)) {
            return List.of();
        }
        return USES.entrySet().stream()
                .flatMap(use -> index.getIndex().getAnnotations(use.getKey()).stream()
                        .map(it -> it.value(use.getValue()).asString()))
                // The interceptor of Quarkus has the annotation too, with an empty name.
                .filter(it -> !it.isEmpty()).distinct().filter(it -> isCaffeine(it, ConfigProvider.getConfig()))
                .flatMap(LiveCachesProcessor::settings).toList();
    }

    private static Stream<SettingBuildItem> settings(String cache) {
        return LIMITS.stream()
                .map(limit -> new SettingBuildItem("io.quarkus.cache.CaffeineCache", cache + "(" + limit.name + ")",
                        ValueType.of(limit.type), true,
                        ParsedName.formsOf(cache).stream().map(it -> PREFIX + it + "." + limit.name).toList(),
                        List.of(PREFIX + limit.name)));
    }
}
