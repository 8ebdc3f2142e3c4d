package org.acme.shop;

import java.time.ZoneId;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkus.runtime.StartupEvent;

/** The shop does not start with an unknown time zone. The check of a write can't know that, because the value is text. */
@Path("/zone")
@Singleton
public class ZoneResource {
    @ConfigProperty(name = "shop.zone", defaultValue = "UTC")
    String name;

    private volatile ZoneId zone = ZoneId.systemDefault();

    void begin(@Observes StartupEvent started) {
        zone = ZoneId.of(name);
    }

    @GET
    public String zone() {
        return zone.getId();
    }
}
