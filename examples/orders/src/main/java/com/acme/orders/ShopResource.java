package com.acme.orders;

import java.math.BigDecimal;

import jakarta.validation.constraints.Min;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The front page of the shop. The guides change its properties. */
@Path("/shop")
public class ShopResource {
    @ConfigProperty(name = "shop.banner")
    String banner;

    @ConfigProperty(name = "greeting")
    String greeting;

    @ConfigProperty(name = "max-items")
    @Min(1)
    int maxItems;

    @ConfigProperty(name = "shop.free-shipping-from")
    BigDecimal freeShippingFrom;

    @ConfigProperty(name = "shop.gift-wrap")
    boolean giftWrap;

    @GET
    public String frontPage() {
        return """
                *** %s ***
                %s! You can order up to %s items. Shipping is free from %s EUR.
                Gift wrap is %s.
                """.formatted(banner, greeting, maxItems, freeShippingFrom, giftWrap ? "available" : "not available");
    }
}
