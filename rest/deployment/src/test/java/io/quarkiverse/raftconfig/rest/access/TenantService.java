package io.quarkiverse.raftconfig.rest.access;

import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;

import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

import io.quarkus.security.AuthenticationFailedException;
import io.quarkus.security.identity.IdentityProviderManager;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.security.identity.request.TrustedAuthenticationRequest;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.quarkus.vertx.http.runtime.security.ChallengeData;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticationMechanism;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** A service whose paths begin with the name of a tenant, so that they also match those of the API and the console. */
@Singleton
public class TenantService {
    /** The paths for which a route or a resource of this service has run. */
    final List<String> served = new CopyOnWriteArrayList<>();

    @Inject
    SecurityIdentity identity;

    void routes(@Observes Router router) {
        for (String path : List.of("/:tenant/", "/:tenant/console.js", "/:tenant/v1/status")) {
            router.get(path).handler(this::serve);
        }
        router.get("/orders").last().handler(this::serve);
        router.get("/early").order(-1).handler(this::serve);
        router.post().handler(this::serve);
    }

    private void serve(RoutingContext request) {
        served.add(request.normalizedPath());
        if (request.user() instanceof QuarkusHttpUser user) {
            request.response().putHeader("User", user.getSecurityIdentity().getPrincipal().getName());
        }
        var _ = request.end("of the service");
    }

    void filters(@Observes Filters filters) {
        filters.register(request -> {
            String target = request.request().getHeader("Reroute");
            if (request.request().getHeader("Blocked") != null) {
                var _ = request.response().setStatusCode(451).end();
            } else if (target != null && !target.equals(request.normalizedPath())) {
                request.reroute(target);
            } else {
                request.next();
            }
        }, 10);
    }

    @ServerRequestFilter(preMatching = true)
    void rewrite(ContainerRequestContext request) {
        String target = request.getHeaderString("Rewrite");
        if (target != null) {
            request.setRequestUri(URI.create(target));
        }
    }

    @ServerRequestFilter
    @Nullable
    Response requireUser(ContainerRequestContext request) {
        boolean hasUser = request.getSecurityContext().getUserPrincipal() != null && !identity.isAnonymous();
        String role = request.getHeaderString("Role");
        return hasUser && (role == null || identity.hasRole(role)) ? null : Response.status(418).build();
    }

    @Path("/{tenant}/v1/applications")
    public static class Applications {
        private final TenantService service;

        Applications(TenantService service) {
            this.service = service;
        }

        @GET
        public String list(RoutingContext request) {
            service.served.add(request.normalizedPath());
            return "of the service";
        }
    }

    /** Expects a gateway that has logged the user in, and fails each request without its header. */
    @Singleton
    public static class GatewayLogin implements HttpAuthenticationMechanism {
        @Override
        public Uni<SecurityIdentity> authenticate(RoutingContext request, IdentityProviderManager identities) {
            String user = request.request().getHeader("User");
            return user == null ? Uni.createFrom().failure(new AuthenticationFailedException())
                    : identities.authenticate(new TrustedAuthenticationRequest(user));
        }

        @Override
        public Uni<ChallengeData> getChallenge(RoutingContext request) {
            return Uni.createFrom().item(new ChallengeData(401, "WWW-Authenticate", "Gateway"));
        }
    }
}
