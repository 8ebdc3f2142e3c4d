package io.quarkiverse.raftconfig.rest;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.testing.Chapter;
import io.restassured.RestAssured;

/** Limits of request bodies, with {@code Content-Length} and in chunks. */
@Chapter(of = PlainApplicationTest.class)
public class BodiesApiChapter {
    private static final String LIST = "/raft-config/v1/properties";
    private static final String RESTORE = "/raft-config/v1/restore";
    /** A value of 64 KiB with every byte escaped in JSON, and the rest of the body. */
    private static final int PUT_BYTES_MAX = 6 * 65_536 + 16_384;
    /** The same for a transaction of the maximum size. No write has a larger body. */
    private static final int WRITE_BYTES_MAX = 6 * (1 << 20) + 16_384;
    /** The default limit of Quarkus. */
    private static final int SERVER_BYTES_MAX = 10 << 20;

    /** A client that sends exactly the given text. */
    private static final class Talk implements AutoCloseable {
        private final Socket socket;

        Talk() throws IOException {
            socket = new Socket("localhost", RestAssured.port);
            socket.setSoTimeout(60_000);
            socket.setTcpNoDelay(true);
        }

        Talk say(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            return this;
        }

        Talk head(String method, String path, String... headers) throws IOException {
            return say(method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: text/plain\r\n"
                    + String.join("\r\n", headers) + "\r\n\r\n");
        }

        Talk chunk(String text) throws IOException {
            return say(Integer.toHexString(text.length()) + "\r\n" + text + "\r\n");
        }

        /** The next line from the server. */
        String line() throws IOException {
            StringBuilder line = new StringBuilder();
            for (int next = socket.getInputStream().read(); next >= 0 && next != '\n'; next = socket.getInputStream().read()) {
                line.append((char) next);
            }
            return line.toString().trim();
        }

        /** Everything else from the server, until the connection ends. */
        String rest() throws IOException {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }

        /** Closes the output. */
        void hangUp() throws IOException {
            socket.shutdownOutput();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @Test
    void acceptsABodyInChunks() throws Exception {
        // given a client that sends its body in chunks, while others send requests
        try (Talk talk = new Talk()) {
            talk.head("PUT", LIST + "/chunked.a", "Transfer-Encoding: chunked", "Connection: close");
            for (String piece : List.of("once", " upon", " a time")) {
                talk.chunk(piece);
                given().contentType("text/plain").body(piece).put(LIST + "/chunked.between").then().header("ETag",
                        notNullValue());
                given().get(LIST + "/chunked.a").then().statusCode(404);
            }

            // when it is complete, then the value has all chunks
            talk.say("0\r\n\r\n");
            assertThat(talk.rest()).startsWith("HTTP/1.1 201 ");
        }
        given().get(LIST + "/chunked.a").then().statusCode(200).body("value", equalTo("once upon a time"));

        // and the same holds for a large body, and an empty one
        String large = "x".repeat(65_536);
        assertThat(put("chunked.b", "text/plain", inChunks(large.getBytes(StandardCharsets.US_ASCII))).statusCode())
                .isEqualTo(201);
        given().get(LIST + "/chunked.b").then().body("value", equalTo(large));
        assertThat(put("chunked.c", "text/plain", inChunks(new byte[0])).statusCode()).isEqualTo(201);
        given().get(LIST + "/chunked.c").then().body("value", equalTo(""));
    }

    @Test
    void acceptsLargeBodiesAndThoseWithoutALengthOverHttp2() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://localhost:" + RestAssured.port + LIST + "/two"))
                .header("Content-Type", "application/json");
        // The first request upgrades the connection.
        client.send(request.GET().build(), HttpResponse.BodyHandlers.discarding());

        for (BodyPublisher body : List.of(BodyPublishers.ofByteArray(padded(100_000)), inChunks(padded(20)))) {
            HttpResponse<String> response = client.send(request.PUT(body).build(), HttpResponse.BodyHandlers.ofString());

            assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
        }
        assertTooLarge(
                client.send(request.PUT(inChunks(padded(PUT_BYTES_MAX + 1))).build(), HttpResponse.BodyHandlers.ofString()));
    }

    @Test
    void acceptsTheMaximumSizeAndNotOneByteMore() throws Exception {
        byte[] most = padded(PUT_BYTES_MAX);
        byte[] tooMuch = padded(PUT_BYTES_MAX + 1);
        assertThat(put("limit.a", "application/json", BodyPublishers.ofByteArray(most)).statusCode()).isEqualTo(201);
        assertThat(put("limit.b", "application/json", inChunks(most)).statusCode()).isEqualTo(201);
        assertTooLarge(put("limit.c", "application/json", BodyPublishers.ofByteArray(tooMuch)));
        assertTooLarge(put("limit.c", "application/json", inChunks(tooMuch)));
        given().get(LIST + "/limit.b").then().body("value", equalTo("1"));
        given().get(LIST + "/limit.c").then().statusCode(404);
    }

