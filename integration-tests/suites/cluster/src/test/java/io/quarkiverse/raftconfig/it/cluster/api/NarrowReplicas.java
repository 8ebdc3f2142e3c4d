package io.quarkiverse.raftconfig.it.cluster.api;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.extension.ExtensionContext;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** As {@link ThreeReplicas}, with limits that are soon reached. */
final class NarrowReplicas extends ThreeReplicas {
    static final int REVISIONS = 10;
    static final int KEYS = 2;
    static final int PROPERTIES = 20;

    private static final Map<String, String> SETTINGS = Map.of(
            "quarkus.raft-config.history.revisions", Integer.toString(REVISIONS),
            "quarkus.raft-config.idempotency.keys", Integer.toString(KEYS),
            "quarkus.raft-config.limits.properties", Integer.toString(PROPERTIES),
            "quarkus.raft-config.secrets.key", Cluster.secret());

    @Override
    protected Cluster make(ExtensionContext context, Path directory) {
        List<Integer> ports = Ports.free(2 * SIZE);
        return Cluster.of(app(), directory, LongLimits.JVM, ports.subList(0, SIZE), ports.subList(SIZE, 2 * SIZE), SETTINGS);
    }
}
