package io.quarkiverse.raftconfig.it.keycloak;

import java.util.function.Supplier;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Reads a property that the sales department may change, and one that it may not. */
@Path("shop")
public class Shop {
    private final Supplier<String> banner;
    private final Supplier<Integer> discountPercent;

    @Inject
    public Shop(@ConfigProperty(name = "shop.banner", defaultValue = "Welcome") Supplier<String> banner,
            @ConfigProperty(name = "pricing.discount-percent", defaultValue = "0") Supplier<Integer> discountPercent) {
        this.banner = banner;
        this.discountPercent = discountPercent;
    }

    @GET
    public String terms() {
        return banner.get() + ": " + discountPercent.get() + " % off";
    }
}
