package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.CheckingValues;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.trials.HealthSample;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Reason;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Verdict;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;
import io.quarkiverse.raftconfig.fleet.trials.host.CoordinatedTrial;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.runtime.settings.TestSettings;
import io.quarkus.runtime.LaunchMode;

/** A member, and nodes that follow it directly and through another one, try a value. */
@Tag("core")
class TrialsOfFollowersTest {
    private static final String SECRET = "a secret that only the nodes of this test have";

    @TempDir
    Path directory;

    private final List<EmbeddedNode> nodes = new ArrayList<>();
    private final List<App> apps = new ArrayList<>();
    private EmbeddedNode member;
    private volatile boolean isBad;

    @BeforeEach
    void start() {
        int port = Ports.free();
        int port2 = Ports.free();
        member = start("shop", Map.of("node-id", "a", "data-dir", directory.resolve("a").toString(), "peer.secret", SECRET,
                "followers.host", "127.0.0.1", "followers.port", String.valueOf(port)));
        start("orders", Map.of("follow", "127.0.0.1:" + port, "node-id", "f1", "peer.secret", SECRET, "followers.host",
                "127.0.0.1", "followers.port", String.valueOf(port2)));
        start("orders", Map.of("follow", "127.0.0.1:" + port2, "node-id", "f2", "peer.secret", SECRET));
        await().atMost(ONE_MINUTE).until(() -> member.fleet().followers().total().followers() == 2
                && member.fleet().followers().builds().contains(new ApplicationBuild("orders", "1")));
    }

    @AfterEach
    void stop() {
        nodes.forEach(EmbeddedNode::close);
    }

    @Test
    void oneInstanceOfEachApplicationTriesAValueFirst() throws Exception {
        CoordinatedTrial coordinated = startTrial(10_000);
        await().atMost(ONE_MINUTE).until(() -> users().size() == 2);
        assertThat(users()).contains("shop").contains("orders");

        // then all do, and nobody after the end
        assertThat(verdict(coordinated).reason()).isEqualTo(Reason.AGREED);
        assertThat(users()).hasSize(3);
        assertThat(coordinated.untried()).isEmpty();
        coordinated.end(0);
        await().atMost(ONE_MINUTE).until(() -> users().isEmpty());
    }

    @Test
    void anInstanceThatDisappearsEndsTheTrialForAll() throws Exception {
        // The first step lasts until the instance has disappeared.
        long millis = 600_000;
        CoordinatedTrial coordinated = startTrial(millis);
        await().atMost(ONE_MINUTE.plusMillis(TrialCoordinator.observedBeforeMillis(millis))).until(() -> users().size() == 2);
        App lost = apps.stream().filter(it -> it.tries && it.name.equals("orders")).findFirst().orElseThrow();
        nodes.remove(lost.node);
        lost.node.close();
        lost.tries = false;

        Verdict verdict = verdict(coordinated);
        assertThat(verdict.reason()).isEqualTo(Reason.LOST);
        assertThat(verdict.results()).anySatisfy(it -> assertThat(it.application()).isEqualTo("orders"));
        await().atMost(ONE_MINUTE).until(() -> users().isEmpty());
        assertThat(apps).filteredOn(it -> it.name.equals("orders")).filteredOn(it -> it.hasTried).hasSize(1);
    }

    @Test
    void anApplicationThatIsLeftOutCanNotPreventAWrite() throws Exception {
        // given orders that have a problem, and a trial without them
        isBad = true;
        CoordinatedTrial coordinated = startTrial(5_000, "orders");

        // then only the shop tries the value, and agrees
        assertThat(verdict(coordinated).reason()).isEqualTo(Reason.AGREED);
        assertThat(users()).containsExactly("shop");
        assertThat(coordinated.untried()).containsExactly("orders");
        coordinated.end(0);
    }

    private List<String> users() {
        return apps.stream().filter(it -> it.tries).map(it -> it.name).toList();
    }

    private static Verdict verdict(CoordinatedTrial coordinated) throws Exception {
        return coordinated.verdict().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private CoordinatedTrial startTrial(long millis, String... leftOut) {
        MemberFleet cluster = (MemberFleet) member.fleet();
        Transaction values = new Transaction("", null, null,
                List.of(new Transaction.Change("greeting", "new", Expectation.none())));
        return cluster
                .startTrial(new CoordinatedTrial.Values(new FeedFrame.About(List.of("greeting"), "ann", "a", millis, 0, ""), 0,
                        Bytes.wrap(CommandCodec.encode(values)), List.of(leftOut), false,
                        () -> false, progress -> {
                        }));
    }

    private EmbeddedNode start(String application, Map<String, String> settings) {
        EmbeddedNode node = StartSequence.startNode(TestSettings.patient(LaunchMode.TEST, new HashMap<>(settings)));
        nodes.add(node);
        App app = new App(application, node);
        apps.add(app);
        node.fleet().runs(app);
        return node;
    }

    private final class App implements CheckingValues {
        private final String name;
        private final EmbeddedNode node;
        private volatile boolean tries;
        private volatile boolean hasTried;

        App(String name, EmbeddedNode node) {
            this.name = name;
            this.node = node;
        }

        @Override
        public ApplicationBuild build() {
            return new ApplicationBuild(name, "1");
        }

        @Override
        public CompletionStage<List<CodedViolation>> problems(Transaction values) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public void tries(FeedFrame.@Nullable Try values) {
            tries = values != null;
            hasTried |= tries;
        }

        @Override
        public CompletionStage<HealthSample> sampleHealth(long now, Phase phase) {
            return CompletableFuture
                    .completedFuture(
                            new HealthSample(now, isBad && tries && name.equals("orders") ? "fails requests" : null, "test",
                                    true));
        }
    }
}
