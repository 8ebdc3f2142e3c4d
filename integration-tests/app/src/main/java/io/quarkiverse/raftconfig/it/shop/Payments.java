package io.quarkiverse.raftconfig.it.shop;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.ServerErrorException;
import jakarta.ws.rs.core.Response.Status;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.LiveValue;

/**
 * Passes payments on to a payment service. Its address and the rest can change at any time; without an address, there is none.
 */
@ConfigScoped
@Path("/shop/payments")
public class Payments {
    private final HttpClient http;

    private final Optional<URI> address;
    private final Duration timeout;
    private final LiveValue<Integer> receiptBytesMax;

    @Inject
    Payments(HttpClient http, @ConfigProperty(name = "shop.payment.address") Optional<URI> address,
            @ConfigProperty(name = "shop.payment.timeout", defaultValue = "5s") Duration timeout,
            @ConfigProperty(name = "shop.payment.receipt-bytes-max", defaultValue = "1000") LiveValue<Integer> receiptBytesMax) {
        this.http = http;
        this.address = address;
        this.timeout = timeout;
        this.receiptBytesMax = receiptBytesMax;
    }

    /** One for all instances of this bean. The first payment creates it. */
    @Produces
    @ApplicationScoped
    static HttpClient http() {
        return HttpClient.newHttpClient();
    }

    /** @return the receipt */
    @POST
    public String pay(String customer) throws IOException, InterruptedException {
        URI service = address
                .orElseThrow(() -> new ServerErrorException("the shop has no payment service", Status.SERVICE_UNAVAILABLE));
        // The room for the receipt is reserved first: nobody should pay without one.
        byte[] receipt = new byte[receiptBytesMax.get()];
        try {
            HttpResponse<InputStream> response = http.send(HttpRequest.newBuilder(service).timeout(timeout)
                    .POST(BodyPublishers.ofString(customer)).build(), BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                int length = body.readNBytes(receipt, 0, receipt.length);
                if (response.statusCode() != 200) {
                    throw new ServerErrorException("the payment service answered " + response.statusCode(), Status.BAD_GATEWAY);
                }
                return new String(receipt, 0, length, StandardCharsets.UTF_8);
            }
        } catch (HttpTimeoutException e) {
            throw new ServerErrorException("the payment service did not answer in time", Status.GATEWAY_TIMEOUT, e);
        }
    }
}
