package io.quarkiverse.raftconfig.compat;

import java.util.List;

import io.quarkus.runtime.configuration.AbstractConfigBuilder;
import io.quarkus.runtime.configuration.QuarkusConfigFactory;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * Builds the configuration of the packaged application as its start does, with the same sources, interceptors, converters and
 * defaults. It does not create the mappings, so no value can make it fail.
 */
@SuppressWarnings("overrides") // The superclass implements a method with varargs by one with an array.
public final class RunTimeConfigBuilder extends SmallRyeConfigBuilder {
    /** The customizer that the build generates. Quarkus loads it by this name too, so a native executable has it. */
    private static final String GENERATED = "io.quarkus.runtime.generated.RunTimeConfig";

    private boolean hasSources;

    /** Also makes the result the configuration that {@code ConfigProvider} returns. */
    public SmallRyeConfig install() {
        AbstractConfigBuilder.withCustomizer(this, GENERATED);
        withSources((ConfigSourceFactory) _ -> {
            hasSources = true;
            return List.of();
        });
        SmallRyeConfig config = build();
        QuarkusConfigFactory.setConfig(config);
        return config;
    }

    /**
     * SmallRye Config calls this between two uses of the mappings. It has matched the environment variables with their names,
     * and is about to create them.
     */
    @Override
    public ConfigValidator getValidator() {
        if (hasSources) {
            getMappingsBuilder().getMappings().clear();
            getMappingsBuilder().getMappingsInstances().clear();
        }
        return super.getValidator();
    }
}
