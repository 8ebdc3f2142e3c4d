package io.quarkiverse.raftconfig.it.console;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

import io.quarkus.cache.CacheResult;

/** Gives the application a REST client and a cache, whose settings the console shows. Nothing calls it. */
@RegisterRestClient(configKey = "bank")
public interface Bank {
    @GET
    @Path("rates")
    @CacheResult(cacheName = "rates")
    String rates();
}
