package io.quarkiverse.raftconfig.it.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/** A reverse proxy that serves a node below a path prefix, which it removes. */
final class PrefixProxy implements AutoCloseable {
    static final String PREFIX = "/apps/shop";
    /** {@link HttpClient} sets these itself. */
    private static final Set<String> OWN = Set.of("connection", "content-length", "host", "transfer-encoding", "upgrade");

    private final HttpClient client = HttpClient.newHttpClient();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;
    private final URI node;

    PrefixProxy(URI node) throws IOException {
        this.node = node;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext(PREFIX, this::pass);
        server.start();
    }

    URI uri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + PREFIX);
    }

    private void pass(HttpExchange exchange) throws IOException {
        URI wanted = node.resolve(exchange.getRequestURI().toString().substring(PREFIX.length()));
        HttpRequest.Builder request = HttpRequest.newBuilder(wanted).method(exchange.getRequestMethod(),
                BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
        exchange.getRequestHeaders().forEach((name, values) -> values.stream()
                .filter(it -> !OWN.contains(name.toLowerCase(Locale.ROOT))).forEach(it -> request.header(name, it)));
        try {
            HttpResponse<InputStream> response = client.send(request.build(), BodyHandlers.ofInputStream());
            response.headers().map().forEach((name, values) -> exchange.getResponseHeaders().put(name, values));
            boolean isEmpty = response.statusCode() == 304 || response.statusCode() == 204;
            exchange.sendResponseHeaders(response.statusCode(), isEmpty ? -1 : 0);
            try (InputStream in = response.body(); OutputStream out = exchange.getResponseBody()) {
                // Each part at once, because watches never end.
                byte[] part = new byte[8192];
                for (int length = in.read(part); length >= 0; length = in.read(part)) {
                    out.write(part, 0, length);
                    out.flush();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            exchange.close();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
