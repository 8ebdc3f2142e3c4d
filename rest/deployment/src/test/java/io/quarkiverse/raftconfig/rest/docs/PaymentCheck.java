package io.quarkiverse.raftconfig.rest.docs;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;

import io.quarkiverse.raftconfig.LiveValue;
import io.smallrye.health.api.HealthGroup;

@HealthGroup("trial")
@ApplicationScoped
public class PaymentCheck implements HealthCheck {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @Inject
    @ConfigProperty(name = "payments.url")
    LiveValue<URI> url;

    @Inject
    @ConfigProperty(name = "payments.timeout", defaultValue = "2s")
    LiveValue<Duration> timeout;

    @Override
    public HealthCheckResponse call() {
        HttpRequest request = HttpRequest.newBuilder(url.get()).timeout(timeout.get()).build();
        try {
            int status = HTTP.send(request, BodyHandlers.discarding()).statusCode();
            return HealthCheckResponse.named("payments").status(status == 200).build();
        } catch (IOException | InterruptedException e) {
            return HealthCheckResponse.down("payments");
        }
    }
}
