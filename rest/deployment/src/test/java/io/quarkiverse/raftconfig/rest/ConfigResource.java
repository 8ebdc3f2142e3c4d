package io.quarkiverse.raftconfig.rest;

import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import org.eclipse.microprofile.config.Config;

import io.quarkiverse.raftconfig.ConfigStore;

/** Reads the configuration of the application, and changes it. */
@Path("/config/{name}")
public class ConfigResource {
    @Inject
    Config config;

    @Inject
    ConfigStore store;

    @PUT
    public void put(@PathParam("name") String name, String value) {
        store.put(name, value);
    }

    @DELETE
    public void delete(@PathParam("name") String name) {
        store.delete(name);
    }

    @GET
    public String value(@PathParam("name") String name) {
        return config.getOptionalValue(name, String.class).orElse("(none)");
    }
}
