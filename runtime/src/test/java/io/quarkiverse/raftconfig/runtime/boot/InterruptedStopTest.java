package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dev mode and tests start a node again in the process that has stopped it. */
class InterruptedStopTest {
    @Test
    void givesTheDirectoryFreeAndStaysInterrupted(@TempDir Path parent) throws Exception {
        try (LocalNodes nodes = new LocalNodes(parent)) {
            // given a leader, which has something to hand over when it stops
            nodes.found();
            nodes.write("a", "1");
            String leader = nodes.leader("a");

            // when a thread stops it that was interrupted
            Thread.currentThread().interrupt();
            nodes.stop(leader);

            // then that is not forgotten, and the node can be started again
            assertThat(Thread.interrupted()).isTrue();
            nodes.start(leader);
        }
    }
}
