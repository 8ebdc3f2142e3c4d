package io.quarkiverse.raftconfig.it.live;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

@RegisterRestClient(configKey = "stock")
public interface Stock {
    @GET
    @Path("level")
    String level();
}
