package io.quarkiverse.raftconfig.rest.stream;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.emptyString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.rest.http.LargeChange;
import io.quarkiverse.raftconfig.rest.http.StreamIntervals;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import io.restassured.response.ValidatableResponse;

/** The rules of watches. */
class WatchApiTest {
    private static final String WATCH = "/raft-config/v1/watch";
    private static final String LIST = "/raft-config/v1/properties";
    private static final int WATCHES_MAX = 4;
    private static final int HISTORY = 5;

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(
                    jar -> jar.addClasses(Times.class, EventReader.class, EventReader.Event.class, LargeChange.class))
            .overrideRuntimeConfigKey("quarkus.raft-config.limits.watches", "" + WATCHES_MAX)
            .overrideRuntimeConfigKey("quarkus.raft-config.history.revisions", "" + HISTORY);

    @Inject
    ConfigClient client;

    @BeforeEach
    void awaitTheEndOfEarlierWatches() {
        Awaitility.await().atMost(ONE_MINUTE).pollDelay(Duration.ZERO).until(() -> client.openWatches() == 0);
    }

    @Test
    void theStateComesFirstAndThenEachTransaction() {
        // given a property
        long before = put("first.a", "1");

        // when somebody watches
        try (EventReader reader = EventReader.open("?prefix=first.")) {
            // then the response has the usual headers, and the state comes first
            assertThat(reader.response().statusCode()).isEqualTo(200);
            assertThat(reader.response().headers().firstValue("Content-Type")).contains("text/event-stream");
            assertThat(reader.response().headers().firstValue("Cache-Control")).contains("no-store");
            assertThat(reader.response().headers().firstValue("Raft-Config-Revision")).contains("" + before);
            assertThat(reader.response().headers().firstValue("Raft-Config-Node")).hasValueSatisfying(
                    it -> assertThat(it).isNotEmpty());
            EventReader.Event snapshot = reader.next("snapshot");
            assertThat(snapshot.id()).isEqualTo("" + before);
            assertThat(snapshot.json().getLong("revision")).isEqualTo(before);
            assertThat(snapshot.json().getList("properties.name")).containsExactly("first.a");
            assertThat(snapshot.json().getString("properties[0].value")).isEqualTo("1");
            assertThat(snapshot.json().getLong("properties[0].revision")).isEqualTo(before);

            // when one transaction creates a property, replaces one and does not change another
            patch("{\"first.b\": \"2\", \"first.a\": \"3 ä\\n\"}");
            EventReader.Event change = reader.next("change");

            // then it is one event with all details
            assertThat(change.id()).isEqualTo("" + (before + 1));
            assertThat(change.json().getLong("revision")).isEqualTo(before + 1);
            assertThat(change.json().getString("by")).isEmpty();
            assertThat(Instant.parse(change.json().getString("at"))).isBefore(Instant.now().plusSeconds(60));
            assertThat(change.json().getList("changes.name")).containsExactly("first.b", "first.a");
            assertThat(change.json().getList("changes.type")).containsExactly("NEW", "UPDATE");
            assertThat(change.json().getList("changes.value")).containsExactly("2", "3 ä\n");
            assertThat(change.json().<String> getList("changes.old")).containsExactly(null, "1");

            // and so is a removal with a comment
            given().delete(LIST + "/first.b").then().statusCode(200);
            EventReader.Event removal = reader.next("change");
            assertThat(removal.json().getString("changes[0].type")).isEqualTo("REMOVE");
            assertThat(removal.json().getString("changes[0].value")).isNull();
            assertThat(removal.json().getString("changes[0].old")).isEqualTo("2");
            given().contentType("application/json").body("{\"value\": \"4\", \"comment\": \"why\"}").put(LIST + "/first.a");
            assertThat(reader.next("change").json().getString("comment")).isEqualTo("why");
        }
    }

    @Test
    void changesToOtherPrefixesOnlyMoveTheBookmark() {
        // given a watch of one prefix, and a change of another one
        try (EventReader reader = EventReader.open("?prefix=mine.")) {
            reader.next("snapshot");
            long other = put("theirs.a", "1");

            // then a bookmark has the revision of this change
            Awaitility.await().atMost(ONE_MINUTE).until(() -> {
                EventReader.Event event = reader.nextOfAll();
                assertThat(event.type()).isEqualTo("bookmark");
                assertThat(event.json().getLong("revision")).isEqualTo(Long.parseLong(String.valueOf(event.id())));
                return ("" + other).equals(event.id());
            });

            // and only a part of a transaction that changes both is sent
            patch("{\"theirs.a\": \"2\", \"mine.a\": \"2\"}");
            assertThat(reader.next("change").json().getList("changes.name")).containsExactly("mine.a");
            assertThat(reader.text()).doesNotContain("theirs.");
        }
    }

