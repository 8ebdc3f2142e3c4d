package io.quarkiverse.raftconfig.rest;

import java.io.InputStream;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import jakarta.ws.rs.NameBinding;

import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveContainerRequestContext;
import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveContainerRequestFilter;
import org.jboss.resteasy.reactive.server.spi.ServerRequestContext;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.compat.RestInternals;
import io.quarkiverse.raftconfig.rest.http.FilterThreads;
import io.quarkiverse.raftconfig.rest.http.MemoryClaim;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.vertx.ext.web.RoutingContext;

/**
 * The first filter of Quarkus REST for requests to this API. It rejects a request that {@link RequestFilter} has not seen,
 * because Vert.x and Quarkus REST do not agree on the meaning of every path.
 * <p>
 * It then waits for the body, so that the filters of the application can read it. If those may block, it moves the request to
 * one of the {@link FilterThreads}. Quarkus REST would take a worker of the application, also to read a body above 10 KB, and
 * all of those may be blocked.
 * <p>
 * {@link RequestFilter} can't wait for the body itself, because Quarkus REST fails for a request of HTTP/2 that has ended.
 */
public class FirstRestFilter implements ResteasyReactiveContainerRequestFilter {
    private static final String STEPS = FirstRestFilter.class.getName();
    private static final String REQUEST = STEPS + ".request";

    /** Binds this filter to {@link ApiResource}. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    public @interface Bound {
    }

    private record Steps(Supplier<@Nullable CompletionStage<InputStream>> body, MemoryClaim memory, boolean needsWorker) {
    }

    /** @param body begins to read; returns null if there is nothing to read */
    static void prepare(RoutingContext context, Supplier<@Nullable CompletionStage<InputStream>> body, MemoryClaim memory,
            boolean needsWorker) {
        context.put(STEPS, new Steps(body, memory, needsWorker));
    }

    @Override
    public void filter(ResteasyReactiveContainerRequestContext filtered) {
        ServerRequestContext request = filtered.getServerRequestContext();
        RoutingContext context = RestInternals.routingContext(request);
        Steps steps = context.get(STEPS);
        if (steps == null) {
            UnreadBody.skip(context, false);
            filtered.abortWith(Responses.withoutHeaders(Route.noSuchPath("").response()));
            return;
        }
        context.put(REQUEST, request);
        // A filter of the application may reject the request, so that no operation releases the memory.
        request.registerCompletionCallback(failure -> steps.memory.releaseUnlessRunning());
        CompletionStage<InputStream> body = RestInternals.hasBody(request) ? null : steps.body.get();
        if (body != null) {
            filtered.suspend();
            var _ = body.thenAccept(bytes -> {
                filtered.setEntityStream(bytes);
                filtered.resume();
            });
        }
    }

    /** The second filter. Quarkus REST keeps an executor for the response only if it gets it from within a filter. */
    public static class ToWorker implements ResteasyReactiveContainerRequestFilter {
        private final FilterThreads threads = new FilterThreads();

        @Override
        public void filter(ResteasyReactiveContainerRequestContext filtered) {
            ServerRequestContext request = filtered.getServerRequestContext();
            RoutingContext context = RestInternals.routingContext(request);
            if (!context.<Steps> get(STEPS).needsWorker) {
                return;
            }
            Executor executor = threads.admit(Caller.of(context).account(), Route.isRead(context.request()));
            if (executor == null) {
                filtered.abortWith(Responses.withoutHeaders(Problem.filtersBlocked().response()));
            } else {
                RestInternals.continueOn(request, executor);
            }
        }
    }

    /** Called when the operation has the body, so that its memory is free as soon as the operation has parsed it. */
    static void releaseBody(RoutingContext context) {
        ServerRequestContext request = context.remove(REQUEST);
        if (request != null) {
            RestInternals.forgetParameters(request);
        }
    }
}
