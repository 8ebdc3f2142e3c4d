package io.quarkiverse.raftconfig.it.combinations;

import java.io.IOException;
import java.io.UncheckedIOException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.vertx.core.buffer.Buffer;

/** A response of the HTTP API. {@link Request} gives results and exceptions of the Java API the same form. */
record Answer(int status, Buffer body) {
    private static final ObjectMapper JSON = new ObjectMapper();

    boolean isSuccess() {
        return status < 300;
    }

    JsonNode json() {
        try {
            return JSON.readTree(body.getBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(toString(), e);
        }
    }

    @Override
    public String toString() {
        return status + " " + body;
    }
}
