package io.quarkiverse.raftconfig.it.live.beans;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/** Quarkus builds it for each request, with or without the setting {@code live}. */
@RequestScoped
@RegisterRestClient(configKey = "courier")
public interface Courier {
    @GET
    @Path("echo")
    String echo();
}
