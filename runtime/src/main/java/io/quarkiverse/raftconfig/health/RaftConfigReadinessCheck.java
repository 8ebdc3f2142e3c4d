package io.quarkiverse.raftconfig.health;

import jakarta.enterprise.context.ApplicationScoped;

import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;

/** Up as {@code health.readiness} says. Down while the node is shutting down. */
@Readiness
@ApplicationScoped
public class RaftConfigReadinessCheck implements HealthCheck {
    private final HealthDataSource health;

    RaftConfigReadinessCheck(HealthDataSource health) {
        this.health = health;
    }

    @Override
    public HealthCheckResponse call() {
        NodeStatus status = health.status();
        String checks = switch (health.readiness()) {
            case LEADER -> RaftConfigStoreCheck.CHECKS;
            case STATE -> "this node has values";
            case ONCE -> "this node has had its values once";
        };
        return HealthData.response(checks, health, status, new DownReasons(health, status).notReady());
    }
}
