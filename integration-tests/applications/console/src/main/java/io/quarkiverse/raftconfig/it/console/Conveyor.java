package io.quarkiverse.raftconfig.it.console;

import jakarta.inject.Singleton;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/** A readiness check that a test can turn off. Its name has markup, which must stay text. */
@Readiness
@Singleton
public class Conveyor implements HealthCheck {
    private volatile boolean isRunning = true;

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("<b>conveyor</b>").status(isRunning).build();
    }

    /** Starts and stops the conveyor. */
    @Path("conveyor")
    public static class Switch {
        private final Conveyor conveyor;

        Switch(@Readiness Conveyor conveyor) {
            this.conveyor = conveyor;
        }

        @POST
        @Path("{isRunning}")
        public void set(boolean isRunning) {
            conveyor.isRunning = isRunning;
        }
    }
}
