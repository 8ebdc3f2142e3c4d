package io.quarkiverse.raftconfig.rest.runtime;

import jakarta.ws.rs.core.Response;

import org.jboss.resteasy.reactive.server.core.ResteasyReactiveRequestContext;
import org.jboss.resteasy.reactive.server.spi.ServerRestHandler;

import io.quarkiverse.raftconfig.rest.access.AdminLogin;
import io.quarkiverse.raftconfig.rest.compat.RestInternals;

/**
 * Stands before the resources of the application, and rejects requests with the password of {@code admin}. Such a request has
 * passed the path policies. It gets here if a resource has the same path as an operation, or if a filter has changed its path.
 */
public final class AdminBarrier implements ServerRestHandler {
    @Override
    public void handle(ResteasyReactiveRequestContext request) {
        if (AdminLogin.identityOf(RestInternals.routingContext(request)) != null) {
            request.abortWith(Response.status(401).build());
        }
    }
}
