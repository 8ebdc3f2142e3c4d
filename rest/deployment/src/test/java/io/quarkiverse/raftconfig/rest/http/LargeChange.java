package io.quarkiverse.raftconfig.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.restassured.RestAssured;

/** Transactions of nearly a megabyte, for which RestAssured is too slow. */
public final class LargeChange {
    public static final int PROPERTIES = 15;
    private static final String VALUE = "x".repeat(60_000);

    private LargeChange() {
    }

    /** Sets {@link #PROPERTIES} properties below {@code prefix}. */
    public static void below(String prefix) {
        String patch = IntStream.range(0, PROPERTIES).mapToObj(i -> "\"" + prefix + i + "\": \"" + VALUE + "\"")
                .collect(Collectors.joining(",", "{", "}"));
        HttpRequest request = HttpRequest
                .newBuilder(URI.create("http://localhost:" + RestAssured.port + "/raft-config/v1/properties"))
                .header("Content-Type", "application/merge-patch+json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(patch)).build();
        try {
            HttpResponse<Void> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding());
            assertThat(response.statusCode()).isEqualTo(200);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
