package io.quarkiverse.raftconfig.rest.access;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;

import io.quarkus.security.Authenticated;

/** Routes of an application for all its users. One lies below the path of the console. */
@Path("/")
@Authenticated
public class AccountResource {
    static final String[] PATHS = { "/account", "/raft-config/account", "/raft-config/v1/../../account",
            "/raft-config/v1/%2e%2e/%2e%2e/account", "/raft-config/console.js/../account" };

    @GET
    @Path("account")
    public String name(@Context SecurityContext caller) {
        return caller.getUserPrincipal().getName();
    }

    @GET
    @Path("raft-config/account")
    public String nameBesideTheConsole(@Context SecurityContext caller) {
        return name(caller);
    }
}
