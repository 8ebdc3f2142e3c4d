package io.quarkiverse.raftconfig.runtime.source;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;

import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * What Quarkus, extensions and customizers have set in the builder of the application's configuration. The finished
 * configuration does not list it.
 *
 * @param converted the types that have a converter of their own
 * @param mappings all that the start builds, also those of Quarkus
 * @param ignored names below mappings that need not be mapped, as for {@code withMappingIgnore}
 */
public record ConfigBuilderSettings(List<Class<?>> converted, List<ConfigClass> mappings, List<String> ignored) {

    /** Of a configuration with nothing but sources. */
    public static final ConfigBuilderSettings PLAIN = new ConfigBuilderSettings(List.of(), List.of(), List.of());

    private static final String ALL_BELOW = ".**";

    /** @param builder whose customizers have run */
    public static ConfigBuilderSettings of(SmallRyeConfigBuilder builder) {
        List<Class<?>> converted = new ArrayList<>();
        for (Type type : builder.getConverters().keySet()) {
            if (type instanceof Class<?> raw) {
                converted.add(raw);
            }
        }
        // Quarkus adds hundreds of its own names, which no mapping of the application has.
        return new ConfigBuilderSettings(converted, List.copyOf(builder.getMappingsBuilder().getMappings()),
                QuarkusCompat.CURRENT.ignoredPaths(builder).stream().filter(it -> !it.startsWith("quarkus.")).toList());
    }

    /** A configuration without sources that converts as the application's does. That one need not be complete. */
    public static SmallRyeConfig withConvertersOf(SmallRyeConfigBuilder builder, ClassLoader application) {
        SmallRyeConfigBuilder converters = new SmallRyeConfigBuilder().forClassLoader(application);
        converters.getConverters().putAll(builder.getConverters());
        return converters.build();
    }

    /** Gives {@code builder} the converters of the application's {@code config}, and its ignored names. */
    public SmallRyeConfigBuilder applyTo(SmallRyeConfigBuilder builder, SmallRyeConfig config) {
        converted.forEach(type -> copyConverter(type, config, builder));
        ignored.forEach(builder::withMappingIgnore);
        return builder;
    }

    /** @return false if {@code from} can't convert that type */
    public static <T> boolean copyConverter(Class<T> type, SmallRyeConfig from, SmallRyeConfigBuilder to) {
        return from.getConverter(type).map(it -> to.withConverter(type, 0, it)).isPresent();
    }

    /** Whether the application starts with {@code name} below a mapping that does not have it. */
    public boolean ignores(String name) {
        String plain = ParsedName.of(name).withoutProfile();
        return ignored.stream().anyMatch(it -> it.endsWith(ALL_BELOW)
                ? plain.startsWith(it.substring(0, it.length() - ALL_BELOW.length()))
                : io.smallrye.config.PropertyName.equals(it, plain));
    }
}
