package io.quarkiverse.raftconfig.runtime.boot;

import java.util.List;
import java.util.Objects;

import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.runtime.settings.SettingsReader;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkiverse.raftconfig.runtime.source.ResolvedSource;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.ExpressionConfigSourceInterceptor;
import io.smallrye.config.Expressions;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * The values that the application is about to get, while its configuration is still being created: the deployed ones and the
 * stored ones together. It lacks the sources of other factories, which SmallRye Config hides from each other.
 */
final class ConfigPreview {
    private static final List<String> LOCATIONS = List.of("quarkus.config.locations", SmallRyeConfig.SMALLRYE_CONFIG_LOCATIONS);

    private final ConfigSourceContext deployed;
    private final RaftConfigSource source;
    private final List<String> profiles;
    private final SmallRyeConfig config;

    /** @param profiles whose stored properties the application gets */
    ConfigPreview(ConfigSourceContext deployed, RaftConfigSource source, List<String> profiles) {
        this.deployed = deployed;
        this.source = source;
        this.profiles = profiles;
        SmallRyeConfigBuilder builder = new SmallRyeConfigBuilder().withSources(new ResolvedSource(List.of(), this::raw));
        if (SettingsReader.isTrue(deployed, Config.PROPERTY_EXPRESSIONS_ENABLED, true)) {
            builder.withInterceptors(new ExpressionConfigSourceInterceptor());
        }
        this.config = source.without(builder::build);
    }

    /**
     * Whether the deployment names files that override the store, as {@code QUARKUS_CONFIG_LOCATIONS} does. A factory loads
     * them, so a preview would have stored values that the application does not get.
     */
    static boolean lacksOverridingFiles(ConfigSourceContext deployed, RaftConfigSource source) {
        return LOCATIONS.stream().map(deployed::getValue).anyMatch(it -> overrides(it, source));
    }

    private static boolean overrides(@Nullable ConfigValue other, RaftConfigSource source) {
        return other != null && other.getValue() != null && other.getConfigSourceOrdinal() >= source.getOrdinal();
    }

    ConfigValue value(String name) {
        return config.getConfigValue(name);
    }

    private @Nullable ConfigValue raw(String name) {
        ConfigValue other = Expressions.withoutExpansion(() -> deployed.getValue(name));
        if (overrides(other, source)) {
            return other;
        }
        return InvalidInputFinder.namesOf(name, profiles).map(source::getValue).filter(Objects::nonNull).findFirst()
                .map(text -> ConfigValue.builder().withName(name).withValue(text).withRawValue(text)
                        .withConfigSourceName(source.getName()).withConfigSourceOrdinal(source.getOrdinal()).build())
                .orElse(other);
    }
}
