package io.quarkiverse.raftconfig.it.cluster.commands;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/** Passes requests to a store, and replaces the text of every message in its JSON responses. It does not pass streams. */
final class RewordingProxy implements AutoCloseable {
    static final String TEXT = "reworded";

    private static final List<String> MESSAGES = List.of("title", "detail", "message", "hint", "reason", "advice");
    private static final List<String> REQUEST_HEADERS = List.of("Authorization", "Accept", "Content-Type", "If-Match",
            "Idempotency-Key");
    private static final List<String> RESPONSE_HEADERS = List.of("Content-Type", "ETag", "Raft-Config-Node");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HttpServer server;
    private final URI store;

    RewordingProxy(URI store) throws IOException {
        this.store = store;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::pass);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void pass(HttpExchange exchange) throws IOException {
        try (exchange) {
            HttpResponse<byte[]> response = client.send(request(exchange), HttpResponse.BodyHandlers.ofByteArray());
            RESPONSE_HEADERS.forEach(name -> response.headers().firstValue(name)
                    .ifPresent(value -> exchange.getResponseHeaders().set(name, value)));
            boolean isJson = response.headers().firstValue("Content-Type").orElse("").contains("json");
            byte[] body = isJson ? JSON.writeValueAsBytes(reword(JSON.readTree(response.body()))) : response.body();
            exchange.sendResponseHeaders(response.statusCode(), body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private HttpRequest request(HttpExchange exchange) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(store.resolve(exchange.getRequestURI())).method(
                exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
        REQUEST_HEADERS.forEach(name -> exchange.getRequestHeaders().getOrDefault(name, List.of())
                .forEach(value -> request.header(name, value)));
        return request.build();
    }

    private static JsonNode reword(JsonNode node) {
        if (node instanceof ObjectNode object) {
            MESSAGES.stream().filter(field -> object.path(field).isTextual()).forEach(field -> object.put(field, TEXT));
        }
        node.forEach(RewordingProxy::reword);
        return node;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
