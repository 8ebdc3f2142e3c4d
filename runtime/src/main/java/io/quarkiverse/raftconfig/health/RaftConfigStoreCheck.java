package io.quarkiverse.raftconfig.health;

import jakarta.enterprise.context.ApplicationScoped;

import org.eclipse.microprofile.health.HealthCheckResponse;

import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;
import io.smallrye.health.api.AsyncHealthCheck;
import io.smallrye.health.api.HealthGroup;
import io.smallrye.mutiny.Uni;

/**
 * Up while this node has the current values, whatever {@code health.readiness} says. For alerts, and proxies of the HTTP API.
 */
@HealthGroup("raft-config")
@ApplicationScoped
public class RaftConfigStoreCheck implements AsyncHealthCheck {
    static final String CHECKS = "this node has the current values";

    private final HealthDataSource health;

    RaftConfigStoreCheck(HealthDataSource health) {
        this.health = health;
    }

    @Override
    public Uni<HealthCheckResponse> call() {
        NodeStatus status = health.status();
        return Uni.createFrom().item(HealthData.response(CHECKS, health, status, new DownReasons(health, status).notCurrent()));
    }
}
