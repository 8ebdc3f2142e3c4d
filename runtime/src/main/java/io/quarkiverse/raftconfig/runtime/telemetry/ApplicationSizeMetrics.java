package io.quarkiverse.raftconfig.runtime.telemetry;

import java.util.Set;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Metrics;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoreCapacity;
import io.quarkus.runtime.metrics.MetricsFactory;

/** A gauge for each application that has properties in the store. See docs/reference/metrics.md. Thread-safe. */
final class ApplicationSizeMetrics implements NodeListener {
    private static final String NAME = "raft.config.application.size";
    private static final String TAG = "application";

    private final Node node;
    private final MetricsFactory factory;
    private Set<String> registered = Set.of();

    ApplicationSizeMetrics(Node node, MetricsFactory factory) {
        this.node = node;
        this.factory = factory;
    }

    @Override
    public void stateChanged(PublishedState before, PublishedState after) {
        if (before.namesRevision() != after.namesRevision() || before.repairs() != after.repairs()) {
            update();
        }
    }

    synchronized void update() {
        Set<String> now = PropertyOwners.applicationsIn(node.state().properties()).collect(Collectors.toSet());
        now.stream().filter(it -> !registered.contains(it))
                .forEach(application -> factory.builder(NAME).description("The size of the properties of one application")
                        .unit("bytes").tag(TAG, application)
                        .buildGauge(() -> StoreCapacity.sizeBytes(application, node.state())));
        if (!now.containsAll(registered)) {
            // Quarkus' own interface can't remove metrics.
            Metrics.globalRegistry.getMeters().stream().map(Meter::getId)
                    .filter(it -> it.getName().equals(NAME) && !now.contains(it.getTag(TAG)))
                    .forEach(Metrics.globalRegistry::remove);
        }
        registered = now;
    }
}
