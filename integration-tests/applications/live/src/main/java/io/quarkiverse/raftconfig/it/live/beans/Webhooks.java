package io.quarkiverse.raftconfig.it.live.beans;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

import io.quarkus.rest.client.reactive.Url;

/** It is deployed with an address and a timeout that a write would be rejected for. */
@RegisterRestClient(configKey = "webhooks")
public interface Webhooks {
    @GET
    @Path("echo")
    String echo(@Url String address);
}