    @Test
    void returnsAProblemForTheLimitOfTheServer() throws Exception {
        // An invalid backup is rejected for its content, up to the size limit of the server.
        byte[] beginning = "RAFTCFBK".getBytes(StandardCharsets.US_ASCII);
        HttpResponse<String> most = send("POST", RESTORE, "application/octet-stream",
                inChunks(Arrays.copyOf(beginning, SERVER_BYTES_MAX)));
        assertThat(most.statusCode()).as(most.body()).isEqualTo(400);
        assertTooLarge(
                send("POST", RESTORE, "application/octet-stream", inChunks(Arrays.copyOf(beginning, SERVER_BYTES_MAX + 1))));
    }

    @Test
    void rejectsAnotherFileThanABackupAfterItsFirstBytes() throws Exception {
        try (Talk talk = new Talk()) {
            talk.head("POST", RESTORE, "Content-Length: " + SERVER_BYTES_MAX).say("<html>");

            assertThat(talk.rest()).startsWith("HTTP/1.1 400 ").contains("this file is not a backup");
        }
    }

    @Test
    void rejectsATooLargeBodyBeforeItsEnd() throws Exception {
        // given a client that has sent more than the limit, and would continue
        try (Talk talk = new Talk()) {
            talk.head("PUT", LIST + "/endless", "Transfer-Encoding: chunked");
            talk.chunk("x".repeat(WRITE_BYTES_MAX)).chunk("x");

            // then it gets the error, and the connection ends
            assertThat(talk.rest()).startsWith("HTTP/1.1 413 ").contains("\"urn:raft-config:problem:too-large\"")
                    .containsIgnoringCase("Content-Type: application/problem+json").containsIgnoringCase("Connection: close");
        }
        given().get(LIST + "/endless").then().statusCode(404);
    }

    @Test
    void aClientThatReadsOnlyAfterItsWholeBodyGetsTheRejection() throws Exception {
        try (Talk talk = new Talk()) {
            talk.head("POST", "/raft-config/v1/import", "Content-Length: " + 100_000_000);
            for (int i = 0; i < 100; i++) {
                talk.say("x".repeat(1_000_000));
            }

            assertThat(talk.rest()).startsWith("HTTP/1.1 413 ").contains("quarkus.raft-config.limits.import-size");
        }
    }

    @Test
    void anIncompleteBodyChangesNothing() throws Exception {
        for (String framing : List.of("Transfer-Encoding: chunked", "Content-Length: 100")) {
            // given a client that disconnects in the middle of its body
            try (Talk talk = new Talk()) {
                talk.head("PUT", LIST + "/broken.off", framing);
                if (framing.startsWith("Transfer")) {
                    talk.chunk("half of it");
                } else {
                    talk.say("half of it");
                }
                talk.hangUp();

                // then the incomplete value is not written
                assertThat(talk.rest()).doesNotContain("HTTP/1.1 2");
            }
            given().get(LIST + "/broken.off").then().statusCode(404);
        }
    }

    @Test
    void sends100ContinueOnce() throws Exception {
        for (String framing : List.of("Transfer-Encoding: chunked", "Content-Length: 4")) {
            try (Talk talk = new Talk()) {
                // given a client that waits for 100 Continue before it sends its body
                talk.head("PUT", LIST + "/expected", framing, "Expect: 100-continue", "Connection: close");

                // when it sends the body, then it gets the usual response
                assertThat(talk.line()).isEqualTo("HTTP/1.1 100 Continue");
                assertThat(talk.line()).isEmpty();
                if (framing.startsWith("Transfer")) {
                    talk.chunk("once").say("0\r\n\r\n");
                } else {
                    talk.say("once");
                }
                assertThat(talk.rest()).startsWith("HTTP/1.1 20").doesNotContain("100 Continue");
            }
            given().get(LIST + "/expected").then().body("value", equalTo("once"));
        }
        // and a client that announces too much gets the error before it sends the body
        try (Talk talk = new Talk()) {
            talk.head("PUT", LIST + "/expected", "Content-Length: 11000000", "Expect: 100-continue");
            assertThat(talk.rest()).startsWith("HTTP/1.1 413 ").contains("\"urn:raft-config:problem:too-large\"");
        }
    }

    /** JSON of this size, most of which is not part of the value. */
    private static byte[] padded(int bytes) {
        String value = "{\"value\": \"1\"}";
        return (value + " ".repeat(bytes - value.length())).getBytes(StandardCharsets.US_ASCII);
    }

    private static BodyPublisher inChunks(byte[] bytes) {
        return BodyPublishers.fromPublisher(BodyPublishers.ofByteArray(bytes));
    }

    private static HttpResponse<String> put(String name, String contentType, BodyPublisher body) throws Exception {
        return send("PUT", LIST + "/" + name, contentType, body);
    }

    /** Sends the body without Content-Length, unlike RestAssured. */
    private static HttpResponse<String> send(String method, String path, String contentType, BodyPublisher body)
            throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + RestAssured.port + path))
                .version(HttpClient.Version.HTTP_1_1).header("Content-Type", contentType).method(method, body).build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static void assertTooLarge(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(413);
        assertThat(response.headers().firstValue("Content-Type")).contains("application/problem+json");
        assertThat(response.body()).contains("\"urn:raft-config:problem:too-large\"");
        assertThat(response.headers().firstValue("Raft-Config-Node")).isPresent();
    }
}
