package io.quarkiverse.raftconfig.it.console;

import java.time.ZoneId;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.ConfigScoped;

/** Fails with an unknown time zone. The check of a write can't know that, because the property is declared as text. */
@ConfigScoped
@Path("warehouse")
public class Warehouse {
    private final ZoneId zone;
    private final Depot depot;

    @Inject
    public Warehouse(@ConfigProperty(name = "warehouse.zone", defaultValue = "UTC") String zone, Depot depot) {
        this.depot = depot;
        this.zone = ZoneId.of(zone);
    }

    @GET
    @Path("depot")
    public String depot() {
        return depot.opens();
    }

    @GET
    public String zone() {
        return zone.getId();
    }
}
