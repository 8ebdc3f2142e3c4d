package io.quarkiverse.raftconfig.it.twins;

import java.util.concurrent.atomic.AtomicInteger;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/** Providers that Quarkus REST asks for before the store is open. Each adds its value to the request. */
@Singleton
class Doors implements Shapes {
    @Inject
    HttpHeaders request;

    @Override
    public void behavior(Report report) {
        report.add("door.code", () -> request.getHeaderString("Code"));
        report.add("door.guard", () -> request.getHeaderString("Guard"));
        report.add("door.frame", () -> request.getHeaderString("Frame"));
    }

    @Override
    public void state(Report report) {
        report.add("door.visits", () -> request.getHeaderString("Visits"));
    }

    public static class Keypad {
        @ConfigProperty(name = "door.code", defaultValue = "main")
        String code;

        @ServerRequestFilter
        public void filter(ContainerRequestContext request) {
            request.getHeaders().putSingle("Code", code);
        }
    }

    /** It has something to lose. */
    @Provider
    public static class Guard implements ContainerRequestFilter {
        private final AtomicInteger visits = new AtomicInteger();
        @ConfigProperty(name = "door.guard", defaultValue = "main")
        String name;

        @Override
        public void filter(ContainerRequestContext request) {
            request.getHeaders().putSingle("Guard", name);
            if (request.getUriInfo().getPath().equals("/state")) {
                request.getHeaders().putSingle("Visits", String.valueOf(visits.incrementAndGet()));
            }
        }
    }

    /** Quarkus REST also calls it before the store is open. */
    @Provider
    public static class Frame implements DynamicFeature {
        @ConfigProperty(name = "door.frame", defaultValue = "main")
        String color;

        @Override
        public void configure(ResourceInfo resource, FeatureContext context) {
            context.register(new Paint(color));
        }
    }

    public record Paint(String color) implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            request.getHeaders().putSingle("Frame", color);
        }
    }
}
