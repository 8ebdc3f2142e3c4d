package io.quarkiverse.raftconfig.embedded.deployment;

import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.smallrye.config.common.MapBackedConfigSource;

/**
 * The defaults for a service whose replicas are the store. Only the build reads this source, and Quarkus records the run time
 * settings in the package. Each source of the application wins against them. docs/reference/configuration.md lists them.
 */
public final class EmbeddedDefaults extends MapBackedConfigSource {
    private static final long serialVersionUID = 1L;
    private static final int ORDINAL = 1;
    /** Not among the listed names, because Quarkus would warn of them in an application without these extensions. */
    private static final Set<String> WORKLOAD_KINDS = Set.of("quarkus.kubernetes.deployment-kind",
            "quarkus.openshift.deployment-kind");

    public EmbeddedDefaults() {
        super("quarkus-raft-config-embedded", Map.of(
                "quarkus.raft-config.live", "safe",
                "quarkus.raft-config.rest.enabled", "true",
                "quarkus.raft-config.peer.port-from-members", "true",
                "quarkus.shutdown.timeout", "5s"), ORDINAL);
    }

    @Override
    public @Nullable String getValue(String name) {
        return WORKLOAD_KINDS.contains(name) ? "StatefulSet" : super.getValue(name);
    }
}
