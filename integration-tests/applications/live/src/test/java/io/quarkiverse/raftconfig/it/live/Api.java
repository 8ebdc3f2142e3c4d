package io.quarkiverse.raftconfig.it.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.eclipse.microprofile.config.ConfigProvider;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/** The HTTP API of the application under test. */
public final class Api {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Api() {
    }

    /** Waits long enough for a busy machine. */
    public static ConditionFactory soon() {
        return Awaitility.await().atMost(PATIENCE);
    }

    public record Answer(int status, String text) {
        public JsonNode json() {
            try {
                return JSON.readTree(text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        public Answer expect(int expected) {
            assertThat(status).as(text).isEqualTo(expected);
            return this;
        }
    }

    /** @param path below {@code /raft-config/v1/} */
    public static Answer get(String path) {
        return send("GET", path, "text/plain", "");
    }

    public static Answer put(String name, String value) {
        return send("PUT", pathOf(name), "text/plain", value);
    }

    /** Writes a value that must be accepted, and returns its {@code effect}. */
    public static String set(String name, String value) {
        Answer answer = put(name, value);
        assertThat(answer.status()).as(answer.text()).isIn(200, 201);
        return answer.json().path("effect").asText();
    }

    /** Removes the stored properties whose names contain one of {@code parts}. */
    public static void removeAll(String... parts) {
        var patch = JSON.createObjectNode();
        get("properties").json().path("properties").findValuesAsText("name").stream()
                .filter(name -> Stream.of(parts).anyMatch(name::contains)).forEach(patch::putNull);
        if (!patch.isEmpty()) {
            send("PATCH", "properties?broken=accept", "application/merge-patch+json", patch.toString()).expect(200);
        }
    }

    /** The names of which this instance uses an older value until it restarts. */
    public static List<String> restartPending() {
        return effective("").path("restartPending").findValuesAsText("name");
    }

    /** What this instance makes of the properties below {@code prefix}. */
    public static JsonNode effective(String prefix) {
        String node = get("status").json().path("nodeId").asText();
        return get("nodes/" + node + "/effective?limit=1000&prefix=" + URLEncoder.encode(prefix, StandardCharsets.UTF_8))
                .expect(200).json();
    }

    public static String pathOf(String name) {
        return "properties/" + URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    public static Answer send(String method, String path, String type, String body) {
        int port = ConfigProvider.getConfig().getValue("quarkus.http.test-port", Integer.class);
        String timeout = method.equals("GET") ? "" : (path.contains("?") ? "&" : "?") + "timeout=50s";
        HttpRequest request = HttpRequest
                .newBuilder(URI.create("http://localhost:" + port + "/raft-config/v1/" + path + timeout))
                .timeout(PATIENCE).header("Content-Type", type)
                .method(method, HttpRequest.BodyPublishers.ofString(body)).build();
        try {
            HttpResponse<String> response = CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
            return new Answer(response.statusCode(), response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
