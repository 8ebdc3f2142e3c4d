package io.quarkiverse.raftconfig.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

import org.jspecify.annotations.Nullable;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;

import io.restassured.path.json.JsonPath;

/** A server on loopback that records the requests of webhooks. */
final class WebhookReceiver implements AutoCloseable {

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Received> requests = new CopyOnWriteArrayList<>();
    private volatile @Nullable Webhook verifier;
    private volatile boolean needsClientCertificate;

    /**
     * @param headers by their names in lower case
     * @param signatureError null if the signature was valid when the request arrived
     */
    record Received(String path, Map<String, List<String>> headers, String body, @Nullable String signatureError) {

        String id() {
            return Objects.requireNonNull(headers.get("webhook-id")).get(0);
        }

        JsonPath json() {
            return JsonPath.from(body);
        }
    }

    /** @param answer is called after a request was recorded. If it sends nothing, the request hangs */
    WebhookReceiver(HttpHandler answer) {
        this(null, answer);
    }

    /** @param tls has its certificate; null for plain HTTP */
    WebhookReceiver(@Nullable SSLContext tls, HttpHandler answer) {
        try {
            var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            server = tls == null ? HttpServer.create(address, 0) : HttpsServer.create(address, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (server instanceof HttpsServer secure) {
            secure.setHttpsConfigurator(new HttpsConfigurator(tls) {
                @Override
                public void configure(HttpsParameters connection) {
                    SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
                    parameters.setNeedClientAuth(needsClientCertificate);
                    connection.setSSLParameters(parameters);
                }
            });
        }
        server.createContext("/", exchange -> {
            Map<String, List<String>> headers = new HashMap<>();
            exchange.getRequestHeaders().forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add(new Received(exchange.getRequestURI().getPath(), headers, body, signatureError(body, headers)));
            answer.handle(exchange);
        });
        server.setExecutor(threads);
        server.start();
    }

    static void respond(HttpExchange exchange, int status) throws IOException {
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    /** Verifies each later request on arrival, because a signature is valid for only five minutes. */
    void verifyWith(Webhook verifier) {
        this.verifier = verifier;
    }

    @Nullable
    String signatureError(String body, Map<String, List<String>> headers) {
        Webhook present = verifier;
        if (present == null) {
            return "The receiver has no signing key";
        }
        try {
            present.verify(body, headers);
            return null;
        } catch (WebhookVerificationException e) {
            return e.toString();
        }
    }

    void requireClientCertificate() {
        needsClientCertificate = true;
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** Of a receiver without TLS. */
    String origin() {
        return "http://127.0.0.1:" + port();
    }

    /** In the order of their arrival. */
    List<Received> requests(String path) {
        return requests.stream().filter(it -> it.path.equals(path)).toList();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
