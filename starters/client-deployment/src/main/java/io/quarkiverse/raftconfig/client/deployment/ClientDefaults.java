package io.quarkiverse.raftconfig.client.deployment;

import java.util.Map;

import io.smallrye.config.common.MapBackedConfigSource;

/**
 * The defaults for a service that follows a store. Only the build reads this source, and Quarkus records the run time settings
 * in the package. Each source of the application wins against them. docs/reference/configuration.md lists them.
 */
public final class ClientDefaults extends MapBackedConfigSource {
    private static final long serialVersionUID = 1L;
    private static final int ORDINAL = 1;

    public ClientDefaults() {
        super("quarkus-raft-config-client", Map.of(
                "quarkus.raft-config.live", "safe",
                // Without this variable, the start fails in production. An unset follow would make the service its own store.
                "quarkus.raft-config.follow", "${QUARKUS_RAFT_CONFIG_FOLLOW}"), ORDINAL);
    }
}
