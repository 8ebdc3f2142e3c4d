package io.quarkiverse.raftconfig.rest.docs;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.ConfigScoped;

@ConfigScoped
@Path("/discount")
public class DiscountResource {
    @ConfigProperty(name = "shop.discount-percent", defaultValue = "0")
    int discountPercent;

    @GET
    public String discount() {
        return discountPercent + " %";
    }
}
