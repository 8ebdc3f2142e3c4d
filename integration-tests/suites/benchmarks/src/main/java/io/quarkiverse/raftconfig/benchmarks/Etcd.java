package io.quarkiverse.raftconfig.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;

import io.quarkiverse.raftconfig.it.Ports;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;

/** Three etcd processes on loopback, found on the PATH, to compare with. Writes go through etcd's JSON gateway. */
final class Etcd implements Subject {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** The default of {@code --max-txn-ops}. */
    private static final int OPERATIONS_MAX = 128;

    private final List<Integer> clientPorts = Ports.free(3);
    private final List<Integer> tlsPorts = Ports.free(3);
    private final List<Process> processes = new ArrayList<>();

    private final List<Integer> peerPorts = Ports.free(3);
    private final Path directory;
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = vertx.createHttpClient();

    private Etcd(Path directory) {
        this.directory = directory;
    }

    static boolean isInstalled() {
        return List.of(System.getenv("PATH").split(":", -1)).stream().anyMatch(it -> Files.isExecutable(Path.of(it, "etcd")));
    }

    /** @param directory for their data and logs */
    static Etcd start(Path directory) throws IOException {
        Etcd etcd = new Etcd(directory);
        for (int node = 0; node < NODES; node++) {
            etcd.processes.add(etcd.startProcess(node));
        }
        return etcd;
    }

    private Process startProcess(int node) {
        String all = IntStream.range(0, NODES).mapToObj(i -> "n" + i + "=" + url(peerPorts.get(i)))
                .collect(Collectors.joining(","));
        try {
            Path own = Files.createDirectories(directory.resolve("n" + node));
            return new ProcessBuilder("etcd", "--name", "n" + node, "--data-dir", own.resolve("data").toString(),
                    "--auto-tls", "--listen-client-urls", url(clientPorts.get(node)) + ",https://127.0.0.1:" + tlsPort(node),
                    "--advertise-client-urls", url(clientPorts.get(node)),
                    "--listen-peer-urls", url(peerPorts.get(node)), "--initial-advertise-peer-urls", url(peerPorts.get(node)),
                    "--initial-cluster", all)
                    .redirectErrorStream(true).redirectOutput(Redirect.appendTo(own.resolve("log").toFile())).start();
        } catch (IOException e) {
            throw new UncheckedIOException("could not start etcd", e);
        }
    }

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public int leader() {
        return Awaitility.await().atMost(TIMEOUT).ignoreExceptions()
                .until(() -> IntStream.range(0, NODES).filter(i -> processes.get(i).isAlive() && leads(i)).findFirst()
                        .orElse(-1), it -> it >= 0);
    }

    @Override
    public ProcessHandle process(int node) {
        return processes.get(node).toHandle();
    }

    @Override
    public int httpPort(int node) {
        return clientPorts.get(node);
    }

    /** With a certificate that the node has signed itself. */
    int tlsPort(int node) {
        return tlsPorts.get(node);
    }

    @Override
    public HttpLoad.Request request() {
        return Etcd::put;
    }

    @Override
    public HttpLoad.Request read() {
        return (client, port, name, value) -> post(client, port, "/v3/kv/range", new JsonObject().put("key", base64(name)));
    }

    @Override
    public void stop(int node) {
        processes.get(node).destroy();
        awaitEnd(processes.get(node));
    }

    @Override
    public void kill(int node) {
        processes.get(node).destroyForcibly();
        awaitEnd(processes.get(node));
    }

    @Override
    public void start(int node) {
        processes.set(node, startProcess(node));
        Awaitility.await().atMost(TIMEOUT).ignoreExceptions()
                .until(() -> !status(node).getString("leader", "0").equals("0"), it -> it);
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(Etcd::awaitEnd);
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    /** Returns the revision of the write. */
    long write(int node, String name) {
        Buffer body = (Buffer) put(client, httpPort(node), name, "1").toCompletableFuture().join();
        return Long.parseLong(body.toJsonObject().getJsonObject("header").getString("revision"));
    }

    /** In as few transactions as etcd allows, one after the other. Without values, it removes all keys. */
    void putAll(int node, SortedMap<String, String> values) {
        if (values.isEmpty()) {
            post(client, httpPort(node), "/v3/kv/deleterange",
                    new JsonObject().put("key", base64("\0")).put("range_end", base64("\0"))).toCompletableFuture().join();
        }
        List<Map.Entry<String, String>> all = List.copyOf(values.entrySet());
        for (int first = 0; first < all.size(); first += OPERATIONS_MAX) {
            transaction(client, httpPort(node), all.subList(first, Math.min(all.size(), first + OPERATIONS_MAX)))
                    .toCompletableFuture().join();
        }
    }

    /** Sets all values in one revision. */
    static CompletionStage<?> transaction(HttpClient client, int port, Collection<Map.Entry<String, String>> values) {
        List<JsonObject> puts = values.stream().map(it -> new JsonObject().put("requestPut",
                new JsonObject().put("key", base64(it.getKey())).put("value", base64(it.getValue())))).toList();
        return post(client, port, "/v3/kv/txn", new JsonObject().put("success", puts));
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    private boolean leads(int node) {
        JsonObject status = status(node);
        return status.getString("leader", "").equals(status.getJsonObject("header").getString("member_id"));
    }

    private JsonObject status(int node) {
        return client.request(HttpMethod.POST, clientPorts.get(node), "127.0.0.1", "/v3/maintenance/status")
                .compose(request -> request.send("{}").compose(HttpLoad::acknowledged))
                .map(body -> new JsonObject(body)).toCompletionStage().toCompletableFuture().join();
    }

    private static CompletionStage<?> put(HttpClient client, int port, String name, String value) {
        return post(client, port, "/v3/kv/put", new JsonObject().put("key", base64(name)).put("value", base64(value)));
    }

    private static CompletionStage<?> post(HttpClient client, int port, String path, JsonObject body) {
        return client.request(HttpMethod.POST, port, "127.0.0.1", path)
                .compose(request -> request.putHeader("Content-Type", "application/json").send(body.encode())
                        .compose(HttpLoad::acknowledged))
                .toCompletionStage();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void awaitEnd(Process process) {
        try {
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
