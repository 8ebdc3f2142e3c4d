package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.health.Checks;
import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.runtime.settings.TestSettings;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;

/** Which nodes start and are ready while the cluster has no majority, or no member. Over real sockets. */
@Tag("slow")
class OutageTest {
    private static final String SECRET = "a secret that only the nodes of this test have";
    private static final String FEED = "feed";

    @TempDir
    Path directory;

    private LocalNodes members;
    private final Deque<EmbeddedNode> followers = new ArrayDeque<>();

    @BeforeEach
    void choosePorts() {
        members = new LocalNodes(directory, FEED);
    }

    @AfterEach
    void stopAll() {
        followers.forEach(EmbeddedNode::close);
        members.close();
    }

    @Test
    void aMemberIsReadyFromItsFirstCurrentValuesUntilItStops() throws Exception {
        // given a member that has restarted alone, and so is not ready
        foundAndStop();
        members.start("a", Map.of());
        EmbeddedNode member = members.node("a");
        assertThat(Checks.ready(member)).startsWith("no leader is known");

        // when it has had a leader, and loses it before any probe has asked
        members.start("b");
        assertThat(member.node().caughtUp()).succeedsWithin(ONE_MINUTE);
        members.stop("b");
        await().atMost(ONE_MINUTE).until(() -> Checks.store(member).startsWith("no leader is known"));

        // then it is ready until it stops
        assertThat(Checks.ready(member)).isEqualTo(Checks.UP);
        new StartSequence(member).applicationStops(() -> {
        });
        assertThat(Checks.ready(member)).isEqualTo("the node is shutting down");
    }

    @Test
    void aMemberThatWasRemovedIsNotReady() throws Exception {
        members.found();
        EmbeddedNode member = members.node("c");
        await().atMost(ONE_MINUTE).until(() -> Checks.ready(member).equals(Checks.UP));

        WantedMember voter = new WantedMember(null, true);
        members.changeMembers("a", new TreeMap<>(Map.of(new NodeId("a"), voter, new NodeId("b"), voter)));

        await().atMost(ONE_MINUTE).until(() -> Checks.ready(member).startsWith("this node was removed"));
    }

    @Test
    void aMemberStaysReadyWhenItsDiskFails() throws IOException {
        // given a member that is ready
        members.start("a", Map.of());
        members.write("a", "hello");
        EmbeddedNode member = members.node("a");
        await().atMost(ONE_MINUTE).until(() -> Checks.ready(member).equals(Checks.UP));

        // when it can't write a snapshot
        Files.move(members.directory("a"), directory.resolve("gone"));
        assertThat(members.member("a").takeSnapshot(10_000)).failsWithin(ONE_MINUTE);

        // then only the health of the store is down
        await().atMost(ONE_MINUTE).until(() -> Checks.store(member).equals(DegradedStatus.DATA_DELETED.reason()));
        assertThat(Checks.ready(member)).isEqualTo(Checks.UP);
    }

    @Test
    @Tag("core")
    void aFollowerStartsWithTheValuesOfTheLastMember() throws Exception {
        // given one member of three
        foundAndStop();
        members.start("a", serving());

        // when followers start
        EmbeddedNode once = follow(Map.of());
        EmbeddedNode withLeader = follow(Map.of("health.readiness", "leader"));

        // then they have its values, and know that nobody confirms them
        for (EmbeddedNode follower : List.of(once, withLeader)) {
            assertThat(follower.status().revision()).isEqualTo(members.revision("a")).isPositive();
            assertThat(Checks.store(follower)).startsWith("no member has confirmed the values");
        }
        assertThat(Checks.ready(once)).isEqualTo(Checks.UP);
        assertThat(Checks.ready(withLeader)).startsWith("no member has confirmed the values");
    }

    @Test
    void aFollowerCanStartWithItsDeployedValuesAndFollowsLater() {
        // when a follower may start without values, and finds no member
        long beforeMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        EmbeddedNode follower;
        try (Logged logged = Logged.forOperators()) {
            follower = follow(Map.of("startup.mode", "best-effort", "startup.timeout", "200ms"));
            assertThat(logged.messages()).singleElement().asString().contains("deployed values", members.address(FEED));
        }

        // then it has started, and is ready after a short wait
        assertThat(Checks.started(follower)).isEqualTo(Checks.UP);
        await().atMost(ONE_MINUTE).until(() -> Checks.ready(follower).equals(Checks.UP));
        assertThat(Checks.store(follower)).startsWith("waiting for the store");
        assertThat(((FollowerNode) follower.node()).ageMillis()).isBetween(FeedTiming.START_MILLIS,
                follower.node().clock().nowMillis() - beforeMillis);

        // and it gets the values when there is a member
        members.start("a", serving());
        members.write("a", "hello");
        await().atMost(ONE_MINUTE).until(() -> follower.status().revision() == 1 && Checks.store(follower).equals(Checks.UP));
    }

    @Test
    @Tag("core")
    void aWrongSecretIsNotTakenForAnOutage() {
        members.start("a", serving());

        assertThatThrownBy(() -> follow(Map.of("startup.mode", "best-effort", "startup.timeout", "10s", "peer.secret",
                "not " + SECRET))).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("credentials of this node were rejected").hasMessageContaining("peer.secret");
    }

    @Test
    @Tag("core")
    void aFollowerWithOldValuesIsReadyUnlessItsSecretIsRejected() throws Exception {
        // given two followers that have kept values which nobody confirms
        foundAndStop();
        members.start("a", serving());
        Map<String, String> right = Map.of("data-dir", directory.resolve("right").toString());
        Map<String, String> wrong = new HashMap<>(right);
        wrong.put("data-dir", directory.resolve("wrong").toString());
        List.of(right, wrong).forEach(this::follow);
        followers.forEach(EmbeddedNode::close);
        followers.clear();

        // when they restart, the first with a wrong secret
        wrong.put("peer.secret", "not " + SECRET);
        EmbeddedNode rejected = follow(wrong);
        EmbeddedNode accepted = follow(right);

        // then only the second becomes ready
        await().atMost(ONE_MINUTE).until(() -> Checks.ready(accepted).equals(Checks.UP));
        await().atMost(ONE_MINUTE).until(((FollowerNode) rejected.node())::isRejected);
        assertThat(Checks.ready(rejected)).startsWith("no member has confirmed the values");
    }

    @Test
    void aCommandWithoutAClusterFoundsNoneAndCanRunTwice() {
        for (int i = 0; i < 2; i++) {
            EmbeddedNode command = StartSequence
                    .startNode(TestSettings.patient(LaunchMode.NORMAL, Map.of("startup.mode", "best-effort")));
            followers.push(command);

            assertThat(command.status().role()).isEqualTo(Role.OBSERVER);
            assertThat(command.settings().dataDir()).isNull();
        }
    }

    private void foundAndStop() throws Exception {
        members.found();
        members.write("a", "hello");
        List.of("a", "b", "c").forEach(members::stop);
    }

    private Map<String, String> serving() {
        return Map.of("peer.secret", SECRET, "followers.host", "127.0.0.1", "followers.port",
                members.address(FEED).replaceAll(".*:", ""));
    }

    private EmbeddedNode follow(Map<String, String> others) {
        Map<String, String> settings = new HashMap<>(Map.of("follow", members.address(FEED), "peer.secret", SECRET));
        // Without it, a test does not follow.
        settings.put("node-id", "follower");
        settings.putAll(others);
        followers.push(StartSequence.startNode(TestSettings.patient(LaunchMode.TEST, settings)));
        return followers.element();
    }
}
