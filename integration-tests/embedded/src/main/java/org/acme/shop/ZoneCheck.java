package org.acme.shop;

import jakarta.inject.Singleton;

import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

/** The shop starts with a mere offset such as {@code +01:00}, but is not live then, because that has no summer time. */
@Liveness
@Singleton
public class ZoneCheck implements HealthCheck {
    private final ZoneResource zones;

    ZoneCheck(ZoneResource zones) {
        this.zones = zones;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("zone").status(!zones.zone().startsWith("+")).build();
    }
}
