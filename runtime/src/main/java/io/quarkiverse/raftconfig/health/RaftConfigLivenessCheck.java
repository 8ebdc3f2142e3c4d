package io.quarkiverse.raftconfig.health;

import jakarta.enterprise.context.ApplicationScoped;

import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

import io.smallrye.health.api.AsyncHealthCheck;
import io.smallrye.mutiny.Uni;

/**
 * Up while the node's threads do their work. A restart cures neither a lost quorum nor a bad disk, so this check ignores them.
 */
@Liveness
@ApplicationScoped
public class RaftConfigLivenessCheck implements AsyncHealthCheck {
    private final HealthDataSource health;

    RaftConfigLivenessCheck(HealthDataSource health) {
        this.health = health;
    }

    @Override
    public Uni<HealthCheckResponse> call() {
        return Uni.createFrom().item(HealthData.response("this node responds", health, health.status(), health.failure()));
    }
}
