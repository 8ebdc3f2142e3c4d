package io.quarkiverse.raftconfig.benchmarks;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;

/** Writes over HTTP to processes on this machine; a connection for each writer. */
final class HttpLoad implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final HttpClient client;
    private final List<Integer> ports;
    private final Request request;

    /** How a store takes a write or a read. */
    interface Request {
        CompletionStage<?> send(HttpClient client, int port, String name, String value);
    }

    /** @param through the replicas that the writers are spread over */
    HttpLoad(int writers, List<Replica> through) {
        this(writers, through.stream().map(Replica::httpPort).toList(), HttpLoad::put);
    }

    HttpLoad(int writers, List<Integer> ports, Request request) {
        client = vertx.createHttpClient(new HttpClientOptions().setMaxPoolSize(writers));
        this.ports = ports;
        this.request = request;
    }

    /**
     * A writer with the number of a node writes through that node.
     *
     * @param connections to each node at most
     */
    static HttpLoad toAll(Subject subject, int connections) {
        return new HttpLoad(connections, IntStream.range(0, Subject.NODES).mapToObj(subject::httpPort).toList(),
                subject.request());
    }

    CompletionStage<?> write(int writer, String name, String value) {
        return request.send(client, ports.get(writer % ports.size()), name, value);
    }

    static CompletionStage<?> put(HttpClient client, int port, String name, String value) {
        return client.request(HttpMethod.PUT, port, "127.0.0.1", "/raft-config/v1/properties/" + name)
                .compose(request -> request.putHeader("Content-Type", "text/plain").send(value).compose(HttpLoad::acknowledged))
                .toCompletionStage();
    }

    static CompletionStage<?> get(HttpClient client, int port, String name) {
        return client.request(HttpMethod.GET, port, "127.0.0.1", "/raft-config/v1/properties/" + name)
                .compose(request -> request.send().compose(HttpLoad::acknowledged)).toCompletionStage();
    }

    /**
     * Returns the body, or fails unless the status is 2xx. Chain this directly to {@code send}, in the same callback.
     * Otherwise the response may end first, and its body is lost.
     */
    static Future<Buffer> acknowledged(HttpClientResponse response) {
        return response.body().map(body -> {
            if (response.statusCode() / 100 != 2) {
                throw new IllegalStateException(response.statusCode() + " " + body);
            }
            return body;
        });
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
