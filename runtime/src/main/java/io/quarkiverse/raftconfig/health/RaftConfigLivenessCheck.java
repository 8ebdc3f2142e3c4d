package io.quarkiverse.raftconfig.health;

import jakarta.enterprise.context.ApplicationScoped;

import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

/**
 * Up while the node's event loop runs tasks. A restart cures neither a lost quorum nor a bad disk, so this check ignores them.
 */
@Liveness
@ApplicationScoped
public class RaftConfigLivenessCheck implements HealthCheck {
    private final HealthDataSource health;

    RaftConfigLivenessCheck(HealthDataSource health) {
        this.health = health;
    }

    @Override
    public HealthCheckResponse call() {
        String reason = health.loopIsResponding() ? null : "the node's event loop is blocked";
        return HealthData.response("this node responds", health, health.status(), reason);
    }
}
