package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.wire.tls.SharedFollowerToken;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.runtime.RaftConfigBuilder;
import io.quarkiverse.raftconfig.runtime.RaftConfigHolder;
import io.quarkiverse.raftconfig.runtime.settings.TestSettings;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.TestWrites;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** Nodes that follow a cluster of one, over real sockets. */
@Tag("slow")
class FollowingNodesTest {
    private static final String SECRET = "a secret that only the nodes of this test have";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final Deque<EmbeddedNode> nodes = new ArrayDeque<>();
    private int memberPort;

    @AfterEach
    void stopAll() {
        nodes.forEach(EmbeddedNode::close);
    }

    @Test
    void aFollowerNeedsATokenAndGetsEachChange() throws Exception {
        // given a member with a property, and a follower that has only a token
        EmbeddedNode member = startMember("orders.");
        writeAndServe(member, "greeting", "hello");
        EmbeddedNode follower = follow(memberPort, Map.of("follow-token", SharedFollowerToken.of(SECRET).text()));

        // then it has the property, and gets each change
        assertThat(follower.status().role()).isEqualTo(Role.OBSERVER);
        assertThat(value(follower, "greeting")).isEqualTo("hello");
        write(member, "greeting", "good morning");
        await().atMost(ONE_MINUTE).until(() -> "good morning".equals(value(follower, "greeting")));

        // and the member counts it, also for those who wait for all followers
        await().atMost(ONE_MINUTE).until(() -> member.fleet().followers().total().followers() == 1);
        for (EmbeddedNode node : List.of(member, follower)) {
            assertThat(node.fleet().awaitOnFollowers(2, TIMEOUT.toMillis()).toCompletableFuture().get(60, TimeUnit.SECONDS))
                    .isEqualTo(new FeedResponse.Awaited(1, 0, 0));
        }
    }

    @Test
    void aFollowerWithANameStartsWithItsOwnPropertiesAndGetsTheirChanges() throws Exception {
        // given a member of another application, with a shared and an own value
        EmbeddedNode member = startMember("%orders.");
        write(member, "%prod.greeting", "shared");
        writeAndServe(member, "%orders.greeting", "own");

        // when the configuration of a follower is built as in an application
        SmallRyeConfigBuilder builder = new SmallRyeConfigBuilder().addDefaultInterceptors().withProfile("prod")
                .withSources(new PropertiesConfigSource(Map.of("%prod.greeting", "file",
                        "quarkus.raft-config.application", "orders", "quarkus.raft-config.node-id", "follower",
                        "quarkus.raft-config.follow", "127.0.0.1:" + memberPort, "quarkus.raft-config.peer.secret", SECRET),
                        "file", 250));
        try {
            SmallRyeConfig config = new RaftConfigBuilder().configBuilder(builder).build();
            EmbeddedNode follower = RaftConfigHolder.running();

            // then it has its own value, and sees what it writes
            assertThat(config.getValue("greeting", String.class)).isEqualTo("own");
            write(follower, "%orders.greeting", "new");
            await().atMost(ONE_MINUTE).until(() -> config.getValue("greeting", String.class).equals("new"));
        } finally {
            RaftConfigHolder.stop();
        }
    }

    @Test
    void aFollowerWritesThroughAMemberBelowTheAllowedPrefixes() throws Exception {
        EmbeddedNode member = startMember("orders.");
        EmbeddedNode follower = follow(memberPort, Map.of("node-id", "shop-1", "peer.secret", SECRET));

        // when it writes below the prefix, then both have the value, and the history names the follower
        assertThat(write(follower, "orders.limit", "5")).isInstanceOf(Outcome.Applied.class);
        assertThat(value(follower, "orders.limit")).isEqualTo("5");
        assertThat(member.node().state().get("orders.limit")).map(Property::modifiedBy).hasValue("shop-1/test");

        // when the write is repeated through the member, then it is recognized by its key
        assertThat(write(member, "orders.limit", "5")).isInstanceOfSatisfying(Outcome.Applied.class,
                it -> assertThat(it.repeated()).isTrue());

        // when it writes elsewhere, then that is rejected
        assertThatThrownBy(() -> write(follower, "greeting", "hello")).cause().isInstanceOf(RejectedWrite.class)
                .hasMessageContaining("followers may not write greeting");

        // and a linearizable read shows what was written through the member just before
        write(member, "greeting", "hello");
        assertThat(follower.node().readLinearizable(TIMEOUT.toMillis()).toCompletableFuture().get(60, TimeUnit.SECONDS)
                .find("greeting"))
                .isNotNull();
    }

