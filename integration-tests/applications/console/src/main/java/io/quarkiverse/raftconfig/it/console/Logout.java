package io.quarkiverse.raftconfig.it.console;

import java.net.URI;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.security.FormAuthenticationMechanism;

/** Ends the login with the form. */
@Path("logout")
public class Logout {
    private final SecurityIdentity identity;

    @Inject
    public Logout(SecurityIdentity identity) {
        this.identity = identity;
    }

    @GET
    public Response logOut() {
        FormAuthenticationMechanism.logout(identity);
        return Response.seeOther(URI.create("/login.html")).build();
    }
}