    @Test
    void aClientContinuesFromItsRevision() {
        long first = put("resume.a", "1");
        long second = put("resume.a", "2");
        long third = put("resume.a", "3");
        try (EventReader reader = EventReader.open("?prefix=resume.&from=" + first)) {
            assertThat(reader.next("change").id()).isEqualTo("" + second);
            assertThat(reader.next("change").id()).isEqualTo("" + third);
        }
        // Last-Event-ID takes precedence over from.
        try (EventReader reader = EventReader.open("?prefix=resume.&from=" + first, "Last-Event-ID", "" + second)) {
            assertThat(reader.next("change").id()).isEqualTo("" + third);
        }
        try (EventReader reader = EventReader.open("?prefix=resume.", "Last-Event-ID", "" + third)) {
            long fourth = put("resume.a", "4");
            assertThat(reader.next("change").id()).isEqualTo("" + fourth);
        }
    }

    @Test
    void droppedChangesEndTheStreamWithAReset() {
        // given more revisions than the history keeps
        long first = put("old.a", "0");
        for (int i = 1; i <= HISTORY + 1; i++) {
            put("old.a", "" + i);
        }

        for (HttpClient.Version version : HttpClient.Version.values()) {
            // when a client continues from a revision before them, or one that does not exist
            for (String query : List.of("?from=" + first, "?from=" + (first + 1_000))) {
                try (EventReader reader = EventReader.open(version, query)) {
                    // then it gets a reset with the oldest revision, after which a browser starts again
                    assertThat(reader.response().version()).isEqualTo(version);
                    EventReader.Event reset = reader.next("reset");
                    assertThat(reset.id()).isEmpty();
                    assertThat(reset.json().getLong("oldestRevision")).isEqualTo(first + 2);
                    reader.assertEnd();
                }
            }

            // when it continues from the oldest possible revision, then it misses nothing
            try (EventReader reader = EventReader.open(version, "?from=" + (first + 1))) {
                assertThat(reader.next("change").id()).isEqualTo("" + (first + 2));
            }
        }
    }

    @Test
    void aClientWithARevisionOfAnotherClusterGetsAReset() {
        long now = put("restored.a", "1");

        // when the cluster was restored from an older state, so that it does not have the revision of the client
        for (String consistency : List.of("local", "linearizable")) {
            try (EventReader reader = EventReader.open("?consistency=" + consistency + "&from=" + (now + 1))) {
                reader.next("reset");
                reader.assertEnd();
            }
        }

        // or when it has made other changes since, then the client gets a reset
        try (EventReader reader = EventReader.open("?from=" + now + "&clusterId=" + "0".repeat(32))) {
            reader.next("reset");
            reader.assertEnd();
        }

        // and not if the cluster is still the same
        try (EventReader first = EventReader.open("?prefix=restored.")) {
            String clusterId = first.next("snapshot").json().getString("clusterId");
            assertThat(clusterId).isEqualTo(given().get("/raft-config/v1/status").jsonPath().getString("clusterId"));
            try (EventReader reader = EventReader.open("?from=" + now + "&clusterId=" + clusterId)) {
                put("restored.a", "2");
                assertThat(reader.next("change").id()).isEqualTo("" + (now + 1));
            }
        }
    }

    @Test
    void aSecretIsNeverShown() {
        String etag = given().contentType("text/plain").body("canary1").put(LIST + "/mask.password").header("ETag");
        try (EventReader reader = EventReader.open("?prefix=mask.")) {
            EventReader.Event snapshot = reader.next("snapshot");
            assertThat(snapshot.json().getString("properties[0].value")).isNull();
            assertThat(snapshot.json().getBoolean("properties[0].masked")).isTrue();
            given().contentType("text/plain").header("If-Match", etag).body("canary2").put(LIST + "/mask.password").then()
                    .statusCode(200);
            given().delete(LIST + "/mask.password").then().statusCode(200);
            for (String type : List.of("UPDATE", "REMOVE")) {
                EventReader.Event change = reader.next("change");
                assertThat(change.json().getString("changes[0].type")).isEqualTo(type);
                assertThat(change.json().getString("changes[0].value")).isNull();
                assertThat(change.json().getString("changes[0].old")).isNull();
                assertThat(change.json().getBoolean("changes[0].masked")).isTrue();
            }
            assertThat(reader.text()).doesNotContain("canary");
        }
    }

