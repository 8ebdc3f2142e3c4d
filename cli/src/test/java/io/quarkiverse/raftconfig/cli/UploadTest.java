package io.quarkiverse.raftconfig.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The command hears a node that answers before the end of a large request, and does not wait for ever for one that is silent.
 */
@Timeout(60)
class UploadTest {
    @TempDir
    Path directory;

    @Test
    void aStalledUploadEndsWithTheTimeout() throws IOException {
        // given a server whose system accepts connections, while the server reads nothing
        try (ServerSocket stalled = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            User user = new User("http://127.0.0.1:" + stalled.getLocalPort());
            user.bytes = new byte[30 << 20];

            // when more is sent than the buffers hold, then the command ends, and knows that the file has not arrived
            assertThat(user.run("apply", "-", "--dry-run", "--timeout", "500ms").failure(3))
                    .contains("has stopped reading the request", "Nothing was changed");
        }
    }

    @ParameterizedTest
    @CsvSource({ "400,invalid-request", "413,too-large" })
    void showsARejectionThatComesBeforeTheEndOfTheFile(int status, String type) throws IOException {
        // given a node that answers at once, and never reads the file
        try (HastyNode node = new HastyNode(problem(status, type, ""))) {
            Path file = LargeInputTest.sparseFile(directory.resolve("large.properties"), 400 << 20);

            // when the file is sent
            String error = new User(node.url()).run("apply", file.toString(), "--source", "s", "--dry-run").failure(1);

            // then the user sees the answer, and for a limit also the file
            assertThat(error).isEqualTo("It is " + type + ".\n"
                    + (status == 413 ? "The size of " + file + " is 419430400 bytes. Nothing was changed.\n" : ""));
        }
    }

    @Test
    void waitsAsLongAsABusyNodeAsks() throws IOException {
        String busy = problem(429, "too-many-requests", "Retry-After: 1\r\n");
        try (HastyNode node = new HastyNode(busy, problem(422, "refused", ""))) {
            assertThat(apply(node).failure(1)).isEqualTo("It is refused.\n");

            assertThat(node.arrivalNanos.get(1) - node.arrivalNanos.get(0)).isGreaterThanOrEqualTo(1_000_000_000);
        }
    }

    @Test
    void givesUpIfABusyNodeAsksForMoreThanTheTimeout() throws IOException {
        try (HastyNode node = new HastyNode(problem(429, "too-many-requests", "Retry-After: 3600\r\n"))) {
            assertThat(apply(node).failure(3)).contains("has too many requests", "It is too-many-requests");

            assertThat(node.arrivalNanos).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = { "SSH-2.0\r\n", "HTTP/1.1 400 Bad\r\nTransfer-Encoding: chunked\r\n\r\n-1\r\n" })
    void rejectsAResponseThatIsNotHttp(String response) throws IOException {
        try (HastyNode node = new HastyNode(response)) {
            assertThat(apply(node).failure(3)).contains("the response is not HTTP");
        }
    }

    @Test
    void followsTheTrialOfALargeWrite() {
        try (FakeStore store = new FakeStore()) {
            store.answer(exchange -> {
                exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
                exchange.sendResponseHeaders(200, 0);
                for (String chunk : List.of("event: result\n", "data: {'status':200,'body':", FakeStore.WRITTEN + "}\n\n")) {
                    exchange.getResponseBody().write(chunk.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
                    exchange.getResponseBody().flush();
                }
            });
            String value = "ä".repeat(100_000);

            assertThat(new User(store.url()).run("set", "x", value, "--trial").success()).startsWith("Revision 7");

            assertThat(store.writes()).extracting(FakeStore.Received::body).containsExactly(value);
        }
    }

    @Test
    void sendsALargeWriteThroughAProxy() {
        try (FakeStore proxy = new FakeStore()) {
            proxy.answer(FakeStore.json(FakeStore.WRITTEN));
            User user = new User("http://store.invalid");
            user.variables.put("http_proxy", proxy.url().replace("//", "//ann:p%40ss@"));

            user.run("set", "x", "x".repeat(100_000)).success();

            assertThat(proxy.writes().get(0).target()).startsWith("http://store.invalid/properties/x?");
            assertThat(proxy.writes().get(0).header("Proxy-Authorization")).isEqualTo("Basic YW5uOnBAc3M=");
        }
    }

    private static User.Run apply(HastyNode node) {
        User user = new User(node.url());
        user.bytes = new byte[8 << 20];
        return user.run("apply", "-", "--dry-run", "--timeout", "30s");
    }

    private static String problem(int status, String type, String headers) {
        String body = "{\"type\":\"urn:raft-config:problem:" + type + "\",\"detail\":\"It is " + type + "\"}";
        return "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 " + status + " No\r\n" + headers
                + "content-type: application/problem+json\r\ncontent-length: " + body.length() + "\r\n\r\n" + body;
    }

    /** Answers each connection with the next response, and reads nothing. The last response is repeated. */
    private static final class HastyNode implements AutoCloseable {
        final List<Long> arrivalNanos = new CopyOnWriteArrayList<>();
        private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        private final List<Socket> clients = new CopyOnWriteArrayList<>();

        HastyNode(String... responses) throws IOException {
            new Thread(() -> serve(responses)).start();
        }

        private void serve(String... responses) {
            try {
                for (int i = 0;; i = Math.min(i + 1, responses.length - 1)) {
                    Socket client = server.accept();
                    clients.add(client);
                    arrivalNanos.add(System.nanoTime());
                    client.getOutputStream().write(responses[i].getBytes(StandardCharsets.UTF_8));
                }
            } catch (IOException closed) {
                // The test has ended.
            }
        }

        String url() {
            return "http://127.0.0.1:" + server.getLocalPort();
        }

        @Override
        public void close() throws IOException {
            server.close();
            for (Socket client : clients) {
                client.close();
            }
        }
    }
}
