package io.quarkiverse.raftconfig.rest.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.event.Observes;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.restassured.RestAssured;

/** A client that disconnects before its watch starts does not keep the watch open. */
@Tag("applications")
class AbandonedWatchTest {
    private static final String V1 = "/raft-config/v1/";
    private static final String SLOW = "Slow";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(SlowLogin.class, EventReader.class, EventReader.Event.class))
            .overrideRuntimeConfigKey("quarkus.raft-config.limits.watches", "1");

    @Test
    void disconnectingDuringAuthenticationReleasesTheWatch() throws IOException {
        // given a client that requests the only allowed watch, and disconnects
        abandon("watch", SlowLogin.ENDED.get() + 1);

        // then another client can open it
        await().atMost(ONE_MINUTE).untilAsserted(() -> {
            try (EventReader reader = EventReader.open("")) {
                assertThat(reader.response().statusCode()).isEqualTo(200);
            }
        });
    }

    @Test
    void disconnectingBeforeABackupStartsReleasesItsPlace() throws IOException {
        // given many clients that request a watch and disconnect
        int before = SlowLogin.ENDED.get();
        for (int i = 1; i <= 5; i++) {
            abandon("backup", before + i);
        }

        // then another client can open it
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(RestAssured.get(V1 + "backup").statusCode()).isEqualTo(200));
    }

    /** Sends a request and disconnects during authentication. The request continues anyway. */
    private static void abandon(String path, int ended) throws IOException {
        try (Socket socket = new Socket("localhost", RestAssured.port)) {
            String request = "GET " + V1 + path + " HTTP/1.1\r\nHost: localhost\r\n" + SLOW + ": 1\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            await().atMost(ONE_MINUTE).until(() -> SlowLogin.BEGUN.get() == ended);
        }
        await().atMost(ONE_MINUTE).until(() -> SlowLogin.ENDED.get() == ended);
    }

    /** Completes when the client has disconnected. */
    public static class SlowLogin {
        static final AtomicInteger BEGUN = new AtomicInteger();
        static final AtomicInteger ENDED = new AtomicInteger();

        void filter(@Observes Filters filters) {
            filters.register(request -> {
                if (request.request().getHeader(SLOW) == null) {
                    request.next();
                    return;
                }
                request.request().connection().closeHandler(closed -> {
                    request.next();
                    ENDED.incrementAndGet();
                });
                BEGUN.incrementAndGet();
            }, 1);
        }
    }
}
