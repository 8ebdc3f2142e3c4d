package io.quarkiverse.raftconfig.rest.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.restassured.RestAssured;
import io.restassured.path.json.JsonPath;

/** Reads and parses one stream of events. */
public final class EventReader implements AutoCloseable {
    private static final String WATCH = "/raft-config/v1/watch";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Event END = new Event("", "end", "");

    private final HttpResponse<InputStream> response;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final List<String> lines = new CopyOnWriteArrayList<>();

    /** @param data JSON */
    public record Event(@Nullable String id, @Nullable String type, String data) {
        JsonPath json() {
            return JsonPath.from(data);
        }
    }

    private EventReader(HttpResponse<InputStream> response) {
        this.response = response;
        Thread thread = new Thread(this::read, "event reader");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * @param query with its question mark, or empty
     * @param headers names and values in turn
     */
    public static EventReader open(String query, String... headers) {
        return open(HttpClient.Version.HTTP_1_1, query, headers);
    }

    static EventReader open(HttpClient.Version version, String query, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri(query)).timeout(PATIENCE);
        if (headers.length > 0) {
            request.headers(headers);
        }
        try {
            return new EventReader(HttpClient.newBuilder().version(version).build().send(request.build(),
                    HttpResponse.BodyHandlers.ofInputStream()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    static URI uri(String query) {
        return URI.create("http://localhost:" + RestAssured.port + WATCH + query);
    }

    public HttpResponse<?> response() {
        return response;
    }

    /** The next event that is not a bookmark. */
    Event next() {
        while (true) {
            Event event = nextOfAll();
            if (!"bookmark".equals(event.type)) {
                return event;
            }
        }
    }

    Event nextOfAll() {
        try {
            Event event = events.poll(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            assertThat(event).as("an event within %s, after %s", PATIENCE, lines).isNotNull();
            return event;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    Event next(String type) {
        Event event = next();
        assertThat(event.type).as("%s", event).isEqualTo(type);
        return event;
    }

    /** Expects only bookmarks before the stream ends without an error. */
    void assertEnd() {
        assertThat(next()).isSameAs(END);
    }

    /** Everything received so far. */
    String text() {
        return String.join("\n", lines);
    }

    private void read() {
        try (BufferedReader body = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
            String id = null;
            String type = null;
            String line;
            while ((line = body.readLine()) != null) {
                lines.add(line);
                if (line.startsWith("id: ")) {
                    id = line.substring("id: ".length());
                } else if (line.startsWith("event: ")) {
                    type = line.substring("event: ".length());
                } else if (line.startsWith("data: ")) {
                    events.add(new Event(id, type, line.substring("data: ".length())));
                }
            }
            events.add(END);
        } catch (IOException e) {
            events.add(new Event("", "broken", e.toString()));
        }
    }

    @Override
    public void close() {
        try {
            response.body().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
