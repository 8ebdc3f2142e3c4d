package io.quarkiverse.raftconfig.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;

/** An HTTP server with prepared answers, for the faults that a real store does not show on demand. */
final class FakeStore implements AutoCloseable {
    static final String WRITTEN = "{'name':'x','value':'1','revision':7,'version':1,'effect':'live'}";

    private final HttpServer server;
    private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
    private final Map<String, Queue<Answer>> byPath = new ConcurrentHashMap<>();
    private final List<Received> requests = new CopyOnWriteArrayList<>();

    interface Answer {
        void send(HttpExchange exchange) throws IOException;
    }

    /** @param target the path below {@code /raft-config/v1}, and the query */
    record Received(String method, String target, Headers headers, String body) {
        String header(String name) {
            return Objects.requireNonNullElse(headers.getFirst(name), "");
        }
    }

    FakeStore() {
        this(create());
    }

    FakeStore(HttpServer server) {
        this.server = server;
        server.createContext("/", this::handle);
        server.start();
    }

    private static HttpServer create() {
        try {
            return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.add(new Received(exchange.getRequestMethod(),
                    exchange.getRequestURI().toString().replace("/raft-config/v1", ""), exchange.getRequestHeaders(),
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            exchange.getResponseHeaders().set("Raft-Config-Node", "a");
            String path = exchange.getRequestURI().getRawPath().replace("/raft-config/v1", "");
            Queue<Answer> queue = byPath.getOrDefault(path, answers);
            Objects.requireNonNull(queue.size() > 1 ? queue.poll() : queue.peek()).send(exchange);
        }
    }

    /** The last answer is repeated. */
    void answer(Answer... inOrder) {
        answers.clear();
        answers.addAll(List.of(inOrder));
    }

    /** Answers the requests for {@code path} in an order of their own. The last answer is repeated. */
    void at(String path, Answer... inOrder) {
        byPath.put(path, new ConcurrentLinkedQueue<>(List.of(inOrder)));
    }

    /** The requests that may change something. */
    List<Received> writes() {
        return requests.stream().filter(it -> !it.method().equals("GET") && !it.target().contains("dryRun")).toList();
    }

    /** @param body with single quotes in place of double ones */
    static Answer json(String body) {
        return of(200, "application/json", body.replace('\'', '"'));
    }

    static Answer problem(int status, String type) {
        return of(status, "application/problem+json",
                "{\"type\":\"urn:raft-config:problem:" + type + "\",\"detail\":\"It is " + type + "\"}");
    }

    /** @param events each with an id, a name and data, separated by spaces */
    static Answer events(String... events) {
        return of(200, "text/event-stream", Stream.of(events).map(it -> it.replace('\'', '"').split(" ", 3))
                .map(it -> "id: " + it[0] + "\nevent: " + it[1] + "\ndata: " + it[2] + "\n\n").collect(Collectors.joining()));
    }

    /** Closes the connection after it has read the request. */
    static Answer lost() {
        return exchange -> {
            throw new IOException("lost on purpose");
        };
    }

    static Answer of(int status, String type, String body) {
        return exchange -> {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        };
    }

    String url() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:" + server.getAddress().getPort();
    }

    List<Received> requests() {
        return List.copyOf(requests);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
