package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node was away, and its application is about to read the configuration: does it have what was written meanwhile? */
class StartAfterFailureTest {
    @TempDir
    Path directory;

    @Test
    void aStartThatNeedsTheCurrentValuesWaitsForThem() throws Exception {
        try (LocalNodes nodes = new LocalNodes(directory)) {
            nodes.found();
            nodes.write("a", "wrong");

            // given a node whose application did not start, and a correction since then
            nodes.stop("c");
            Path starting = Files.createFile(nodes.directory("c").resolve("starting"));
            nodes.write("a", "right");

            // when it starts again, then it has the correction at once
            nodes.startInProduction("c", Map.of());
            assertThat(nodes.shows("c", "right")).isTrue();

            // and the same for one that is to start with a revision that it does not have yet
            nodes.stop("c");
            Files.delete(starting);
            nodes.write("a", "later");
            nodes.startInProduction("c", Map.of("startup.values", "3"));
            assertThat(nodes.revision("c")).isEqualTo(3);

            // and this start says nothing about the current values
            assertThat(starting).doesNotExist();
        }
    }

    @Test
    void withoutAMajorityItStartsWithWhatItHas() throws Exception {
        try (LocalNodes nodes = new LocalNodes(directory)) {
            nodes.found();
            nodes.write("a", "wrong");
            nodes.stop("a");
            nodes.stop("b");
            nodes.stop("c");

            // given a start that failed, when no other node runs, then the next one does not fail because of that
            Files.createFile(nodes.directory("c").resolve("starting"));
            nodes.startInProduction("c", Map.of("startup.timeout", "5s"));
            assertThat(nodes.revision("c")).isLessThanOrEqualTo(1);
        }
    }
}
