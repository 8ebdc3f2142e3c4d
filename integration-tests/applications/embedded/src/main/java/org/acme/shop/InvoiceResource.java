package org.acme.shop;

import java.util.concurrent.atomic.AtomicInteger;

import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkus.runtime.Startup;

/** It has state, so it keeps the value of its start. */
@Path("/invoice")
@Startup
@Singleton
public class InvoiceResource {
    private final AtomicInteger count = new AtomicInteger();

    @ConfigProperty(name = "invoice.prefix", defaultValue = "INV-")
    String prefix;

    @GET
    public String next() {
        return prefix + count.incrementAndGet();
    }
}
