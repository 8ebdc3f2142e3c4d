package io.quarkiverse.raftconfig.deployment;

import java.lang.module.ModuleDescriptor;
import java.util.function.BooleanSupplier;

import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.builder.Version;
import io.quarkus.runtime.configuration.ConfigurationException;

/**
 * Whether the extension is enabled. Quarkus asks this before it runs any build step. An earlier version of Quarkus is rejected
 * here, because the build steps would only report that some method is missing.
 */
public record RaftConfigEnabled(RaftConfigBuildTimeConfig config) implements BooleanSupplier {
    /** As in the descriptor of the extension, which Quarkus does not check before version 4. */
    static final String QUARKUS_MIN = "3.33";
    /** The way out of a version that is too early or too late. */
    static final String USE_SUPPORTED = "Build the application with Quarkus " + QUARKUS_MIN + " to 3.40.";

    @Override
    public boolean getAsBoolean() {
        if (config.enabled()) {
            requireSupported(Version.getVersion());
        }
        return config.enabled();
    }

    static void requireSupported(String quarkus) {
        if (ModuleDescriptor.Version.parse(quarkus).compareTo(ModuleDescriptor.Version.parse(QUARKUS_MIN)) < 0) {
            throw new ConfigurationException("quarkus-raft-config needs Quarkus " + QUARKUS_MIN
                    + " or later, but this application is built with " + quarkus + ". " + USE_SUPPORTED);
        }
    }
}
