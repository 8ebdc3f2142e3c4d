package io.quarkiverse.raftconfig.it.shop;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.is;

import jakarta.inject.Inject;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkus.test.junit.QuarkusTest;

/** The example of docs/how-to/testing-your-application.md. */
@QuarkusTest
class DiscountTest {
    @Inject
    ConfigStore store;

    @BeforeEach
    void giveDiscount() {
        store.put("shop.discount-percent", "20");
    }

    @AfterEach
    void endDiscount() {
        store.delete("shop.discount-percent");
    }

    @Test
    void isPartOfTheQuote() {
        given().queryParam("item", "espresso-cup").queryParam("quantity", 2)
                .when().get("/shop/quote")
                .then().statusCode(200).body("discount", is(5.00f));
    }
}
