package io.quarkiverse.raftconfig.runtime;

import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.NameListingInterceptor;
import io.quarkus.runtime.configuration.ConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilder;

/** Adds the replicated properties to the configuration of the running application, but not to that of the build. */
public final class RaftConfigBuilder implements ConfigBuilder {
    @Override
    public SmallRyeConfigBuilder configBuilder(SmallRyeConfigBuilder builder) {
        ToolCommand.runIfGiven();
        SecuritySettingsInterceptor security = new SecuritySettingsInterceptor();
        ConfigReadTracker reads = new ConfigReadTracker();
        NameListingInterceptor names = new NameListingInterceptor();
        return builder.withInterceptors(security, reads, names)
                .withSources(new RaftConfigSourceFactory(security, reads, names, builder));
    }
}
