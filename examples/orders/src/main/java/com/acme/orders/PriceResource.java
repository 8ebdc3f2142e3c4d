package com.acme.orders;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

@Path("/price")
public class PriceResource {
    private static final Logger LOG = Logger.getLogger(PriceResource.class);
    private static final int LIST_PRICE = 200;

    @ConfigProperty(name = "shop.discount-percent")
    @Min(0)
    @Max(100)
    int discountPercent;

    // This one lacks @Min(1) on purpose: the third tutorial shows how a trial catches a 0.
    @ConfigProperty(name = "shop.installments")
    int installments;

    @GET
    public String total() {
        return "A coffee machine costs " + price() + " EUR.\n";
    }

    @GET
    @Path("/monthly")
    public String monthly() {
        return installments + " payments of " + price() / installments + " EUR.\n";
    }

    private int price() {
        LOG.debugf("Taking %d percent off %d EUR", discountPercent, LIST_PRICE);
        return LIST_PRICE * (100 - discountPercent) / 100;
    }
}
