package org.acme;

import static io.restassured.RestAssured.get;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import jakarta.inject.Inject;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkus.test.junit.QuarkusTest;

@QuarkusTest
class PricesTest {
    // Beans get a new value a moment after it is stored, so a test waits for them.
    private static final WriteOptions AWAITING_BEANS = WriteOptions.DEFAULTS.awaitingBeans();

    @Inject
    ConfigStore store;

    @Inject
    Prices prices;

    @Test
    void aDiscountLowersThePrice() {
        assertEquals(200, prices.ofCoffeeMachine());

        store.put("shop.discount-percent", "20", AWAITING_BEANS);

        assertEquals(160, prices.ofCoffeeMachine());
    }

    @Test
    void aDiscountAbove100IsRejected() {
        assertThrows(Refused.class, () -> store.put("shop.discount-percent", "150"));

        assertEquals(200, prices.ofCoffeeMachine());
    }

    @Test
    void healthShowsTheLeaderAndTheCommitIndex() {
        get("/q/health").then().statusCode(200).body(containsString("leader"), containsString("commitIndex"));
    }

    // All tests share the store.
    @AfterEach
    void endTheDiscount() {
        store.delete("shop.discount-percent", AWAITING_BEANS);
    }
}
