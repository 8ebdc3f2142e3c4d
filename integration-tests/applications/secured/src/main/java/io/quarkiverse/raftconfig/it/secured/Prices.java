package io.quarkiverse.raftconfig.it.secured;

import jakarta.inject.Inject;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.smallrye.mutiny.Uni;

/** Changes prices for its callers, and returns who has changed them. */
@Path("prices")
public class Prices {
    private final ConfigStore store;
    private final ReactiveConfigStore reactive;

    @Inject
    public Prices(ConfigStore store, ReactiveConfigStore reactive) {
        this.store = store;
        this.reactive = reactive;
    }

    @PUT
    @Path("{product}")
    public String change(@PathParam("product") String product, String price) {
        return store.put("pricing." + product, price).modifiedBy();
    }

    @PUT
    @Path("{product}/reactive")
    public Uni<String> changeReactively(@PathParam("product") String product, String price) {
        return reactive.put("pricing." + product, price).map(Property::modifiedBy);
    }
}
