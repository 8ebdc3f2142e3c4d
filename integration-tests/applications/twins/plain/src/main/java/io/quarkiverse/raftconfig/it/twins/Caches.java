package io.quarkiverse.raftconfig.it.twins;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkus.cache.Cache;
import io.quarkus.cache.CacheKey;
import io.quarkus.cache.CacheName;
import io.quarkus.cache.CacheResult;
import io.quarkus.cache.CaffeineCache;
import io.smallrye.config.ConfigMapping;
import io.smallrye.mutiny.Uni;

@Singleton
class Caches implements Shapes {
    /** Longer than the deployed {@code rates.expiry}. */
    private static final Duration LATER = Duration.ofMillis(150);

    private final AtomicBoolean written = new AtomicBoolean();

    @Inject
    Prices prices;

    @Inject
    Totals totals;
    @Inject
    Quotes quotes;
    @Inject
    Offers offers;

    @Inject
    Coupons coupons;

    @CacheName("rates")
    @Inject
    Cache rates;

    /** It has the same expiry. Nothing else uses it, so nothing removes its expired entry. */
    @CacheName("idle")
    @Inject
    Cache idle;

    @Override
    public void behavior(Report report) {
        report.add("prices.currency", () -> prices.price("tea"));
        report.add("tax.percent", () -> totals.tax("tea"));
        report.add("shipping.cents", () -> totals.shipping("tea"));
        report.add("margin.percent", () -> quotes.quote("tea").await().indefinitely());
        report.add("footer.text", quotes::get);
        report.add("coupon.percent", () -> coupons.coupon().await().indefinitely());
        report.add("rebate.percent", () -> offers.offer().await().indefinitely());
        report.add("rates.expiry", () -> {
            putAndOutlastExpiry(rates);
            return isPresent(rates);
        });
    }

    @Override
    public void state(Report report) {
        report.add("an expired entry is back", () -> {
            if (written.getAndSet(true)) {
                return isPresent(idle);
            }
            putAndOutlastExpiry(idle);
            return false;
        });
    }

    /** Waits for the clock, because a read would remove the expired entry. */
    private static void putAndOutlastExpiry(Cache cache) {
        cache.as(CaffeineCache.class).put("key", CompletableFuture.completedFuture("value"));
        Uni.createFrom().voidItem().onItem().delayIt().by(LATER).await().indefinitely();
    }

    private static boolean isPresent(Cache cache) {
        return cache.as(CaffeineCache.class).getIfPresent("key") != null;
    }

    @ApplicationScoped
    static class Prices {
        @ConfigProperty(name = "prices.currency")
        String currency;

        @CacheResult(cacheName = "prices")
        String price(String article) {
            return article + " in " + currency;
        }
    }

    @ConfigMapping(prefix = "tax")
    interface Tax {
        int percent();
    }

    @ApplicationScoped
    static class Shipping {
        @ConfigProperty(name = "shipping.cents")
        int cents;

        int cents() {
            return cents;
        }
    }

    /** It caches what it gets from a mapping and from a live bean. */
    @ApplicationScoped
    static class Totals {
        @Inject
        Tax tax;

        @Inject
        Shipping shipping;

        @CacheResult(cacheName = "taxes")
        String tax(String article) {
            return article + " with " + tax.percent();
        }

        @CacheResult(cacheName = "shipping")
        String shipping(String article) {
            return article + " for " + shipping.cents();
        }

        /** Its cache is in Redis, if that extension is there. Nothing calls it, so it needs no server. */
        @CacheResult(cacheName = "shared")
        String shared(String article) {
            return article;
        }
    }

    @ApplicationScoped
    static class Margin {
        @ConfigProperty(name = "margin.percent")
        int percent;

        int percent() {
            return percent;
        }
    }

    @ApplicationScoped
    static class Footer {
        @ConfigProperty(name = "footer.text")
        String text;

        String text() {
            return text;
        }
    }

    /** Its cached method calls one of two beans, after it has returned. */
    @ApplicationScoped
    static class Quotes implements Supplier<String> {
        private final Margin margin;
        private final Footer footer;

        Quotes(Margin margin, Footer footer) {
            this.margin = margin;
            this.footer = footer;
        }

        @CacheResult(cacheName = "quotes")
        Uni<String> quote(String article) {
            return Uni.createFrom().item(() -> article + " plus " + margin.percent());
        }

        @Override
        public String get() {
            return footer.text();
        }
    }

    @ConfigMapping(prefix = "rebate")
    interface Rebate {
        int percent();
    }

    @ConfigMapping(prefix = "coupon")
    interface Coupon {
        int percent();
    }

    /** Its cached method gets the value through a parameter. */
    @ApplicationScoped
    static class Coupons {
        @Inject
        Coupon coupon;

        Uni<String> coupon() {
            return load("all", () -> "minus " + coupon.percent());
        }

        @CacheResult(cacheName = "coupons")
        Uni<String> load(@CacheKey String article, Supplier<String> loader) {
            return Uni.createFrom().item(loader);
        }
    }

    /** Its cached method reads nothing itself, but lets a library call the bean. */
    @ApplicationScoped
    static class Offers implements Supplier<String> {
        @Inject
        Rebate rebate;

        @CacheResult(cacheName = "offers")
        Uni<String> offer() {
            return Uni.createFrom().item(this);
        }

        @Override
        public String get() {
            return "minus " + rebate.percent();
        }
    }
}
