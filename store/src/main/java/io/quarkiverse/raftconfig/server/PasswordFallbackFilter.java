package io.quarkiverse.raftconfig.server;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

import io.quarkiverse.raftconfig.rest.access.PlainHttp;
import io.quarkus.oidc.OidcConfigurationMetadata;
import io.quarkus.oidc.runtime.TenantConfigBean;
import io.quarkus.oidc.runtime.TenantConfigContext;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.quarkus.vertx.http.runtime.security.SecurityHandlerPriorities;
import io.smallrye.config.SmallRyeConfig;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;

/**
 * Asks a browser for a password while the OpenID provider is down. Quarkus would send it to the provider anyway or, if that has
 * been down since the start, fail with 503. A session that is still valid continues.
 */
@Singleton
final class PasswordFallbackFilter {
    private static final String CONSOLE = "/raft-config/";
    private static final long PROBE_TIMEOUT_MILLIS = 3000;

    private final TenantConfigBean tenants;
    private final PlainHttp plainHttp;
    private CompletableFuture<Boolean> probe = CompletableFuture.completedFuture(true);

    PasswordFallbackFilter(TenantConfigBean tenants, PlainHttp plainHttp) {
        this.tenants = tenants;
        this.plainHttp = plainHttp;
    }

    void register(@Observes Filters filters, SmallRyeConfig config) {
        if (LoginCheck.hasUsers(config) && config.getValue(LoginCheck.HAS_PROVIDER, Boolean.class)) {
            // Before AdminLogin, which removes its header.
            filters.register(this::filter, SecurityHandlerPriorities.AUTHENTICATION + 2);
        }
    }

    private void filter(RoutingContext request) {
        if (!request.normalizedPath().equals(CONSOLE) || request.request().getHeader("Authorization") != null
                || plainHttp.exposesLogin(request.request())) {
            request.next();
            return;
        }
        Future.fromCompletionStage(maySendToProvider(), request.vertx().getOrCreateContext()).onSuccess(maySend -> {
            request.addHeadersEndHandler(ending -> {
                HttpServerResponse response = request.response();
                if (response.getStatusCode() == 503 || (response.getStatusCode() == 302 && !maySend)) {
                    response.setStatusCode(401).headers().remove("Location").remove("Retry-After")
                            .set("WWW-Authenticate", "Basic realm=\"store\"");
                }
            });
            request.next();
        });
    }

    /** Never fails. Requests share a probe in progress, so that callers without a login can't flood the provider. */
    private synchronized CompletableFuture<Boolean> maySendToProvider() {
        TenantConfigContext tenant = tenants.getDefaultTenant();
        if (!tenant.ready()) {
            // Quarkus itself asks the provider then.
            return CompletableFuture.completedFuture(true);
        }
        if (probe.isDone()) {
            OidcConfigurationMetadata provider = tenant.getOidcMetadata();
            // The client of Quarkus has the trust store and the proxy for this provider.
            probe = tenant.getOidcProviderClient().getWebClient()
                    .getAbs(Objects.requireNonNullElse(provider.getJsonWebKeySetUri(), provider.getAuthorizationUri()))
                    .timeout(PROBE_TIMEOUT_MILLIS).send()
                    .map(response -> response.statusCode() < 500).onFailure().recoverWithItem(false)
                    .subscribeAsCompletionStage();
        }
        return probe;
    }
}
