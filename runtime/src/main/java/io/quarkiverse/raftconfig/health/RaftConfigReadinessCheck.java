package io.quarkiverse.raftconfig.health;

import jakarta.enterprise.context.ApplicationScoped;

import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;
import io.smallrye.health.api.AsyncHealthCheck;
import io.smallrye.mutiny.Uni;

/** Up as {@code health.readiness} says. Down while the node is shutting down, or is about to restart. */
@Readiness
@ApplicationScoped
public class RaftConfigReadinessCheck implements AsyncHealthCheck {
    private final HealthDataSource health;

    RaftConfigReadinessCheck(HealthDataSource health) {
        this.health = health;
    }

    @Override
    public Uni<HealthCheckResponse> call() {
        NodeStatus status = health.status();
        String checks = switch (health.readiness()) {
            case LEADER -> RaftConfigStoreCheck.CHECKS;
            case STATE -> "this node has values";
            case ONCE -> health.isScaledDown() ? "this node has its last known values, and the others were scaled away"
                    : "this node has caught up since its start";
        };
        return Uni.createFrom().item(HealthData.response(checks, health, status, new DownReasons(health, status).notReady()));
    }
}
