package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

import org.jspecify.annotations.Nullable;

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

    /** It is not connected yet. */
    HttpURLConnection open(URI target) throws IOException {
        HttpProxy proxy = HttpProxy.of(target, environment);
        HttpURLConnection connection = proxy == null ? (HttpURLConnection) target.toURL().openConnection() : proxy.open(target);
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
        HttpProxy proxy = HttpProxy.of(URI.create(url), environment);
        return proxy == null ? url : url + ", through " + proxy;
    }
}