    @Test
    void aDryRunThroughAFollowerIsRejectedAsTheWriteWouldBe() throws Exception {
        // given a follower that may write below one prefix, and secrets nowhere
        startMember("orders.");
        ConfigClient client = client(follow(memberPort, Map.of("peer.secret", SECRET)));

        // then a dry run below the prefix shows what the write would do
        assertThat(preview(client, "orders.limit")).satisfies(it -> assertThat(it.revision()).isEqualTo(1));

        // and others are rejected, as the write would be
        for (String name : List.of("greeting", "orders.password")) {
            String reason = rejection(() -> write(client, name));
            assertThat(reason).contains("followers").contains(name);
            assertThat(rejection(() -> preview(client, name))).isEqualTo(reason);
        }
        assertThat(rejection(
                () -> TestWrites.preview(client, new Rollback("test", null, null, 0, ""), TIMEOUT).await().indefinitely()))
                .contains("followers may not write");
    }

    @Test
    void aFollowerServesOthersAndStartsWithItsLastStateIfNobodyCanBeReached() throws Exception {
        // given a member, a follower with a data directory, and a follower of that one
        EmbeddedNode member = startMember("orders.");
        write(member, "greeting", "hello");
        int port = Ports.free();
        Map<String, String> kept = Map.of("peer.secret", SECRET, "data-dir", directory.resolve("follower").toString(),
                "followers.host", "127.0.0.1", "followers.port", String.valueOf(port));
        EmbeddedNode follower = follow(memberPort, kept);
        EmbeddedNode second = follow(port, Map.of("peer.secret", SECRET));
        write(member, "greeting", "good morning");
        await().atMost(ONE_MINUTE).until(() -> "good morning".equals(value(second, "greeting")));
        await().atMost(ONE_MINUTE).until(() -> directory.resolve("follower/followed").toFile().exists());

        // when the member has stopped for good, and the follower restarts
        stop(member);
        stop(follower);
        EmbeddedNode restarted = follow(memberPort, kept);

        // then both show the last values, and report that nobody confirms them
        assertThat(value(restarted, "greeting")).startsWith("good morning");
        assertThat(value(second, "greeting")).isEqualTo("good morning");
    }

    @Test
    void aFollowerThatServesHandsItsFollowersOverBeforeItStops() throws Exception {
        // given a follower that has found only the first of two that serve
        EmbeddedNode member = startMember("orders.");
        List<Integer> ports = Ports.free(2);
        EmbeddedNode first = serveAt(ports.get(0));
        EmbeddedNode follower = start(Map.of("node-id", "follower", "peer.secret", SECRET, "follow",
                "127.0.0.1:" + ports.get(0) + ",127.0.0.1:" + ports.get(1)));
        EmbeddedNode second = serveAt(ports.get(1));

        // when the application of the first one stops
        CompletableFuture<Long> leftAtTheEnd = new CompletableFuture<>();
        new StartSequence(first).applicationStops(() -> leftAtTheEnd.complete(first.fleet().followers().total().followers()));

        // then the stop goes on when the follower has moved
        assertThat(leftAtTheEnd).succeedsWithin(ONE_MINUTE).isEqualTo(0L);
        await().atMost(ONE_MINUTE).until(() -> second.fleet().followers().total().followers() == 1);
        write(member, "greeting", "hello");
        await().atMost(ONE_MINUTE).until(() -> "hello".equals(value(follower, "greeting")));
    }

    @Test
    void aFollowerKeepsAStandbyLinkThatItsNodeDoesNotCount() throws Exception {
        // given a follower of the member that also knows a follower that serves
        EmbeddedNode member = startMember("orders.");
        int port = Ports.free();
        FollowerNode follower = (FollowerNode) start(Map.of("node-id", "follower", "peer.secret", SECRET, "follow",
                "127.0.0.1:" + memberPort + ",127.0.0.1:" + port)).node();
        EmbeddedNode serving = serveAt(port);

        // then it opens a link there, and does not follow over it
        await().atMost(ONE_MINUTE).until(follower::hasStandby);
        assertThat(serving.fleet().followers().links()).isEmpty();

        // until its source is gone
        stop(member);
        await().atMost(ONE_MINUTE).until(() -> !follower.hasStandby());
    }

    private EmbeddedNode serveAt(int port) {
        return follow(memberPort,
                Map.of("peer.secret", SECRET, "followers.host", "127.0.0.1", "followers.port", String.valueOf(port)));
    }

