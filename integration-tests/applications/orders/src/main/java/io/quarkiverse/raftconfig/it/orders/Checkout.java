package io.quarkiverse.raftconfig.it.orders;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ImmutableContext;

/** Which checkout a customer gets, for the demo. */
@Path("/orders/checkout")
public class Checkout {
    @Inject
    Client flags;

    @GET
    public String checkout(@QueryParam("customer") String customer) {
        return flags.getBooleanValue("new-checkout", false, new ImmutableContext(customer)) ? "new" : "old";
    }
}
