package io.quarkiverse.raftconfig.rest;

import java.net.URI;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;

/**
 * Detects changes that a page of another site sends through a user's browser. The browser adds the cookies or the password of
 * the user, so that such a request looks like one of the user. Programs other than browsers don't send these headers.
 */
final class CrossSiteRequests {
    private static final Set<HttpMethod> READS = Set.of(HttpMethod.GET, HttpMethod.HEAD);
    /** What a browser sends for pages of this server, and for what the user entered. */
    private static final Set<String> TRUSTED = Set.of("same-origin", "none");

    private CrossSiteRequests() {
    }

    /** Whether the request would change something, and comes from a site that the application does not allow. */
    static boolean sent(HttpServerRequest request) {
        if (READS.contains(request.method()) || request.response().headers().contains("Access-Control-Allow-Origin")) {
            // The CORS filter of Quarkus has set this header, if the application allows the origin.
            return false;
        }
        String site = request.getHeader("Sec-Fetch-Site");
        String origin = request.getHeader("Origin");
        return site != null ? !TRUSTED.contains(site) : origin != null && !isSame(origin, request.authority());
    }

    /** @param called as the browser did, if Quarkus trusts the headers of the proxy in between */
    static boolean isSame(String origin, @Nullable HostAndPort called) {
        try {
            URI from = URI.create(origin);
            // Browsers and proxies leave it out.
            int usualPort = "https".equals(from.getScheme()) ? 443 : 80;
            // Names of containers can have an underscore. Then the URI has an authority, but no host.
            HostAndPort authority = from.getRawAuthority() == null ? null
                    : HostAndPort.parseAuthority(from.getRawAuthority(), usualPort);
            return called != null && authority != null && plain(authority.host()).equalsIgnoreCase(plain(called.host()))
                    && authority.port() == (called.port() > 0 ? called.port() : usualPort);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static String plain(String host) {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }
}
