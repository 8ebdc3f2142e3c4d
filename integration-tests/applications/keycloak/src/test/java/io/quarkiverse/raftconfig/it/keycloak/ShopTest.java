package io.quarkiverse.raftconfig.it.keycloak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;

/** With the settings of {@code docs/how-to/logins.md}, the tests of an application need no Keycloak. */
@QuarkusTest
@Tag("applications")
class ShopTest {
    @TestHTTPResource("/shop")
    @SuppressWarnings("NullAway.Init") // set by Quarkus
    URI shop;

    @Test
    void startsWithoutKeycloak() throws IOException, InterruptedException {
        assertThat(HttpClient.newHttpClient().send(HttpRequest.newBuilder(shop).build(), BodyHandlers.ofString()).body())
                .isEqualTo("Welcome: 0 % off");
    }
}
