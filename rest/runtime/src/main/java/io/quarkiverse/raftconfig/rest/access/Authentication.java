package io.quarkiverse.raftconfig.rest.access;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkus.security.AuthenticationException;
import io.quarkus.security.AuthenticationRedirectException;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.security.ChallengeData;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticator;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;

/**
 * Authenticates callers with the mechanism that the application has, unless {@link AdminLogin} has done so. It works with and
 * without {@code quarkus.http.auth.proactive}.
 */
@Singleton
public final class Authentication {
    private static final String LOGGED = Authentication.class.getName() + ".logged";

    private final Roles roles;
    private final AdminLogin admin;
    private final PlainHttp plainHttp;
    private final UnauthenticatedLog unauthenticated = new UnauthenticatedLog(
            CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES, Runnable::run));

    public Authentication(Roles roles, AdminLogin admin, PlainHttp plainHttp) {
        this.roles = roles;
        this.admin = admin;
        this.plainHttp = plainHttp;
    }

    /** As {@link PlainHttp#exposesLogin}. */
    public boolean exposesLogin(RoutingContext request) {
        return plainHttp.exposesLogin(request.request());
    }

    @PreDestroy
    void stop() {
        unauthenticated.endMinute();
    }

    /** Whether nobody can log in. */
    public boolean isClosed(RoutingContext request) {
        return !admin.hasPassword() && !hasSecurity(request);
    }

    private static boolean hasSecurity(RoutingContext request) {
        return request.get(HttpAuthenticator.class.getName()) != null;
    }

    /**
     * Returns whether the request has the password of {@code admin}. Another password is logged with the response, unless the
     * application has accepted it. Only the response shows that, because the application's login may reject a request before
     * it gets to us.
     *
     * @param isPage whether this is the page of the console, which may be served in spite of a wrong password
     */
    public boolean takeAdminPassword(RoutingContext request, boolean isPage) {
        if (admin.takeCredentials(request)) {
            return true;
        }
        if (AdminLogin.sendsPassword(request)) {
            request.addHeadersEndHandler(ending -> {
                int status = request.response().getStatusCode();
                boolean isServed = status < 300 || status == 304;
                if (!hasUser(request) && (isPage || !isServed)) {
                    logOnce(request);
                }
            });
        }
        return false;
    }

    private static boolean hasUser(RoutingContext request) {
        return request.user() instanceof QuarkusHttpUser user && !user.getSecurityIdentity().isAnonymous();
    }

    private void logOnce(RoutingContext context) {
        if (context.get(LOGGED) == null) {
            context.put(LOGGED, true);
            HttpServerRequest request = context.request();
            SocketAddress address = request.remoteAddress();
            unauthenticated.log(address == null ? "" : address.hostAddress(),
                    request.method() + " " + RequestChecks.printable(request.path()));
        }
    }

    /** For an API without security: a caller with all rights, and a name if Quarkus has authenticated the request. */
    public static Caller optional(RoutingContext request) {
        return Caller.of(request.user() instanceof QuarkusHttpUser user ? user.getSecurityIdentity() : null, null);
    }

    /**
     * Calls one of the two on the thread of the request; or neither, if it redirects the caller to a login page.
     *
     * @param redirects whether it may do so. Programs take a redirect for success
     * @param authenticated gets the caller
     * @param rejected gets the error to return
     */
    public void authenticate(RoutingContext request, boolean redirects, Consumer<Caller> authenticated,
            Consumer<Problem> rejected) {
        // Otherwise Quarkus would respond to invalid credentials itself, without a body.
        request.put(QuarkusHttpUser.AUTH_FAILURE_HANDLER, (BiConsumer<RoutingContext, Throwable>) (context, failure) -> {
        });
        Context context = request.vertx().getOrCreateContext();
        SecurityIdentity ofAdmin = AdminLogin.identityOf(request);
        Uni<SecurityIdentity> login = ofAdmin == null ? QuarkusHttpUser.getSecurityIdentity(request, null)
                : Uni.createFrom().item(ofAdmin);
        login.subscribe().with(identity -> on(context, () -> {
            if (identity == null || identity.isAnonymous()) {
                challenge(request, redirects, context, rejected);
            } else {
                authenticated.accept(Caller.of(identity, roles));
            }
        }), failure -> on(context, () -> {
            if (redirects && failure instanceof AuthenticationRedirectException redirect) {
                redirect(request, redirect.getCode(), Map.of("Location", redirect.getRedirectUri()));
            } else if (!isUnavailable(failure)) {
                challenge(request, redirects, context, rejected);
            } else {
                rejected.accept(problem(failure));
            }
        }));
    }

    /** The problem for an authentication that has failed, without a challenge. */
    public static Problem problem(Throwable failure) {
        if (!isUnavailable(failure)) {
            return Problem.unauthorized(Map.of());
        }
        RaftConfigLog.LOG.credentialsNotChecked(failure);
        return Problem.authenticationUnavailable();
    }

    /** Whether the credentials were not checked, for instance because the identity provider can't be reached. */
    private static boolean isUnavailable(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException || cause instanceof TimeoutException) {
                return true;
            }
        }
        return !(failure instanceof AuthenticationException);
    }

    /**
     * Logs a request without valid credentials, and tells the caller where to log in. Removes what the mechanism has put into
     * the response to lead the user to a
     * login page, and back to this request.
     */
    public void beforeRejection(RoutingContext request, Problem problem) {
        if (problem.is(401)) {
            logOnce(request);
            offerLogin(problem);
        }
        request.response().headers().remove("Location");
        List.copyOf(request.request().cookies()).forEach(it -> request.response().removeCookies(it.getName(), false));
    }

    private static void offerLogin(Problem problem) {
        Config config = ConfigProvider.getConfig();
        config.getOptionalValue("quarkus.raft-config.login.client-id", String.class)
                .ifPresent(client -> config.getOptionalValue("quarkus.raft-config.login.issuer", String.class)
                        .or(() -> config.getOptionalValue("quarkus.oidc.auth-server-url", String.class))
                        .ifPresent(issuer -> problem.offerLogin(issuer, client,
                                config.getOptionalValues("quarkus.raft-config.login.scopes", String.class).orElse(List.of()),
                                config.getOptionalValue("quarkus.raft-config.login.audience", String.class).orElse(null))));
    }

    private void challenge(RoutingContext request, boolean redirects, Context context, Consumer<Problem> rejected) {
        HttpAuthenticator authenticator = request.get(HttpAuthenticator.class.getName());
        Uni<ChallengeData> challenge = authenticator == null ? Uni.createFrom().nullItem()
                : authenticator.getChallenge(request);
        challenge.subscribe().with(data -> on(context, () -> {
            boolean redirected = data != null && data.status >= 300 && data.status < 400;
            if (redirected && redirects) {
                redirect(request, data.status, data.getHeaders());
            } else if (isClosed(request)) {
                rejected.accept(Problem.withoutLogin());
            } else if (exposesLogin(request)) {
                rejected.accept(Problem.withoutTls());
            } else if (admin.hasPassword() && (data == null || data.getHeaders().isEmpty())) {
                rejected.accept(Problem.unauthorized(AdminLogin.CHALLENGE));
            } else {
                rejected.accept(Problem.unauthorized(data == null || redirected ? Map.of() : data.getHeaders()));
            }
        }), failure -> on(context, () -> rejected.accept(redirects ? problem(failure) : Problem.unauthorized(Map.of()))));
    }

    private static void redirect(RoutingContext request, int status, Map<? extends CharSequence, String> headers) {
        headers.forEach(request.response()::putHeader);
        request.response().putHeader("Cache-Control", "no-store").setStatusCode(status).end();
        request.request().resume();
    }

    @SuppressWarnings("ReferenceEquality")
    private static void on(Context context, Runnable task) {
        if (Vertx.currentContext() == context) {
            task.run();
        } else {
            context.runOnContext(now -> task.run());
        }
    }
}
