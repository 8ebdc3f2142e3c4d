package com.acme.orders;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ImmutableContext;

@Path("/checkout")
public class CheckoutResource {
    @Inject
    Client flags;

    @GET
    @Path("/{customer}")
    public String checkout(String customer) {
        boolean isNew = flags.getBooleanValue("new-checkout", false, new ImmutableContext(customer));
        return customer + " gets the " + (isNew ? "new" : "old") + " checkout.\n";
    }
}
