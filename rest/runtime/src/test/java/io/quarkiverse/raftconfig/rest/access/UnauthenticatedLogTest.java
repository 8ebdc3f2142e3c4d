package io.quarkiverse.raftconfig.rest.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.logging.Level;
import java.util.logging.Logger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;

class UnauthenticatedLogTest {
    private final Logger audit = Logger.getLogger(RaftConfigLog.AUDIT_CATEGORY);
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final UnauthenticatedLog log = new UnauthenticatedLog(timers::add);

    @AfterEach
    void stopListening() {
        audit.setFilter(null);
        audit.setLevel(null);
    }

    @Test
    void countsTheRestOfEachMinuteAlsoIfNoRequestFollows() {
        List<String> lines = new ArrayList<>();
        audit.setLevel(Level.INFO);
        audit.setFilter(record -> !lines.add(String.format(record.getMessage(), record.getParameters())));

        for (int requests : new int[] { 30, 11 }) {
            for (int i = 0; i < requests; i++) {
                log.log("127.0.0.1", "GET /");
            }
            timers.remove().run();
        }

        assertThat(lines).hasSize(22);
        assertThat(lines.get(10)).contains("20 more");
        assertThat(lines.get(21)).contains("1 more");
        assertThat(timers).isEmpty();
    }
}
