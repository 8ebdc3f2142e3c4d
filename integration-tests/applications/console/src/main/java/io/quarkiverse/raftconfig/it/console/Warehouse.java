package io.quarkiverse.raftconfig.it.console;

import java.time.ZoneId;
import java.util.List;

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
    private final List<String> regions;
    private final Depot depot;

    @Inject
    public Warehouse(@ConfigProperty(name = "warehouse.zone", defaultValue = "UTC") String zone,
            @ConfigProperty(name = "warehouse.regions") List<String> regions, Depot depot) {
        this.regions = regions;
        this.depot = depot;
        this.zone = ZoneId.of(zone);
    }

    @GET
    @Path("depot")
    public String depot() {
        return depot.opens();
    }

    @GET
    @Path("regions")
    public String regions() {
        return String.join(",", regions);
    }

    @GET
    public String zone() {
        return zone.getId();
    }
}