    @Test
    void invalidWatchesAreRejected() {
        for (String wrong : List.of("form=1", "from=x", "from=-1", "prefix=" + "x".repeat(256), "timeout=never", "limit=1",
                "from=1&from=2", "clusterId=x")) {
            problem(given().get(WATCH + "?" + wrong).then(), 400, "invalid-request");
        }
        problem(given().header("Last-Event-ID", "x").get(WATCH).then(), 400, "invalid-request")
                .body("violations.field", hasItem("lastEventId"));
        problem(given().accept("application/json").get(WATCH).then(), 406, "not-acceptable");
        problem(given().post(WATCH).then(), 405, "method-not-allowed").header("Allow", "GET, HEAD");
        given().head(WATCH).then().statusCode(200).contentType("text/event-stream").body(emptyString());
        given().head(WATCH + "?from=x").then().statusCode(400);
    }

    @Test
    void theNumberOfWatchesIsLimited() {
        List<EventReader> readers = new ArrayList<>();
        try {
            // given the maximum number of watches
            for (int i = 0; i < WATCHES_MAX; i++) {
                readers.add(openWhenThereIsRoom());
            }

            // then another one is rejected, and an invalid request with its own error
            problem(given().get(WATCH).then(), 429, "too-many-requests").header("Retry-After", "1")
                    .body("detail", containsString("limits.watches"));
            problem(given().get(WATCH + "?from=x").then(), 400, "invalid-request");

            // until one has ended
            readers.removeFirst().close();
            readers.add(openWhenThereIsRoom());
        } finally {
            readers.forEach(EventReader::close);
        }
    }

    private static EventReader openWhenThereIsRoom() {
        return Awaitility.await().atMost(ONE_MINUTE).until(() -> EventReader.open(""), reader -> {
            if (reader.response().statusCode() != 200) {
                reader.close();
            }
            return reader.response().statusCode() == 200;
        });
    }

    @Test
    void aSlowClientNeedsNoMemoryAndGetsAReset() throws IOException {
        // given a client that does not read the response yet
        long begun = put("slow.a", "1");
        try (Socket socket = new Socket("localhost", RestAssured.port)) {
            String request = "GET " + WATCH + "?prefix=slow.&from=" + begun + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            BufferedReader lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(lines.readLine()).endsWith("200 OK");

            // when there are more changes than connections can buffer
            int count = 14;
            for (int i = 0; i < count; i++) {
                LargeChange.below("slow.");
            }

            // then it reads changes in order when it continues, followed by a reset
            List<Long> seen = new ArrayList<>();
            String id = "";
            String line;
            do {
                line = Objects.requireNonNull(lines.readLine(), "the connection has ended");
                if (line.startsWith("id: ")) {
                    id = line.substring("id: ".length());
                } else if (line.equals("event: change")) {
                    seen.add(Long.parseLong(id));
                }
            } while (!line.equals("event: reset"));
            assertThat(seen).isNotEmpty().hasSizeLessThan(count - HISTORY);
            for (int i = 0; i < seen.size(); i++) {
                assertThat(seen.get(i)).isEqualTo(begun + 1 + i);
            }
        }
    }

    @Test
    void aSnapshotCanBeLargerThanTheWriteQueue() {
        // given a state of several megabytes
        for (int part = 0; part < 3; part++) {
            LargeChange.below("large." + part + ".");
        }

        // then it is one event, and changes follow
        try (EventReader reader = EventReader.open("?prefix=large.")) {
            assertThat(reader.next("snapshot").json().getList("properties")).hasSize(3 * LargeChange.PROPERTIES);
            put("large.0.0", "1");
            assertThat(reader.next("change").json().getString("changes[0].value")).isEqualTo("1");
        }
    }

    /** The revision. */
    private static long put(String name, String value) {
        return given().contentType("text/plain").body(value).put(LIST + "/" + name).jsonPath().getLong("revision");
    }

    private static void patch(String body) {
        given().contentType("application/merge-patch+json").body(body.getBytes(StandardCharsets.UTF_8)).patch(LIST).then()
                .statusCode(200);
    }

    private static ValidatableResponse problem(ValidatableResponse response, int status, String type) {
        return response.statusCode(status).contentType("application/problem+json")
                .body("type", equalTo("urn:raft-config:problem:" + type)).header("Raft-Config-Node", not(emptyString()));
    }

    /** Shorter intervals than in production. */
    static class Times {
        @Produces
        @Singleton
        StreamIntervals intervals() {
            return new StreamIntervals(Duration.ofMillis(100), Duration.ofMinutes(1));
        }
    }
}
