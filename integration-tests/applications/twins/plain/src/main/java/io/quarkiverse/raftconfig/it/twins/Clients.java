package io.quarkiverse.raftconfig.it.twins;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.client.ClientRequestContext;
import jakarta.ws.rs.client.ClientRequestFilter;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.rest.client.annotation.RegisterProvider;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.eclipse.microprofile.rest.client.inject.RestClient;

import io.quarkus.rest.client.reactive.Url;

/** REST clients and filters. The server of the test returns the path and the header {@code Tenant}. */
@Singleton
class Clients implements Shapes {

    @Inject
    @RestClient
    Patient patient;

    @Inject
    @RestClient
    Anywhere anywhere;

    @Inject
    @RestClient
    Filtered filtered;

    @Inject
    @RestClient
    PerRequest perRequest;

    @Inject
    Farewell farewell;

    @Inject
    HttpHeaders request;

    @Override
    public void behavior(Report report) {
        report.add("patient.path", patient::call);
        report.add("anywhere.tenant", () -> anywhere.call(ConfigProvider.getConfig().getValue("server.url", String.class)));
        report.add("filter.tenant", filtered::call);
        report.add("per-request.path", perRequest::call);
        report.add("farewell.path", farewell::call);
        report.add("stamp.text", () -> request.getHeaderString("Stamp"));
    }

    /** Deployed with {@code read-timeout=-1}, which the checks of writes reject. */
    @RegisterRestClient(configKey = "patient")
    public interface Patient {
        @GET
        String call();
    }

    /** Deployed with a placeholder as its address. */
    @RegisterRestClient(configKey = "anywhere")
    public interface Anywhere {
        @GET
        String call(@Url String url);
    }

    @RegisterRestClient(configKey = "filtered")
    @RegisterProvider(Tenant.class)
    public interface Filtered {
        @GET
        String call();
    }

    @Dependent
    public static class Tenant implements ClientRequestFilter {
        @ConfigProperty(name = "filter.tenant")
        String tenant;

        @Override
        public void filter(ClientRequestContext request) {
            request.getHeaders().add("Tenant", tenant);
        }
    }

    @RequestScoped
    @RegisterRestClient(configKey = "per-request")
    public interface PerRequest {
        @GET
        String call();
    }

    @RegisterRestClient(configKey = "registry")
    public interface Registry {
        @GET
        String call();
    }

    /** Needs its client while the application stops. */
    @Singleton
    static class Farewell {
        @Inject
        @RestClient
        Registry registry;

        String call() {
            return registry.call();
        }

        @PreDestroy
        void deregister() {
            Report.log("farewell to " + registry.call());
        }
    }

    /** Quarkus asks for it before the store is open. */
    @Provider
    public static class Stamp implements ContainerRequestFilter {
        @ConfigProperty(name = "stamp.text")
        String text;

        @Override
        public void filter(ContainerRequestContext request) {
            request.getHeaders().putSingle("Stamp", text);
        }
    }
}
