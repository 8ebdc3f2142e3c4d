package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.OtherJvm;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.tool.RaftConfigTool;

/** The last resort, over real sockets and real directories, with the tool as a process of its own. */
@Tag("slow")
class RecoveredClusterTest {
    @Test
    void goesOnAloneAndHearsNothingOfTheOldCluster(@TempDir Path parent) throws Exception {
        try (LocalNodes nodes = new LocalNodes(parent)) {
            // given a cluster of three with a property, of which only c's directory is left
            nodes.found();
            nodes.write("a", "before");
            await().atMost(ONE_MINUTE).until(() -> nodes.shows("c", "before"));
            long revision = nodes.revision("c");
            nodes.stop("a");
            nodes.stop("b");
            nodes.stop("c");

            // when a new cluster is founded from it, by a process of its own
            String directory = nodes.directory("c").toString();
            assertThat(tool("verify", directory)).isZero();
            assertThat(tool("recover", directory, "--node-id", "c")).isEqualTo(4);
            assertThat(toolAsProcess("recover", directory, "--node-id", "c", "--yes")).isZero();
            assertThat(tool("verify", directory)).isZero();

            // then c leads alone, shows what was there, and takes writes
            nodes.startAs("c", "c", Map.of("election-timeout", "10s"));
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> nodes.status("c").role() == Role.LEADER && nodes.status("c").caughtUp());
            assertThat(nodes.shows("c", "before")).isTrue();
            assertThat(nodes.status("c").membership().voters()).hasSize(1);
            assertThat(nodes.revision("c")).isGreaterThanOrEqualTo(revision);
            long recovered = nodes.revision("c");
            nodes.write("c", "after");
            assertThat(nodes.revision("c")).isGreaterThan(recovered);
            assertThat(toolAsProcess("verify", directory)).isEqualTo(3);

            // and when the others come back with their old data, they are a cluster of their own, and change nothing here
            long term = nodes.status("c").term();
            nodes.start("a");
            nodes.start("b");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> nodes.status("a").leader() != null && nodes.status("b").leader() != null);
            nodes.write("a", "theirs");
            await().during(Duration.ofSeconds(3)).atMost(Duration.ofSeconds(60)).until(() -> nodes.status("c").term() == term
                    && nodes.status("c").role() == Role.LEADER && nodes.shows("c", "after"));
            assertThat(nodes.status("c").reachableVoters()).isEqualTo(1);
            assertThat(nodes.status("a").reachableVoters()).isEqualTo(2);
            assertThat(nodes.shows("b", "after")).isFalse();
        }
    }

    private static int tool(String... args) {
        return RaftConfigTool.run(args);
    }

    /** With the class path of this test: the jars are those of an application. */
    private static int toolAsProcess(String... args) throws Exception {
        Process process = OtherJvm.of(RaftConfigTool.class, args).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(said).isNotEmpty().doesNotContain("before\n").doesNotContain("greeting").doesNotContain("Exception");
        return process.waitFor();
    }
}
