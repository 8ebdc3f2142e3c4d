package io.quarkiverse.raftconfig.it.secured;

import jakarta.validation.constraints.Max;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.ConfigScoped;

/** Accepts messages of the bank that have the current token. */
@ConfigScoped
@Path("payments")
public class Payments {
    private final String token;

    // For the checks that find a field or a class by its name, in PackagedIT.
    @ConfigProperty(name = "bank.retries", defaultValue = "3")
    @Max(10)
    int retries;

    @ConfigProperty(name = "bank.receiver", defaultValue = "java.lang.String")
    @SuppressWarnings("rawtypes") // The type of a bean can't have a wildcard.
    Class receiver = String.class;

    Payments(@ConfigProperty(name = "payments.token", defaultValue = "first") String token) {
        this.token = token;
    }

    @GET
    public boolean accepts(@HeaderParam("Bank-Token") String presented) {
        return token.equals(presented);
    }
}
