package io.quarkiverse.raftconfig.it.twins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.quarkiverse.raftconfig.it.Ports;

/** One build of the application, in a process of its own. It starts in the background: the first request waits for it. */
final class Twin implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final Path MODULE = Path.of("").toAbsolutePath();
    private static final Path TARGET = Path.of(System.getProperty("twins.target", "target")).toAbsolutePath();
    private static final String API = "/raft-config/v1";
    /** After a stall, the node would step down, and Vert.x would log an exception about a blocked thread. */
    private static final Map<String, String> LONG_LIMITS = Map.of("quarkus.raft-config.election-timeout", "1m",
            "quarkus.raft-config.startup.timeout", "3m", "quarkus.raft-config.shutdown.timeout", "1m",
            "quarkus.vertx.max-event-loop-execute-time", "1m");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Path build;
    private final Path data;
    private final Path log;
    private final int port;
    private final Process process;

    private Twin(Path build, @Nullable Path data, Map<String, String> deployed) throws IOException {
        Path own = Files.createTempDirectory(Files.createDirectories(TARGET.resolve("twins")), build.getFileName() + "-");
        this.build = build;
        this.data = data == null ? own.resolve("data") : data;
        this.log = own.resolve("log");
        // With a random port, the beans that follow would not be created at the start, as they are in production.
        this.port = Ports.free();
        Properties properties = new Properties();
        properties.putAll(LONG_LIMITS);
        properties.putAll(deployed);
        properties.putAll(Map.of("quarkus.http.port", "" + port, "server.port", "" + EchoServer.port(),
                "quarkus.raft-config.data-dir", this.data.toString()));
        try (Writer writer = Files.newBufferedWriter(
                Files.createDirectory(own.resolve("config")).resolve("application.properties"))) {
            properties.store(writer, null);
        }
        this.process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
                "-Xmn96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote", "-Draft-config.test.time-factor=10", "-jar",
                build.resolve("quarkus-run.jar").toString())
                .directory(own.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    /** Without the extension, and with these values in a file. */
    static Twin plain(Map<String, String> deployed) throws IOException {
        return new Twin(MODULE.resolveSibling("plain").resolve(MODULE.relativize(TARGET)).resolve("quarkus-app"), null,
                deployed);
    }

    /** With an empty store, and this value of {@code quarkus.raft-config.live}. */
    static Twin live(String setting, Map<String, String> deployed) throws IOException {
        return new Twin(TARGET.resolve(setting), null, deployed);
    }

    /** Stops this one, and starts another on its store. */
    Twin restart() throws Exception {
        stop();
        return new Twin(build, data, Map.of());
    }

    /** Without the beans that are created late. */
    Map<String, String> earlyBehavior() throws Exception {
        return observe("/behavior", "/hello");
    }

    Map<String, String> behavior() throws Exception {
        return observe("/behavior", "/hello", "/late-behavior");
    }

    /** Each call changes it, so only twins with the same number of calls are comparable. */
    Map<String, String> state() throws Exception {
        return observe("/state");
    }

    /** @param value null removes the property */
    JsonNode write(String name, @Nullable String value, String parameters) throws Exception {
        HttpRequest.Builder request = request(API + "/properties/" + name + "?timeout=60s&" + parameters);
        return send(value == null ? request.DELETE()
                : request.header("Content-Type", "text/plain").PUT(HttpRequest.BodyPublishers.ofString(value)));
    }

    /** One write of several properties. It may overwrite secrets. */
    JsonNode write(Map<String, String> values, String parameters) throws Exception {
        return send(
                request(API + "/properties?timeout=60s&" + parameters).header("Content-Type", "application/merge-patch+json")
                        .header("If-Match", "*")
                        .method("PATCH", HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(values))));
    }

    /** Tries values until the result is cancelled. */
    CompletableFuture<?> tryOut(Map<String, String> values) throws IOException {
        return HTTP.sendAsync(request(API + "/properties?trial=120s").header("Content-Type", "application/merge-patch+json")
                .header("Accept", "text/event-stream")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(values))).build(),
                HttpResponse.BodyHandlers.discarding());
    }

    void letSourceFail(boolean fails) throws Exception {
        send(request("/source-fails/" + fails).POST(HttpRequest.BodyPublishers.noBody()));
    }

    JsonNode status() throws Exception {
        return send(request(API + "/status"));
    }

    JsonNode applications() throws Exception {
        return send(request(API + "/applications")).path("applications");
    }

    JsonNode effective() throws Exception {
        return send(request(API + "/nodes/" + status().path("nodeId").asText() + "/effective?limit=1000"));
    }

    /** Sorted, because the order in which beans are destroyed is not defined. */
    List<String> events() throws IOException {
        return log().lines().filter(it -> it.startsWith(Report.EVENT)).map(it -> it.substring(Report.EVENT.length())).sorted()
                .toList();
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    /** As an operator does it, so the beans are destroyed. */
    void stop() throws Exception {
        process.destroy();
        assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).as("%s has stopped", this).isTrue();
    }

    private Map<String, String> observe(String... paths) throws Exception {
        Map<String, String> observations = new TreeMap<>();
        for (String path : paths) {
            send(request(path)).properties().forEach(it -> observations.put(it.getKey(), it.getValue().asText()));
        }
        return observations;
    }

    private HttpRequest.Builder request(String path) throws IOException {
        await().atMost(PATIENCE).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20)).pollInSameThread()
                .until(() -> !process.isAlive() || log().contains("Listening on"));
        assertThat(process.isAlive()).as("%s runs:%n%s", this, log()).isTrue();
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(PATIENCE);
    }

    private static JsonNode send(HttpRequest.Builder request) throws Exception {
        return JSON.readTree(HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()).body());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public String toString() {
        return TARGET.relativize(log).toString();
    }
}
