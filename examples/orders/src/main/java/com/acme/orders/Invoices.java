package com.acme.orders;

import java.util.concurrent.atomic.AtomicLong;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/** A bean that is not live, on purpose: a new instance would lose the count, so the prefix changes only with a restart. */
@Path("/invoice")
public class Invoices {
    private final AtomicLong count = new AtomicLong();

    @ConfigProperty(name = "invoice.prefix")
    String prefix;

    @GET
    public String nextNumber() {
        return prefix + count.incrementAndGet() + "\n";
    }
}
