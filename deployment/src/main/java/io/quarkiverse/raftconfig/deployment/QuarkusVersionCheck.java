package io.quarkiverse.raftconfig.deployment;

import io.quarkus.builder.Version;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;

/**
 * Rejects Quarkus 4 (docs/design/packaging.md). The descriptor of the extension does that too, but Quarkus reads it only after
 * it has loaded the build steps, which fails with a missing class. The configuration of the build is created before both.
 */
public final class QuarkusVersionCheck implements SmallRyeConfigBuilderCustomizer {
    /** The end of the range in the descriptor. */
    static final int FIRST_UNSUPPORTED = 4;

    @Override
    public void configBuilder(SmallRyeConfigBuilder builder) {
        rejectLater(Version.getVersion());
    }

    /** Accepts {@code 999-SNAPSHOT}, the main branch of Quarkus, for which Quarkus checks no range either. */
    static void rejectLater(String quarkus) {
        if (quarkus.matches("\\d+\\..*") && Integer.parseInt(quarkus.split("\\.", 2)[0]) >= FIRST_UNSUPPORTED) {
            throw new ConfigurationException("quarkus-raft-config does not support Quarkus " + quarkus
                    + " yet. Build the application with Quarkus " + RaftConfigEnabled.QUARKUS_MIN + " to 3.40.");
        }
    }
}
