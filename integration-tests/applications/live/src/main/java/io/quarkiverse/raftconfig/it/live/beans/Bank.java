package io.quarkiverse.raftconfig.it.live.beans;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;

@RegisterRestClient(configKey = "bank", baseUri = "http://127.0.0.1:1")
public interface Bank {
    @GET
    @Path("echo")
    Uni<String> echo();

    @GET
    @Path("slow")
    String slow();

    @GET
    @Path("rates")
    @Produces(MediaType.SERVER_SENT_EVENTS)
    Multi<String> rates();
}
