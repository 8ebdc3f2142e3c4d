package io.quarkiverse.raftconfig.it.console;

import java.util.function.Supplier;
import java.util.stream.Collectors;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.LiveValue;

/** Returns what the shop uses at this moment, so that the tests can see the effect of a change. */
@Path("shop")
public class Shop {
    private final Supplier<Integer> discountPercent;
    private final Supplier<Boolean> giftWrap;
    private final Supplier<Payment> payment;
    private final Supplier<String> banner;
    private final Supplier<String> currency;
    private final Supplier<Integer> poolSize;
    private final LiveValue<Catalog> catalog;

    /** How customers pay. */
    public enum Payment {
        INVOICE,
        CARD
    }

    @Inject
    public Shop(@ConfigProperty(name = "shop.discount-percent") Supplier<Integer> discountPercent,
            @ConfigProperty(name = "shop.gift-wrap") Supplier<Boolean> giftWrap,
            @ConfigProperty(name = "shop.payment") Supplier<Payment> payment,
            @ConfigProperty(name = "shop.banner") Supplier<String> banner,
            @ConfigProperty(name = "pricing.currency") Supplier<String> currency,
            @ConfigProperty(name = "orders.db.pool-size") Supplier<Integer> poolSize,
            LiveValue<Catalog> catalog) {
        this.discountPercent = discountPercent;
        this.giftWrap = giftWrap;
        this.payment = payment;
        this.banner = banner;
        this.currency = currency;
        this.poolSize = poolSize;
        this.catalog = catalog;
    }

    @GET
    public String terms() {
        return banner.get() + ": " + discountPercent.get() + " % off, pay by " + payment.get() + " in " + currency.get()
                + ", gift wrap: " + giftWrap.get() + ", with " + poolSize.get() + " connections";
    }

    @GET
    @Path("fees")
    public String fees() {
        return catalog.get().fees().entrySet().stream().map(it -> it.getKey() + ": " + it.getValue().percent() + " % "
                + it.getValue().label()).sorted().collect(Collectors.joining("; "));
    }
}
