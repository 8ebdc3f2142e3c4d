package io.quarkiverse.raftconfig.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node that has stopped reading does not hold the command for ever. */
@Timeout(60)
class UploadTest {
    @Test
    void aStalledUploadEndsWithTheTimeout() throws IOException {
        // given a server whose system accepts connections, while the server reads nothing
        try (ServerSocket stalled = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            User user = new User("http://127.0.0.1:" + stalled.getLocalPort());
            user.bytes = new byte[32 << 20];

            // when more is sent than the buffers hold, then the command ends, and knows that the file has not arrived
            assertThat(user.run("apply", "-", "--dry-run", "--timeout", "500ms").failure(3))
                    .contains("has stopped reading the request", "Nothing was changed");
        }
    }
}
