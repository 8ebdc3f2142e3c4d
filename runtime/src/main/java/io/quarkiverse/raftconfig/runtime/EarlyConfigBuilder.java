package io.quarkiverse.raftconfig.runtime;

import io.quarkiverse.raftconfig.runtime.live.EarlyReads;
import io.quarkus.runtime.configuration.ConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilder;

/** Notes who reads the configuration of static initialization. */
public final class EarlyConfigBuilder implements ConfigBuilder {
    @Override
    public SmallRyeConfigBuilder configBuilder(SmallRyeConfigBuilder builder) {
        return builder.withInterceptors(EarlyReads.renewed()).withDefaultValue(EarlyReads.ONLY_LISTED, "true");
    }
}
