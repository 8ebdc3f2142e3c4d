package io.quarkiverse.raftconfig.rest.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.rest.http.LargeChange;
import io.quarkiverse.raftconfig.rest.http.MemoryBudget;
import io.quarkiverse.raftconfig.rest.http.SlowReader;
import io.quarkiverse.raftconfig.rest.http.StreamIntervals;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;

/** Clients that stop reading are disconnected, and do not block others. */
@Tag("applications")
class StuckReaderTest {
    private static final String BACKUP = "/raft-config/v1/backup";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(
                    jar -> jar.addClasses(Times.class, EventReader.class, EventReader.Event.class, LargeChange.class,
                            SlowReader.class))
            .overrideRuntimeConfigKey("quarkus.raft-config.limits.watches", "1");

    @Test
    void closesAStuckWatch() throws IOException {
        // given a client that has the only allowed watch and does not read
        try (SlowReader reader = new SlowReader()) {
            reader.ask("watch?prefix=stuck.");
            assertThat(statusOfAnother()).isEqualTo(429);

            // when there is more data than the connection can buffer
            for (int i = 0; i < 8; i++) {
                LargeChange.below("stuck.");
            }

            // then it is disconnected
            Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> statusOfAnother() == 200);
        }
    }

    @Test
    void closesAStuckBackup() throws IOException {
        // given a store that is larger than the buffers of connections, and backups that use up the memory for large requests
        for (int i = 0; i < 12; i++) {
            LargeChange.below("backup." + i + ".");
        }
        try (SlowReader first = new SlowReader(); SlowReader second = new SlowReader()) {
            first.ask("backup");
            second.ask("backup");

            // when their clients do not read, then they are disconnected
            // On a busy machine, this client may count as stuck too.
            Awaitility.await().atMost(Duration.ofSeconds(60)).ignoreExceptions()
                    .until(() -> RestAssured.get(BACKUP).statusCode() == 200);
        }
    }

    @Test
    void closesAStuckUpload() throws IOException {
        try (Socket socket = new Socket("localhost", RestAssured.port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write("POST /raft-config/v1/import HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\n\r\na="
                            .getBytes(StandardCharsets.US_ASCII));

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    private static int statusOfAnother() {
        try (EventReader reader = EventReader.open("")) {
            return reader.response().statusCode();
        }
    }

    /** Shorter and smaller than in production. */
    static class Times {
        @Produces
        @Singleton
        MemoryBudget budget(Node node) {
            return new MemoryBudget(160 << 20, node.workers());
        }

        @Produces
        @Singleton
        StreamIntervals intervals() {
            return new StreamIntervals(Duration.ofMillis(100), Duration.ofMillis(500));
        }
    }
}
