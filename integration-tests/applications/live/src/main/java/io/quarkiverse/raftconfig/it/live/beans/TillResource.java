package io.quarkiverse.raftconfig.it.live.beans;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.rest.client.inject.RestClient;

import io.smallrye.mutiny.Uni;

/** Written without a thought of changes. Its methods run on event loops. */
@Path("till")
public class TillResource {
    private final int debit;
    private final int credit;
    private final Bank bank;

    TillResource(@ConfigProperty(name = "till.debit", defaultValue = "0") int debit,
            @ConfigProperty(name = "till.credit", defaultValue = "0") int credit, @RestClient Bank bank) {
        this.debit = debit;
        this.credit = credit;
        this.bank = bank;
    }

    @GET
    @Path("pay")
    public Uni<String> pay() {
        return bank.echo().map(answer -> debit + " " + credit + " " + answer);
    }
}
