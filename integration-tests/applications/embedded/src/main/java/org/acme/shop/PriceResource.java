package org.acme.shop;

import jakarta.validation.constraints.Max;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

@Path("/price")
public class PriceResource {
    @ConfigProperty(name = "shop.discount-percent")
    @Max(100)
    int discountPercent;

    @GET
    public String price() {
        return 200 - 2 * discountPercent + " EUR";
    }
}
