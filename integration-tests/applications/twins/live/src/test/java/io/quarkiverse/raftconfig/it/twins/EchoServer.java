package io.quarkiverse.raftconfig.it.twins;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

import com.sun.net.httpserver.HttpServer;

/** What the REST clients of all twins call. It runs until the tests end. */
final class EchoServer {
    private static final HttpServer SERVER = start();

    private EchoServer() {
    }

    static int port() {
        return SERVER.getAddress().getPort();
    }

    private static HttpServer start() {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                byte[] body = (exchange.getRequestURI().getPath() + " for " + exchange.getRequestHeaders().get("Tenant"))
                        .getBytes(StandardCharsets.UTF_8);
                // Otherwise the server closes idle connections, perhaps just when a client uses one again.
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.sendResponseHeaders(200, body.length);
                try (exchange) {
                    exchange.getResponseBody().write(body);
                }
            });
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
