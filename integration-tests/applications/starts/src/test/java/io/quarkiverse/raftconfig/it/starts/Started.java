package io.quarkiverse.raftconfig.it.starts;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;

/** The application in a process of its own. */
final class Started implements AutoCloseable {

    static final ObjectMapper JSON = new ObjectMapper();
    /** The system property with the path of the native executable. */
    static final String EXECUTABLE = "starts.executable";

    private static final Path FILES = Path.of("target", "starts");
    private static final Path ARCHIVE = FILES.resolve("classes.jsa");
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Pattern LISTENING = Pattern.compile("Listening on: (http://[\\d.:]+)\\s");
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** In place of a name server. */
    private static final String HOSTS = "127.0.0.1 localhost\n10.0.0.1 db.acme.test.\n10.0.0.2 3scale\n";

    private final Process process;
    private final Path log;

    private Started(List<String> program, Map<String, String> file) throws IOException {
        Path own = Files.createTempDirectory(Files.createDirectories(FILES), "start").toAbsolutePath();
        Properties properties = new Properties();
        properties.putAll(file);
        try (Writer writer = Files.newBufferedWriter(own.resolve("written.properties"))) {
            properties.store(writer, null);
        }
        log = own.resolve("log");
        List<String> command = new ArrayList<>(program);
        command.addAll(1, List.of("-Xmx256m", "-Djdk.net.hosts.file=" + Files.writeString(own.resolve("hosts"), HOSTS),
                "-Draft-config.test.time-factor=10", "-Dquarkus.raft-config.election-timeout=1m",
                "-Dquarkus.raft-config.startup.timeout=2m", "-Dquarkus.http.port=0",
                "-Dquarkus.raft-config.data-dir=" + own.resolve("data"), "-Dquarkus.raft-config.secrets.insecure=true",
                "-Dquarkus.config.locations=" + own.resolve("written.properties").toUri()));
        process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    private static List<String> jvm(String directory, String option) {
        return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), option, "-Xmn96m",
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote", "-jar", Path.of("target", directory, "quarkus-run.jar").toString());
    }

    /** With an empty store. With {@code -Dnative} it is the executable. */
    static Started withStore() throws IOException {
        String executable = System.getProperty(EXECUTABLE);
        return executable == null ? withStoreOnJvm() : new Started(List.of(executable), Map.of());
    }

    static Started withStoreOnJvm() throws IOException {
        return withSettings(Map.of());
    }

    /** With the extension on a JVM, and with these system properties. */
    static Started withSettings(Map<String, String> settings) throws IOException {
        List<String> program = new ArrayList<>(jvm("quarkus-app", "-Xshare:auto"));
        settings.forEach((name, value) -> program.add(1, "-D" + name + "=" + value));
        return new Started(program, Map.of());
    }

    /** Without the extension, and with these values in a file. */
    static Started plain(Map<String, String> file) throws IOException {
        return new Started(jvm("plain", "-XX:SharedArchiveFile=" + ARCHIVE), file);
    }

    /** Makes later plain starts quicker. It pays after about ten. */
    static void archiveClasses() throws IOException, InterruptedException {
        try (Started first = new Started(jvm("plain", "-XX:ArchiveClassesAtExit=" + ARCHIVE), Map.of())) {
            first.observations();
            first.process.destroy();
            first.process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /** Null if the application did not start, or can't work with its configuration. */
    @Nullable
    Map<String, String> observations() throws IOException, InterruptedException {
        HttpResponse<String> response = address() == null ? null : send("GET", "/observations", null);
        return response == null || response.statusCode() != 200 ? null
                : JSON.readValue(response.body(), new TypeReference<Map<String, String>>() {
                });
    }

    /** @param changes the body, as a merge patch */
    HttpResponse<String> send(String method, String path, @Nullable Map<String, ?> changes)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address() + path)).timeout(PATIENCE);
        return HTTP.send((changes == null ? request.method(method, HttpRequest.BodyPublishers.noBody())
                : request.header("Content-Type", "application/merge-patch+json").header("If-Match", "*")
                        .method(method, HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(changes))))
                .build(), HttpResponse.BodyHandlers.ofString());
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    /** Waits for the end of the start. Null if it has failed. */
    private @Nullable String address() throws IOException {
        await().atMost(PATIENCE).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20)).pollInSameThread()
                .until(() -> !process.isAlive() || LISTENING.matcher(log()).find());
        Matcher listening = LISTENING.matcher(log());
        return listening.find() ? listening.group(1) : null;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
