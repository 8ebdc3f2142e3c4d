package io.quarkiverse.raftconfig.it.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/** A response with its whole body. */
public record Reply(int status, HttpHeaders headers, String body) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Reads the rest of a response that {@link Api#open} has returned. */
    public static Reply of(HttpResponse<InputStream> response) {
        try (InputStream body = response.body()) {
            return new Reply(response.statusCode(), response.headers(),
                    new String(body.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("the response is incomplete", e);
        }
    }

    /** Fails the test, and shows the body, unless the status is one of these. */
    public Reply expect(Integer... statuses) {
        if (!List.of(statuses).contains(status)) {
            throw new AssertionError("expected a status in " + List.of(statuses) + ", but got " + status + ": " + body);
        }
        return this;
    }

    /** 2xx. */
    public boolean isSuccess() {
        return status / 100 == 2;
    }

    public JsonNode json() {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("not JSON, with status " + status, e);
        }
    }

    /** The value of a header; empty if there is none. */
    public String header(String name) {
        return headers.firstValue(name).orElse("");
    }
}
