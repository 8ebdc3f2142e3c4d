package io.quarkiverse.raftconfig.health;

import jakarta.enterprise.context.ApplicationScoped;

import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Startup;

import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;

/** Up once the node has a state, or its application has started with the deployed values. */
@Startup
@ApplicationScoped
public class RaftConfigStartupCheck implements HealthCheck {
    private final HealthDataSource health;

    RaftConfigStartupCheck(HealthDataSource health) {
        this.health = health;
    }

    @Override
    public HealthCheckResponse call() {
        NodeStatus status = health.status();
        return HealthData.response("this node has its first values", health, status,
                new DownReasons(health, status).notStarted());
    }
}
