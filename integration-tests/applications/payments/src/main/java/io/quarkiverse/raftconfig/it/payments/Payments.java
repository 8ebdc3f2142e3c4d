package io.quarkiverse.raftconfig.it.payments;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.eclipse.microprofile.rest.client.inject.RestClient;

import io.quarkus.scheduler.Scheduled;

/** A service that knows nothing of the extension: it has a client and a job. */
@ApplicationScoped
@Path("/")
public class Payments {
    private final Bank bank;

    Payments(@RestClient Bank bank) {
        this.bank = bank;
    }

    @GET
    @Path("payments")
    public String pay() {
        return bank.name();
    }

    @Scheduled(every = "${sync.every}", delayed = "1m")
    void sync() {
        bank.name();
    }

    /** The banks are in the same process, so the tests need no other pod. */
    @GET
    @Path("banks/{name}")
    public String bank(@PathParam("name") String name) {
        return name;
    }

    @RegisterRestClient(configKey = "bank")
    public interface Bank {
        @GET
        String name();
    }
}
