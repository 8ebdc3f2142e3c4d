package com.acme.orders;

import java.time.Duration;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Pretends to call a bank. A timeout that is too short is a valid duration, so only a trial finds it. */
@Path("/payment")
public class PaymentResource {
    private static final Duration BANK_ANSWERS_AFTER = Duration.ofMillis(100);

    @ConfigProperty(name = "shop.payment.timeout", defaultValue = "5s")
    Duration timeout;

    @GET
    public Response pay() {
        if (timeout.compareTo(BANK_ANSWERS_AFTER) < 0) {
            return Response.status(Response.Status.GATEWAY_TIMEOUT).entity("The bank did not answer in time.\n").build();
        }
        return Response.ok("Paid.\n").build();
    }
}
