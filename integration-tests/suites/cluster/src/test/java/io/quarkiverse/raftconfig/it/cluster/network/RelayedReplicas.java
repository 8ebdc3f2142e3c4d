package io.quarkiverse.raftconfig.it.cluster.network;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** As {@link ThreeReplicas}, with a {@link Network} between them. At the start of each method all is healed. */
public final class RelayedReplicas extends ThreeReplicas {
    @Override
    protected Cluster make(ExtensionContext context, Path directory) {
        List<Integer> ports = Ports.free(2 * SIZE);
        List<Integer> peerPorts = ports.subList(SIZE, 2 * SIZE);
        Cluster cluster = Cluster.of(app(), directory, Cluster.SMALL_JVM, ports.subList(0, SIZE), peerPorts,
                Network.settings(peerPorts));
        store(context).put(Network.class, Network.between(cluster.replicas(), peerPorts));
        return cluster;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        get(Network.class, context).heal();
        super.beforeEach(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        super.afterAll(context);
        get(Network.class, context).close();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return super.supportsParameter(parameter, context) || parameter.getParameter().getType() == Network.class;
    }
}
