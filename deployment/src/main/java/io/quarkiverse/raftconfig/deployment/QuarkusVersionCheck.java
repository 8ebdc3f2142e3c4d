package io.quarkiverse.raftconfig.deployment;

import io.quarkus.builder.Version;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;

/**
 * Rejects Quarkus 4 (docs/design/packaging.md) while Quarkus creates the configuration of the build. The range in the
 * descriptor comes too late: Quarkus first loads the build steps, and fails on a missing class.
 */
public final class QuarkusVersionCheck implements SmallRyeConfigBuilderCustomizer {
    /** The end of the range in the descriptor. */
    static final int FIRST_UNSUPPORTED = 4;

    @Override
    public void configBuilder(SmallRyeConfigBuilder builder) {
        rejectTooNew(Version.getVersion());
    }

    /** Accepts {@code 999-SNAPSHOT}, the main branch of Quarkus, for which Quarkus checks no range either. */
    static void rejectTooNew(String quarkus) {
        if (quarkus.matches("\\d+\\..*") && Integer.parseInt(quarkus.split("\\.", 2)[0]) >= FIRST_UNSUPPORTED) {
            throw new ConfigurationException("quarkus-raft-config does not support Quarkus " + quarkus
                    + " yet. " + RaftConfigEnabled.USE_SUPPORTED);
        }
    }
}
