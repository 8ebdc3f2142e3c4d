package io.quarkiverse.raftconfig.rest.access;

import java.util.regex.Pattern;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;

/**
 * Recognizes a browser that opens a page on another machine without TLS. A proxy that ends TLS may add no header, so the
 * headers of the browser decide too: it sends {@code Sec-Fetch-Site} only by HTTPS and to loopback. A client that forges a
 * header exposes only its own password.
 *
 * @param isAllowed the setting {@code console.insecure}
 */
public record PlainHttp(boolean isAllowed) {
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127(\\.\\d+){3}|\\[?::1]?");

    /** Whether a password or a token that the user entered now would cross the network in clear text, and must not. */
    public boolean exposesLogin(HttpServerRequest request) {
        // Browsers send this when they open a page. Programs don't, and some of them need the challenge.
        boolean isBrowser = request.headers().contains("Upgrade-Insecure-Requests");
        return isBrowser && !hasTls(request) && !isLoopback(request) && !isAllowed;
    }

    private static boolean hasTls(HttpServerRequest request) {
        return request.isSSL() || request.headers().contains("Sec-Fetch-Site")
                || "https".equalsIgnoreCase(request.getHeader("X-Forwarded-Proto"));
    }

    private static boolean isLoopback(HttpServerRequest request) {
        HostAndPort called = request.authority();
        return called != null && LOOPBACK.matcher(called.host()).matches();
    }
}
