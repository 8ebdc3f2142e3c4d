package io.quarkiverse.raftconfig.it.orders;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.ServerErrorException;
import jakarta.ws.rs.ServiceUnavailableException;
import jakarta.ws.rs.core.Response.Status;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.ConfigScoped;

/** Asks a bank, for the demo. The shop knows neither of these properties. */
@ConfigScoped
@Path("/orders/payments")
public class Payments {
    @ConfigProperty(name = "bank.url")
    Optional<URI> url;

    @ConfigProperty(name = "bank.timeout", defaultValue = "5s")
    Duration timeout;

    @POST
    public void pay() throws IOException {
        var bank = (HttpURLConnection) url.orElseThrow(ServiceUnavailableException::new).toURL().openConnection();
        bank.setReadTimeout(Math.toIntExact(timeout.toMillis()));
        try {
            if (bank.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new ServerErrorException(Status.BAD_GATEWAY);
            }
        } finally {
            bank.disconnect();
        }
    }
}
