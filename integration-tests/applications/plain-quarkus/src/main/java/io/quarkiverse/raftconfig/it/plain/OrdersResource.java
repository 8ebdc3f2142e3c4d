package io.quarkiverse.raftconfig.it.plain;

import java.util.Map;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

/** Shows what the application has read, as JSON. */
@Path("/")
public class OrdersResource {
    @Inject
    Orders orders;

    @GET
    public Map<String, Object> read() {
        return Map.of("texts", orders.texts(), "fees", orders.fees(), "tags", orders.tags());
    }
}
