package io.quarkiverse.raftconfig.it.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * The HTTP API of one running application. Paths are sent unchanged, without encoding or normalization. A request that gets no
 * response throws an {@link UncheckedIOException}.
 *
 * @param server asked for each request, because the port of a test changes when Quarkus starts again
 * @param base the path that comes before that of each request
 * @param authorization the value of that header; empty for none
 * @param patience how long to wait for a response
 * @param writeOptions query parameters for all requests but {@code GET}; empty for none
 */
public record Api(HttpClient client, Supplier<URI> server, String base, String authorization, Duration patience,
        String writeOptions) {

    private static final HttpClient HTTP_1_1 = client(Version.HTTP_1_1);

    public static Api at(Supplier<URI> server) {
        return new Api(HTTP_1_1, server, "/raft-config/v1", "", Duration.ofSeconds(90), "");
    }

    public Api over(Version version) {
        return new Api(client(version), server, base, authorization, patience, writeOptions);
    }

    /** @param base from the root of the server on; empty for the root itself */
    public Api below(String base) {
        return new Api(client, server, base, authorization, patience, writeOptions);
    }

    public Api as(String authorization) {
        return new Api(client, server, base, authorization, patience, writeOptions);
    }

    public Api within(Duration patience) {
        return new Api(client, server, base, authorization, patience, writeOptions);
    }

    public Api writingWith(String writeOptions) {
        return new Api(client, server, base, authorization, patience, writeOptions);
    }

    public static String pathOf(String name) {
        return "/properties/" + encode(name);
    }

    /** A write, which may be rejected. */
    public Reply put(String name, String value) {
        return put(name, "", value);
    }

    /** @param query such as {@code ?dryRun=true} */
    public Reply put(String name, String query, String value) {
        return send("PUT " + pathOf(name) + query, value, "Content-Type", "text/plain;charset=UTF-8");
    }

    /** @param query such as {@code ?dryRun=true}, or empty */
    public Reply patch(String query, String json) {
        return send("PATCH /properties" + query, json, "Content-Type", "application/merge-patch+json");
    }

    public Reply delete(String name) {
        return send("DELETE " + pathOf(name), "");
    }

    /** Writes a value that must be accepted, and returns the revision. */
    public long write(String name, String value) {
        return put(name, value).expect(200, 201).json().required("revision").longValue();
    }

    /** Writes a value that must be accepted, and returns its {@code effect}. */
    public String set(String name, String value) {
        return put(name, value).expect(200, 201).json().path("effect").asText();
    }

    /** Removes the stored properties whose names contain one of {@code parts}. */
    public void removeAll(String... parts) {
        ObjectNode removals = JsonNodeFactory.instance.objectNode();
        get("/properties").json().path("properties").findValuesAsText("name").stream()
                .filter(name -> Stream.of(parts).anyMatch(name::contains)).forEach(removals::putNull);
        if (!removals.isEmpty()) {
            patch("?broken=accept", removals.toString()).expect(200);
        }
    }

    /** The value on which all members agree now. */
    public String readLinearizable(String name) {
        return read(pathOf(name));
    }

    /** The value that this node has once it has reached {@code revision}. */
    public String readLocal(String name, long revision) {
        return read(pathOf(name) + "?consistency=local&minRevision=" + revision);
    }

    /** The revision that this node has applied. */
    public long revision() {
        return status().required("revision").longValue();
    }

    /** The leader that this node knows; null if it knows none. */
    public @Nullable String leader() {
        return status().path("leader").textValue();
    }

    /** What this instance makes of the properties below {@code prefix}. */
    public JsonNode effective(String prefix) {
        String node = status().path("nodeId").asText();
        return get("/nodes/" + node + "/effective?limit=1000&prefix=" + encode(prefix)).expect(200).json();
    }

    /** The names of which this instance uses an older value until it restarts. */
    public List<String> restartPending() {
        return effective("").path("restartPending").findValuesAsText("name");
    }

    public Reply get(String path) {
        return send("GET " + path, "");
    }

    /**
     * @param call the method, a space, and the path
     * @param body empty for none
     * @param headers names and values, in turn; a later value replaces an earlier one
     */
    public Reply send(String call, String body, String... headers) {
        HttpResponse<String> response = exchange(request(call, body, headers), BodyHandlers.ofString(UTF_8));
        return new Reply(response.statusCode(), response.headers(), response.body());
    }

    /** As {@link #send}, but returns as soon as the headers have arrived. */
    public HttpResponse<InputStream> open(String call, String body, String... headers) {
        return exchange(request(call, body, headers), BodyHandlers.ofInputStream());
    }

    private String read(String path) {
        return send("GET " + path, "", "Accept", "text/plain").expect(200).body();
    }

    private JsonNode status() {
        return get("/status").expect(200).json();
    }

    private HttpRequest request(String call, String body, String... headers) {
        String method = call.substring(0, call.indexOf(' '));
        String path = call.substring(method.length() + 1);
        if (!method.equals("GET") && !writeOptions.isEmpty()) {
            path += (path.contains("?") ? "&" : "?") + writeOptions;
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(server.get().resolve(base + path)).timeout(patience)
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (!authorization.isEmpty()) {
            request.setHeader("Authorization", authorization);
        }
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return request.build();
    }

    private <T> HttpResponse<T> exchange(HttpRequest request, BodyHandler<T> handler) {
        try {
            return client.send(request, handler);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new InterruptedIOException("interrupted: " + request));
        } catch (IOException e) {
            throw new UncheckedIOException("no response (" + e + "): " + request, e);
        }
    }

    private static HttpClient client(Version version) {
        return HttpClient.newBuilder().version(version).connectTimeout(Duration.ofSeconds(15)).build();
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
