package org.acme.shop;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.smallrye.common.annotation.NonBlocking;

/** It needs the database, and has a kill switch. */
@Path("/orders")
public class OrderResource {
    @ConfigProperty(name = "orders.enabled", defaultValue = "true")
    boolean isEnabled;
    @Inject
    Database database;

    @GET
    public String list() throws InterruptedException {
        return isEnabled ? database.query() : "closed";
    }

    @GET
    @Path("enabled")
    @NonBlocking
    public boolean isEnabled() {
        return isEnabled;
    }
}
