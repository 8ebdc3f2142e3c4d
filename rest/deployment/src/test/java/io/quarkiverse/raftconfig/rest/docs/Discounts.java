package io.quarkiverse.raftconfig.rest.docs;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.WriteOptions;

@ApplicationScoped
public class Discounts {
    @Inject
    ConfigStore store;

    public void startSale(int percent) {
        store.put("shop.discount-percent", Integer.toString(percent), WriteOptions.DEFAULTS.withComment("winter sale"));
    }

    public String lastChange() {
        Optional<Property> discount = store.get("shop.discount-percent");
        return discount.map(it -> it.value() + " %, set by " + it.modifiedBy()).orElse("never set");
    }

    public void endSale() {
        store.delete("shop.discount-percent");
    }
}
