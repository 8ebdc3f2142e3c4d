package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;

/** An upload that fails names its file, and a node that has stopped reading does not hold the command for ever. */
@Timeout(60)
class UploadTest {
    /** More than the buffers of a connection hold. */
    private static final int FILE_BYTES = 40 << 20;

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
                    .contains("stopped reading during the upload of standard input", "Nothing was changed");
        }
    }

    @Test
    void showsAnEarlyRejectionIfTheNodeReadsTheRestOfTheFile() throws IOException {
        User.Run run = applyLargeFile(exchange -> {
            problem(413, "too-large").send(exchange);
            exchange.getResponseBody().flush();
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            exchange.close();
        });

        assertThat(run.failure(1))
                .isEqualTo("It is too-large.\nThe size of " + file() + " is 41943040 bytes. Nothing was changed.\n");
    }

    @Test
    void namesTheFileAndItsSizeIfTheNodeClosesTheConnection() throws IOException {
        User.Run run = applyLargeFile(FakeStore.lost()::send);

        assertThat(run.failure(3)).contains("Nothing was changed",
                "it closed the connection during the upload of " + file() + " (41943040 bytes)",
                "may have rejected it for its size");
    }

    @Test
    void blamesAFileThatBecomesShorter() throws IOException {
        User.Run run = applyLargeFile(exchange -> {
            LargeInputTest.sparseFile(file(), 0);
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
        });

        assertThat(run.failure(2)).isEqualTo("Can't read " + file() + ": it became shorter while it was sent.\n");
    }

    private Path file() {
        return directory.resolve("large.properties");
    }

    /** Unlike a {@link FakeStore}, {@code node} is called before the body is read. */
    private User.Run applyLargeFile(HttpHandler node) throws IOException {
        LargeInputTest.sparseFile(file(), FILE_BYTES);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", node);
        server.start();
        try {
            return new User("http://127.0.0.1:" + server.getAddress().getPort()).run("apply", file().toString(), "--source",
                    "s", "--dry-run");
        } finally {
            server.stop(0);
        }
    }
}
