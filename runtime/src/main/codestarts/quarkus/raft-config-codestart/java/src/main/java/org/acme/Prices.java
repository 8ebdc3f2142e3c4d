package org.acme;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;

import org.eclipse.microprofile.config.inject.ConfigProperty;

@ApplicationScoped
public class Prices {
    // This bean gets a new value without a restart. The store rejects a value that violates the constraints.
    @ConfigProperty(name = "shop.discount-percent")
    @Min(0)
    @Max(100)
    int discountPercent;

    public int ofCoffeeMachine() {
        return 200 * (100 - discountPercent) / 100;
    }
}
