package io.quarkiverse.raftconfig.it.console;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Keeps the value that it got at its first request, until a restart. */
@Path("receipt")
public class Receipt {
    private final String thanks;

    @Inject
    public Receipt(@ConfigProperty(name = "receipt.thanks", defaultValue = "Thank you") String thanks) {
        this.thanks = thanks;
    }

    @GET
    public String thanks() {
        return thanks;
    }
}
