package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.HttpProxy;

/**
 * Opens connections to a store or an identity provider.
 *
 * @param timeout how long the server may work on a request
 * @param tls null to trust the certificates that Java trusts
 */
record Connections(Duration timeout, @Nullable SSLSocketFactory tls, Map<String, String> environment) {

    private static final int CONNECT_MILLIS_MAX = 5_000;

    static {
        // By default, Java sends a proxy no password for a tunnel. It reads this before its first connection.
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    /** Whether nobody on the network can read what is sent to {@code target}. */
    static boolean isPrivate(URI target) {
        return "https".equals(target.getScheme()) || ("http".equals(target.getScheme()) && HttpProxy.isLoopback(target));
    }

    /** It is not connected yet. */
    HttpURLConnection open(URI target) throws IOException {
        HttpProxy proxy = proxyFor(target);
        // The system properties of Java can name a proxy even for this machine, and that proxy would see the credentials.
        Proxy route = HttpProxy.isLoopback(target) ? Proxy.NO_PROXY : HttpProxy.select(target, environment);
        HttpURLConnection connection = (HttpURLConnection) target.toURL().openConnection(route);
        String login = proxy == null ? null : proxy.login();
        if (login != null && connection instanceof HttpsURLConnection) {
            connection.setAuthenticator(new ProxyLogin(login));
        } else if (proxy != null && login != null) {
            connection.setRequestProperty("Proxy-Authorization", proxy.authorization());
        }
        if (tls != null && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls);
        }
        connection.setConnectTimeout(Math.min((int) timeout.toMillis(), CONNECT_MILLIS_MAX));
        connection.setReadTimeout((int) timeout.toMillis());
        // A redirect could take the credentials to another server.
        connection.setInstanceFollowRedirects(false);
        // A kept connection may be closed while the user thinks. The outcome of the next write would then be unknown.
        connection.setRequestProperty("Connection", "close");
        return connection;
    }

    /** The URL for a message, with its proxy if it has one. */
    String describe(String url) {
        HttpProxy proxy = proxyFor(URI.create(url));
        return proxy == null ? url : url + ", through " + proxy;
    }

    private @Nullable HttpProxy proxyFor(URI target) {
        try {
            return HttpProxy.of(target, environment);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(e.getMessage() + ". To connect without a proxy, add the store to no_proxy.");
        }
    }

    /** Answers the proxy once, and never the store. */
    private static final class ProxyLogin extends Authenticator {
        private final String[] userAndPassword;
        private boolean hasAnswered;

        ProxyLogin(String login) {
            this.userAndPassword = login.split(":", 2);
        }

        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            if (getRequestorType() != RequestorType.PROXY || hasAnswered) {
                return null;
            }
            hasAnswered = true;
            return new PasswordAuthentication(userAndPassword[0], userAndPassword[1].toCharArray());
        }
    }
}
