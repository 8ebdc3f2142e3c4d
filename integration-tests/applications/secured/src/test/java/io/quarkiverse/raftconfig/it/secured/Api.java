package io.quarkiverse.raftconfig.it.secured;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

import org.eclipse.microprofile.config.ConfigProvider;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/** Sends requests for different callers. Paths are sent unchanged, without encoding or normalization. */
final class Api {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client;
    private final String path;

    /** @param path from the root of the server on */
    Api(String path, Version version) {
        this.client = HttpClient.newBuilder().version(version).build();
        this.path = path;
    }

    /** The response, with its whole body unless it is a stream. */
    record Answer(HttpResponse<InputStream> response) {
        int status() {
            return response.statusCode();
        }

        String header(String name) {
            return response.headers().firstValue(name).orElse("");
        }

        String text() {
            try (InputStream body = response.body()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new AssertionError("the response is incomplete", e);
            }
        }

        JsonNode json() {
            try {
                return JSON.readTree(text());
            } catch (IOException e) {
                throw new AssertionError("the response is not JSON", e);
            }
        }
    }

    /** The {@code Authorization} header of a user in application.properties. */
    static String basic(String user) {
        // Alice has the password that docs/how-to/embed.md gives her in tests.
        String password = user.equals("alice") ? "alice" : "of " + user;
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * @param authorization empty for none
     * @param call method and path
     * @param headers names and values
     */
    Answer send(String authorization, String call, String body, String... headers) {
        String method = call.substring(0, call.indexOf(' '));
        HttpRequest.Builder request = HttpRequest.newBuilder(
                URI.create("http://localhost:" + port() + path + call.substring(call.indexOf(' ') + 1)))
                .timeout(Duration.ofSeconds(60))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        if (headers.length > 0) {
            request.headers(headers);
        }
        try {
            return new Answer(client.send(request.build(), BodyHandlers.ofInputStream()));
        } catch (IOException e) {
            throw new AssertionError("no response to " + call, e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    Answer get(String authorization, String below) {
        return send(authorization, "GET " + below, "");
    }

    private static int port() {
        return ConfigProvider.getConfig().getValue("quarkus.http.test-port", Integer.class);
    }
}
