package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.properties.command.Transaction;

/** A single member with real threads and a real directory says when it can't work any more. */
class NodeInTroubleTest {
    private LocalNodes nodes;
    private EmbeddedNode node;

    @BeforeEach
    void start(@TempDir Path parent) {
        nodes = new LocalNodes(parent);
        nodes.startAlone("a");
        nodes.write("a", "hello");
        node = nodes.node("a");
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void anIdleMemberNoticesThatItsDirectoryIsDeletedAndKeepsItsValues() throws IOException {
        deleteDirectory();

        await().atMost(ONE_MINUTE).until(() -> DegradedStatus.DATA_DELETED.reason().equals(nodes.status("a").degraded()));
        assertThat(nodes.shows("a", "hello")).isTrue();
        assertThat(node.failure()).as("a restart would lose the values").isNull();
    }

    @Test
    void soDoesOneThatHasLostOnlyTheImageOfItsLog() throws IOException {
        Files.delete(nodes.directory("a").resolve("image"));

        await().atMost(ONE_MINUTE).until(() -> DegradedStatus.DATA_DELETED.reason().equals(nodes.status("a").degraded()));
    }

    @Test
    void noWriteIsAcknowledgedAfterTheDirectoryIsDeleted() throws IOException {
        deleteDirectory();

        assertThat(node.node().propose(new Transaction("test", null, null,
                List.of(new Transaction.Change("greeting", "lost", Expectation.none()))), 60_000).toCompletableFuture())
                .failsWithin(ONE_MINUTE);
        assertThat(nodes.shows("a", "hello")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = { "loop", "notifier", "files", "workers" })
    void aTaskThatFindsTheHeapFullFailsLiveness(String threads) {
        assertThat(node.failure()).isNull();

        executor(threads).execute(() -> {
            throw new OutOfMemoryError("Java heap space");
        });

        await().atMost(ONE_MINUTE).until(() -> node.failure() != null);
    }

    /** It may write a line of the audit log, which blocks if standard output does. */
    @Test
    void whatFollowsAnAnswerNeverRunsOnTheLoop() {
        CompletableFuture<String> thread = new CompletableFuture<>();
        QuarkusCallingThread caller = new QuarkusCallingThread(getClass().getClassLoader(), "shop", node.times(), node.node());

        executor("loop").execute(() -> caller.answers().execute(() -> thread.complete(Thread.currentThread().getName())));

        assertThat(thread).succeedsWithin(ONE_MINUTE).asString().doesNotContain("loop");
    }

    private Executor executor(String threads) {
        return switch (threads) {
            case "loop" -> task -> node.later(Duration.ofMillis(1), task);
            case "notifier" -> node::onNotifier;
            case "files" -> node::onFileThread;
            default -> node.node().workers();
        };
    }

    private void deleteDirectory() throws IOException {
        try (Stream<Path> files = Files.list(nodes.directory("a"))) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(nodes.directory("a"));
    }
}
