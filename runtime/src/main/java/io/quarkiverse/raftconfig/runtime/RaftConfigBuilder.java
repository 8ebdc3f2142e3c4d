package io.quarkiverse.raftconfig.runtime;

import io.quarkiverse.raftconfig.runtime.source.NamesInterceptor;
import io.quarkiverse.raftconfig.runtime.source.SeenReads;
import io.quarkus.runtime.configuration.ConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilder;

/** Adds the replicated properties to the configuration of the running application, but not to that of the build. */
public final class RaftConfigBuilder implements ConfigBuilder {
    @Override
    public SmallRyeConfigBuilder configBuilder(SmallRyeConfigBuilder builder) {
        ToolCommand.runIfGiven();
        SecuritySettingsInterceptor security = new SecuritySettingsInterceptor();
        SeenReads reads = new SeenReads();
        NamesInterceptor names = new NamesInterceptor();
        return builder.withInterceptors(security, reads, names)
                .withSources(new RaftConfigSourceFactory(security, reads, names, builder));
    }
}
