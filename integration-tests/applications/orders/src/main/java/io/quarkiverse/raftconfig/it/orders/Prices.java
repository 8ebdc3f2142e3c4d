package io.quarkiverse.raftconfig.it.orders;

import jakarta.validation.constraints.Max;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.ConfigScoped;

/** Has a constraint that only the store enforces: Quarkus would inject any number. */
@ConfigScoped
@Path("/orders/price")
public class Prices {
    @Max(100)
    @ConfigProperty(name = "prices.rebate-percent", defaultValue = "0")
    int rebatePercent;

    /** Of an item that costs 100 without a rebate. */
    @GET
    public int price() {
        return 100 - rebatePercent;
    }
}
