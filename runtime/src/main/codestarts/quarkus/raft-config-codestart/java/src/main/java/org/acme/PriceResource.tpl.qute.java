{#if input.selected-extensions-ga.contains('io.quarkiverse.raftconfig:quarkus-raft-config-embedded') || input.selected-extensions-ga.contains('io.quarkus:quarkus-rest') || input.selected-extensions-ga.contains('io.quarkus:quarkus-rest-jackson') || input.selected-extensions-ga.contains('io.quarkus:quarkus-rest-jsonb') || input.selected-extensions-ga.contains('io.quarkus:quarkus-resteasy') || input.selected-extensions-ga.contains('io.quarkus:quarkus-resteasy-jackson') || input.selected-extensions-ga.contains('io.quarkus:quarkus-resteasy-jsonb')}
package org.acme;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

@Path("/price")
public class PriceResource {
    @Inject
    Prices prices;

    @GET
    public String price() {
        return "A coffee machine costs " + prices.ofCoffeeMachine() + " EUR.";
    }
}
{#else}<SKIP>{/if}