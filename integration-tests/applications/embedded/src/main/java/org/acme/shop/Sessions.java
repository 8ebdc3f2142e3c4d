package org.acme.shop;

import jakarta.ws.rs.container.ContainerRequestContext;

import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/** A filter for all requests, which asks the database about those that have a session. */
public class Sessions {
    private final Database database;

    Sessions(Database database) {
        this.database = database;
    }

    @ServerRequestFilter
    void lookUp(ContainerRequestContext request) throws InterruptedException {
        if (request.getHeaderString("Session") != null) {
            database.query();
        }
    }
}
