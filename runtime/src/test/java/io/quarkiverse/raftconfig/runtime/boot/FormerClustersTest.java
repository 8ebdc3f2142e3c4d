package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.disk.FollowerDirectory;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.runtime.settings.TestSettings;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.tool.RaftConfigTool;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.TestWrites;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;
import io.quarkus.runtime.LaunchMode;

/** Members know which clusters theirs has replaced, and their followers learn it from them, over real sockets. */
class FormerClustersTest {
    private static final String SECRET = "a secret that only the nodes of this test have";

    @TempDir
    Path directory;

    private final Deque<EmbeddedNode> nodes = new ArrayDeque<>();
    private int followers;

    @AfterEach
    void stopAll() {
        nodes.forEach(EmbeddedNode::close);
    }

    @Test
    void afterRecoveriesEachMemberKnowsTheFormerClusters() throws Exception {
        // given a member that was recovered twice
        int port = Ports.free();
        EmbeddedNode first = member("a", port, Map.of());
        write(first, "hello");
        ClusterId oldest = cluster(first);
        stop(first);
        recover("a");
        EmbeddedNode second = member("a", port, Map.of());
        ClusterId old = cluster(second);
        stop(second);
        recover("a");
        int peerPort = Ports.free();
        int peerPortOfJoiner = Ports.free();
        EmbeddedNode member = member("a", port, Map.of("peer.port", String.valueOf(peerPort), "members",
                "a=127.0.0.1:" + peerPort + ",b=127.0.0.1:" + peerPortOfJoiner));

        // then its followers learn both former clusters
        assertThat(learntFrom(port, member)).containsExactlyInAnyOrder(oldest, old);

        // and so do those of a member that has joined since
        int portOfJoiner = Ports.free();
        EmbeddedNode joiner = member("b", portOfJoiner,
                Map.of("peer.port", String.valueOf(peerPortOfJoiner), "join", "127.0.0.1:" + peerPort));
        assertThat(learntFrom(portOfJoiner, joiner)).containsExactlyInAnyOrder(oldest, old);
    }

    @Test
    void afterARestoreAMemberKnowsTheClusterOfTheBackup() throws Exception {
        // given a backup
        EmbeddedNode old = member("a", Ports.free(), Map.of());
        write(old, "hello");
        ClusterId former = cluster(old);
        Backup backup = Backup.of(old.node().state(), former.toString(), "a", 0);

        // when it is restored into a new cluster, whose member restarts
        int port = Ports.free();
        EmbeddedNode member = member("b", port, Map.of());
        restore(backup, member);
        stop(member);
        EmbeddedNode restarted = member("b", port, Map.of());

        // then its followers learn the former cluster
        assertThat(learntFrom(port, restarted)).containsExactly(former);
    }

    /** The former clusters that a new follower keeps in its data directory. */
    private List<ClusterId> learntFrom(int port, EmbeddedNode member) throws IOException {
        Path kept = directory.resolve("follower-" + ++followers);
        EmbeddedNode follower = start(Map.of("node-id", "follower", "peer.secret", SECRET, "data-dir", kept.toString(),
                "follow", "127.0.0.1:" + port));
        await().atMost(Duration.ofSeconds(60))
                .until(() -> follower.node().state().revision() == member.node().state().revision());
        stop(follower);
        try (FollowerDirectory state = FollowerDirectory.open(kept)) {
            return Objects.requireNonNull(state.read()).formerClusters();
        }
    }

    private EmbeddedNode member(String id, int followersPort, Map<String, String> others) {
        Map<String, String> settings = new HashMap<>(Map.of("node-id", id, "data-dir", directory.resolve(id).toString(),
                "peer.secret", SECRET, "peer.host", "127.0.0.1", "followers.host", "127.0.0.1", "followers.port",
                String.valueOf(followersPort)));
        settings.putAll(others);
        return start(settings);
    }

    private EmbeddedNode start(Map<String, String> settings) {
        EmbeddedNode node = StartSequence.startNode(TestSettings.patient(LaunchMode.TEST, settings));
        nodes.push(node);
        return node;
    }

    private void stop(EmbeddedNode node) {
        nodes.remove(node);
        node.close();
    }

    private void recover(String id) {
        assertThat(RaftConfigTool.run(new String[] { "recover", directory.resolve(id).toString(), "--node-id", id, "--yes" }))
                .isZero();
    }

    private static void restore(Backup backup, EmbeddedNode member) {
        ValidatedSettings settings = member.settings();
        WriteValidator validator = new WriteValidator(settings.writeLimits(), (name, value) -> List.of(),
                member.encryption());
        ConfigClient client = new ConfigClient(member.fleet(), validator,
                new QuarkusCallingThread(FormerClustersTest.class.getClassLoader(), "test", member.times(), member.node()), 0);
        new TestWrites.Restoring(client).restore(backup, false, Duration.ofSeconds(60)).await().atMost(Duration.ofSeconds(60));
    }

    private static ClusterId cluster(EmbeddedNode node) {
        return Objects.requireNonNull(node.status().identity().clusterId());
    }

    private static void write(EmbeddedNode through, String value) throws Exception {
        Transaction transaction = new Transaction("test", null, null,
                List.of(new Transaction.Change("greeting", value, Expectation.none())));
        through.node().propose(transaction, 60_000).toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
