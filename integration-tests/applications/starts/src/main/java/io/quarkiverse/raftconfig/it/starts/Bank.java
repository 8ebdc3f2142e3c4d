package io.quarkiverse.raftconfig.it.starts;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.rest.client.annotation.ClientHeaderParam;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/** A client of {@link Probes}. */
@RegisterRestClient(configKey = "bank")
public interface Bank {

    @GET
    @Path("echo")
    @ClientHeaderParam(name = "Crop", value = "${farm.crop}")
    @ClientHeaderParam(name = "Soil", value = "${tried.soil}", required = false)
    String crop();
}
