package org.acme.shop;

import jakarta.inject.Singleton;

import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

import io.smallrye.health.api.AsyncHealthCheck;
import io.smallrye.mutiny.Uni;

/** The shop starts with a mere offset such as {@code +01:00}, but is not live then, because that has no summer time. */
@Liveness
@Singleton
public class ZoneCheck implements AsyncHealthCheck {
    private final ZoneResource zones;

    ZoneCheck(ZoneResource zones) {
        this.zones = zones;
    }

    @Override
    public Uni<HealthCheckResponse> call() {
        return Uni.createFrom().item(HealthCheckResponse.named("zone").status(!zones.zone().startsWith("+")).build());
    }
}
