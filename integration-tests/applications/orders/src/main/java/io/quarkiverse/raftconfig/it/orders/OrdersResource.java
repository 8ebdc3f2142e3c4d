package io.quarkiverse.raftconfig.it.orders;

import java.util.function.Supplier;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Shows what this application reads: a value that it shares with the shop, and one that only it has. */
@Path("/orders")
public class OrdersResource {
    private final Supplier<String> banner;
    private final Supplier<Integer> discountPercent;
    private final String title;

    @Inject
    OrdersResource(@ConfigProperty(name = "shop.banner", defaultValue = "Welcome") Supplier<String> banner,
            @ConfigProperty(name = "shop.discount-percent", defaultValue = "0") Supplier<Integer> discountPercent,
            @ConfigProperty(name = "orders.title", defaultValue = "Orders") String title) {
        this.banner = banner;
        this.discountPercent = discountPercent;
        this.title = title;
    }

    @GET
    public String orders() {
        return banner.get() + ", " + discountPercent.get() + " % off";
    }

    /** Keeps its value until a restart. */
    @GET
    @Path("title")
    public String title() {
        return title;
    }
}
