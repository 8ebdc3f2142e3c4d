package com.acme.orders;

import static io.restassured.RestAssured.when;

import org.junit.jupiter.api.Test;

import io.quarkus.test.junit.QuarkusIntegrationTest;

/** Starts the packaged service. With the profile archive, the archive of classes has all that this test makes it load. */
@QuarkusIntegrationTest
class PriceResourceIT {

    @Test
    void answers() {
        when().get("/price").then().statusCode(200);
    }
}
