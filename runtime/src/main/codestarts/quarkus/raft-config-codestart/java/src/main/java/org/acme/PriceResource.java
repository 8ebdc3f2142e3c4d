package org.acme;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

@Path("/price")
public class PriceResource {
    // With quarkus.raft-config.live=safe, this bean gets a new value without a restart.
    // The store rejects a value that violates the constraints.
    @ConfigProperty(name = "shop.discount-percent")
    @Min(0)
    @Max(100)
    int discountPercent;

    @GET
    public String price() {
        return "A coffee machine costs " + 200 * (100 - discountPercent) / 100 + " EUR.";
    }
}
