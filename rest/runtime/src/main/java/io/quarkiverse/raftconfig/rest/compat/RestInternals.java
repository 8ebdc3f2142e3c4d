package io.quarkiverse.raftconfig.rest.compat;

import java.util.Arrays;
import java.util.concurrent.Executor;

import org.jboss.resteasy.reactive.server.core.ResteasyReactiveRequestContext;
import org.jboss.resteasy.reactive.server.spi.ServerRequestContext;

import io.vertx.ext.web.RoutingContext;

/** The calls of Quarkus REST's internals that the HTTP API needs because its SPI has no such method. */
public final class RestInternals {
    private RestInternals() {
    }

    public static RoutingContext routingContext(ServerRequestContext request) {
        return of(request).serverRequest().unwrap(RoutingContext.class);
    }

    /** Whether a filter has opened or replaced the body. */
    public static boolean hasBody(ServerRequestContext request) {
        return of(request).hasInputStream();
    }

    /** @param executor for all further filters, also those of the response */
    public static void continueOn(ServerRequestContext request, Executor executor) {
        of(request).suspend();
        of(request).resume(executor);
    }

    /** Otherwise the request keeps the arguments of its resource method until the response has ended. */
    public static void forgetParameters(ServerRequestContext request) {
        of(request).setRequestEntity(null);
        Arrays.fill(of(request).getParameters(), null);
    }

    private static ResteasyReactiveRequestContext of(ServerRequestContext request) {
        return (ResteasyReactiveRequestContext) request;
    }
}
