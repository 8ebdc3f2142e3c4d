package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two processes with one identity, over real sockets and real directories. */
@Tag("core")
class CopiedDirectoryTest {
    @Test
    void disturbsNobodyAndTakesNoPart(@TempDir Path parent) throws Exception {
        try (LocalNodes nodes = new LocalNodes(parent, "copy").toleratingStalls()) {
            // given a cluster of three, of which one node's directory was copied
            nodes.found();
            nodes.write("a", "1");
            nodes.stop("b");
            copy(nodes.directory("b"), nodes.directory("copy"));
            nodes.start("b");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> nodes.status("b").caughtUp() && nodes.status("b").reachableVoters() == 3);
            long term = nodes.status("a").term();

            // when the copy is started beside the node, with a short election timeout
            nodes.startAs("b", "copy", Map.of("election-timeout", "1s"));

            // then for longer than its election would take there is no election, and the copy is connected with nobody
            await().during(Duration.ofSeconds(3)).atMost(Duration.ofSeconds(60)).until(() -> Stream.of("a", "b", "c")
                    .allMatch(name -> nodes.status(name).term() == term && nodes.status(name).reachableVoters() == 3)
                    && nodes.status("copy").reachableVoters() == 1);
            assertThat(nodes.status("copy").leader()).isNull();
            assertThat(nodes.status("copy").term()).isEqualTo(term);

            // and what is written reaches all but the copy
            nodes.write("b", "2");
            await().atMost(ONE_MINUTE)
                    .until(() -> Stream.of("a", "b", "c").allMatch(name -> nodes.shows(name, "2")));
            assertThat(nodes.shows("copy", "2")).isFalse();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }
}
