package com.acme.orders;

import static io.restassured.RestAssured.get;
import static org.hamcrest.Matchers.containsString;

import jakarta.inject.Inject;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkus.test.junit.QuarkusTest;

@QuarkusTest
class PriceResourceTest {
    @Inject
    ConfigStore store;

    @Test
    void aDiscountLowersThePrice() {
        get("/price").then().body(containsString("200 EUR"));

        store.put("shop.discount-percent", "20", WriteOptions.DEFAULTS.awaitingBeans());

        get("/price").then().body(containsString("160 EUR"));
    }

    @AfterEach
    void endTheDiscount() {
        store.delete("shop.discount-percent", WriteOptions.DEFAULTS.awaitingBeans());
    }
}
