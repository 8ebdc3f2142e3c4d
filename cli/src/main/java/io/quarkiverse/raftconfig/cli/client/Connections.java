package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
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
        connection.setConnectTimeout(connectMillis());
        connection.setReadTimeout((int) timeout.toMillis());
        // A redirect could take the credentials to another server.
        connection.setInstanceFollowRedirects(false);
        // A kept connection may be closed while the user thinks. The outcome of the next write would then be unknown.
        connection.setRequestProperty("Connection", "close");
        return connection;
    }

    int connectMillis() {
        return Math.min((int) timeout.toMillis(), CONNECT_MILLIS_MAX);
    }

    /**
     * The proxy that {@link #open} would use: that of the variables, or that of Java's system properties. Null if there is
     * none.
     */
    @Nullable
    InetSocketAddress proxyAddress(URI target) {
        HttpProxy proxy = HttpProxy.of(target, environment);
        if (proxy != null) {
            return proxy.address();
        }
        Proxy chosen = ProxySelector.getDefault().select(target).get(0);
        return chosen.type() == Proxy.Type.HTTP ? (InetSocketAddress) chosen.address() : null;
    }

    /** The header with the login for the proxy; empty if there is none. */
    Map<String, String> proxyLogin(URI target) {
        HttpProxy proxy = HttpProxy.of(target, environment);
        return proxy == null ? Map.of() : proxy.loginHeader();
    }

    /** Makes the handshake of TLS, and checks that the certificate is one for {@code host}. */
    Socket secure(Socket tcp, String host, int port) throws IOException {
        SSLSocket socket = (SSLSocket) (tls == null ? HttpsURLConnection.getDefaultSSLSocketFactory() : tls).createSocket(tcp,
                host, port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** The URL for a message, with its proxy if it has one. */
    String describe(String url) {
        HttpProxy proxy = HttpProxy.of(URI.create(url), environment);
        return proxy == null ? url : url + ", through " + proxy;
    }
}
