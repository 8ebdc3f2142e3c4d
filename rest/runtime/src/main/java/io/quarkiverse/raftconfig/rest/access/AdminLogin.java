package io.quarkiverse.raftconfig.rest.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;

/**
 * Logs in the user {@code admin} with the setting {@code admin-password}, by HTTP Basic. It is not a mechanism of Quarkus,
 * because those apply to all routes of the application. Only requests to the API and the console take these steps:
 *
 * <pre>
 * {@link #takeCredentials} → the application's policies → {@link #hide} → its routes → {@link #show} → the API or the console
 * </pre>
 *
 * A request with any other credentials stays as it is, because the application may have a user of the same name.
 */
public final class AdminLogin {
    /** Makes a browser ask for the password. */
    public static final Map<String, String> CHALLENGE = Map.of("WWW-Authenticate",
            "Basic realm=\"raft-config\", charset=\"UTF-8\"");

    private static final String SCHEME = "Basic ";
    private static final String KEY = AdminLogin.class.getName();
    /** Stays after a reroute, when the request no longer has its credentials. */
    private static final String HAD_PASSWORD = KEY + ".hadPassword";

    private final byte @Nullable [] credentials;
    private final AdminIdentity identity;

    /**
     * @param password null if there is no such user
     * @param roles of administrators
     */
    public AdminLogin(@Nullable String password, Collection<String> roles) {
        this.credentials = password == null || PasswordSettings.isUndecoded(password) ? null
                : (AdminIdentity.NAME + ":" + password).getBytes(UTF_8);
        this.identity = new AdminIdentity(AdminIdentity.NAME, Set.copyOf(roles));
    }

    public boolean hasPassword() {
        return credentials != null;
    }

    /**
     * Returns whether the request has the password. If so, it removes all credentials from the request, so that the
     * application sees neither the password nor the session of another user.
     */
    boolean takeCredentials(RoutingContext request) {
        // The time of this comparison depends only on the length of its first argument.
        boolean hasPassword = credentials != null && MessageDigest.isEqual(sent(request), credentials);
        if (!hasPassword && request.get(HAD_PASSWORD) == null) {
            return false;
        }
        request.request().headers().remove(HttpHeaders.AUTHORIZATION).remove(HttpHeaders.COOKIE);
        request.put(KEY, identity).put(HAD_PASSWORD, true);
        return true;
    }

    /** Of any user. */
    static boolean sendsPassword(RoutingContext request) {
        String header = request.request().getHeader(HttpHeaders.AUTHORIZATION);
        return header != null && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
    }

    private static byte[] sent(RoutingContext request) {
        if (!sendsPassword(request)) {
            return new byte[0];
        }
        String header = request.request().getHeader(HttpHeaders.AUTHORIZATION);
        try {
            return Base64.getDecoder().decode(header.substring(SCHEME.length()).strip());
        } catch (IllegalArgumentException notBase64) {
            return new byte[0];
        }
    }

    /** Null unless {@link #takeCredentials} has accepted the request. */
    public static @Nullable SecurityIdentity identityOf(RoutingContext request) {
        return request.get(KEY);
    }

    /** Makes {@code admin} the user that Quarkus and the application see, if the request has that password. */
    public static void show(RoutingContext request) {
        SecurityIdentity accepted = identityOf(request);
        if (accepted != null) {
            QuarkusHttpUser.setIdentity(accepted, request);
        }
    }

    /** Makes such a request anonymous until {@link #show}. */
    public static void hide(RoutingContext request) {
        boolean mayHaveUser = request.user() != null || request.get(QuarkusHttpUser.DEFERRED_IDENTITY_KEY) != null;
        if (identityOf(request) == null || !mayHaveUser) {
            return;
        }
        if (request.user() instanceof QuarkusHttpUser user && !user.getSecurityIdentity().isAnonymous()) {
            // A policy may have added roles.
            request.put(KEY, user.getSecurityIdentity());
        }
        QuarkusHttpUser.setIdentity(AdminIdentity.ANONYMOUS, request);
    }

    /** Called when routing begins. After a reroute, the password counts only if the new path is ours too. */
    public static void forget(RoutingContext request) {
        if (identityOf(request) != null) {
            hide(request);
            request.remove(KEY);
        }
    }
}