    @Test
    void aFollowerThatServesCountsARequestOfATokenOnlyUntilItsAnswer() throws Exception {
        // given the holder of a token behind a follower that serves
        startMember("orders.");
        int port = Ports.free();
        serveAt(port);
        EmbeddedNode holder = follow(port, Map.of("follow-token", SharedFollowerToken.of(SECRET).text()));

        // then it can make more requests, one by one, than it may have in progress
        for (int i = 0; i < 700; i++) {
            assertThat(holder.node().readLinearizable(TIMEOUT.toMillis())).succeedsWithin(ONE_MINUTE);
        }
    }

    @Test
    void aFollowerWhosePortIsInUseFailsToStartAlsoWithAKeptState() throws Exception {
        // given a follower that has kept a state
        startMember("orders.");
        Map<String, String> kept = Map.of("peer.secret", SECRET, "data-dir", directory.resolve("follower").toString());
        stop(follow(memberPort, kept));

        // when it is to serve others at the port of the member
        Map<String, String> serving = new HashMap<>(kept);
        serving.putAll(Map.of("followers.host", "127.0.0.1", "followers.port", String.valueOf(memberPort)));

        // then it does not start
        assertThatThrownBy(() -> follow(memberPort, serving)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("followers.port is " + memberPort);
    }

    /** The settings of production may apply to all profiles. */
    @Test
    void aNodeWithoutANodeIdFollowsNobodyInATest() {
        EmbeddedNode node = start(Map.of("follow", "127.0.0.1:" + Ports.free(), "followers.port", "1"));
        assertThat(node.status().role()).isEqualTo(Role.LEADER);
    }

    @Test
    void aFollowerWithoutAStateFailsToStartIfNobodyCanBeReached() {
        int nobody = Ports.free();
        assertThatThrownBy(() -> follow(nobody, Map.of("peer.secret", SECRET, "startup.timeout", "500ms")))
                .isInstanceOf(ConfigurationException.class).hasMessageContaining("startup.timeout")
                .hasMessageContaining("waits for the store");
    }

    /** As that of the application, without its rules for values. */
    private static ConfigClient client(EmbeddedNode node) {
        WriteValidator validator = new WriteValidator(node.settings().writeLimits(),
                (name, value) -> List.of(), node.encryption());
        return new ConfigClient(node.fleet(), validator,
                new QuarkusCallingThread(FollowingNodesTest.class.getClassLoader(), "test", node.times(), node.node()), 1);
    }

    private static Outcome.Applied preview(ConfigClient client, String name) {
        return TestWrites.preview(client, change(name, "5", null), TIMEOUT).await().indefinitely();
    }

    private static Outcome.Applied write(ConfigClient client, String name) {
        return TestWrites.write(client, change(name, "5", null), TIMEOUT).await().indefinitely();
    }

    private static String rejection(Supplier<?> request) {
        return catchThrowableOfType(Refused.class, request::get).violations().getFirst().message();
    }

    private EmbeddedNode startMember(String writable) {
        memberPort = Ports.free();
        return start(Map.of("node-id", "a", "data-dir", directory.resolve("a").toString(), "peer.secret", SECRET,
                "followers.host", "127.0.0.1", "followers.port", String.valueOf(memberPort), "followers.write", writable));
    }

    private EmbeddedNode follow(int port, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("follow", "127.0.0.1:" + port);
        // Without it, a test does not follow.
        all.putIfAbsent("node-id", "follower");
        return start(all);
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

    private static String value(EmbeddedNode node, String name) {
        return node.node().state().get(name).map(Property::value).orElse("");
    }

    /** A member serves a write a moment after it has acknowledged it. A follower that starts in between gets the old state. */
    private static void writeAndServe(EmbeddedNode member, String name, String value) throws Exception {
        CompletableFuture<Void> served = new CompletableFuture<>();
        // Listeners are called in order, and that of the port for followers is there already.
        member.node().addListener(new NodeListener() {
            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                if (after.get(name).isPresent()) {
                    served.complete(null);
                }
            }
        });
        write(member, name, value);
        served.get(60, TimeUnit.SECONDS);
    }

    /** As {@code ConfigClient} does: with a key, so that it is done once. */
    private static Outcome write(EmbeddedNode through, String name, String value) throws Exception {
        return through.node().propose(change(name, value, name + value), TIMEOUT.toMillis()).toCompletableFuture().get(60,
                TimeUnit.SECONDS);
    }

    private static Transaction change(String name, String value, @Nullable String key) {
        return new Transaction("test", null, key, List.of(new Transaction.Change(name, value, Expectation.none())));
    }
}
