package io.quarkiverse.raftconfig.runtime;

import io.quarkiverse.raftconfig.runtime.settings.AdminPasswordSetting;
import io.quarkus.runtime.configuration.ConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilder;

/** Adds the replicated properties to the configuration of the running application, but not to that of the build. */
public final class RaftConfigBuilder implements ConfigBuilder {
    @Override
    public SmallRyeConfigBuilder configBuilder(SmallRyeConfigBuilder builder) {
        if (ToolCommand.isRunning()) {
            return AdminPasswordSetting.addTo(builder);
        }
        ToolCommand.runIfGiven();
        return AdminPasswordSetting.addTo(builder).withSources(new RaftConfigSourceFactory(builder));
    }
}
