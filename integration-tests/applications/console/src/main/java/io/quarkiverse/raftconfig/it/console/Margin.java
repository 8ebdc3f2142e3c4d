package io.quarkiverse.raftconfig.it.console;

import java.util.function.Supplier;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;

import io.smallrye.health.api.HealthGroup;

/** Objects to a discount with which the shop loses money, if it is tried first. */
@HealthGroup("trial")
@ApplicationScoped
public class Margin implements HealthCheck {
    private static final int DISCOUNT_PERCENT_MAX = 70;

    private final Supplier<Integer> discountPercent;

    @Inject
    public Margin(@ConfigProperty(name = "shop.discount-percent") Supplier<Integer> discountPercent) {
        this.discountPercent = discountPercent;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("margin").status(discountPercent.get() <= DISCOUNT_PERCENT_MAX).build();
    }
}
