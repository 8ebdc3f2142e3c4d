package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.CheckingValues;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.trials.HealthSample;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Reason;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Verdict;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;
import io.quarkiverse.raftconfig.fleet.trials.host.CoordinatedTrial;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.rejection.CodedViolation;

/** Three members try a value for ten seconds. */
class TrialsOfMembersTest {
    private final VirtualCluster cluster = VirtualCluster.running(3, 1);
    private final NodeId leader = cluster.leader();
    private final NodeId coordinator = cluster.follower();
    private final List<App> apps = new ArrayList<>();
    private boolean isBad;
    private boolean isEverywhere;
    private boolean isIdle;

    @BeforeEach
    void runApplications() {
        cluster.get(cluster.put(coordinator, "greeting", "old"));
        for (NodeId id : cluster.running()) {
            App app = new App(id);
            apps.add(app);
            cluster.fleet(id).runs(app);
        }
    }

    @Test
    void allTryAValueBeforeItIsWritten() {
        // when the value is tried, and nobody objects
        CoordinatedTrial coordinated = startTrial(coordinator);
        Verdict verdict = cluster.get(coordinated.verdict());

        // then one other instance has used it first, and then all do
        assertThat(verdict.reason()).as("%s", verdict).isEqualTo(Reason.AGREED);
        assertThat(apps).allMatch(it -> it.tries);
        App first = apps.stream().min(Comparator.comparingLong(it -> it.sinceMillis)).orElseThrow();
        assertThat(first.node).isNotIn(coordinator, leader);
        assertThat(apps).filteredOn(it -> !it.equals(first)).allMatch(it -> it.sinceMillis - first.sinceMillis > 5_000);

        // and nobody after the end
        coordinated.end(0);
        cluster.await(() -> !isTried());
    }

    @Test
    void oneThatObjectsProtectsTheOthers() {
        isBad = true;
        Verdict verdict = cluster.get(startTrial(coordinator).verdict());

        assertThat(verdict.reason()).isEqualTo(Reason.OBJECTED);
        assertThat(verdict.results()).singleElement().satisfies(it -> {
            assertThat(it.application()).isEqualTo("shop");
            assertThat(it.text()).isEqualTo("fails requests");
        });
        cluster.await(() -> !isTried());
        assertThat(apps).filteredOn(it -> it.sinceMillis != 0).hasSize(1);
    }

    @Test
    void aProblemThatAllHaveIsNotBlamedOnTheValue() {
        isEverywhere = true;
        assertThat(cluster.get(startTrial(leader).verdict()).reason()).isEqualTo(Reason.NOT_COMPARABLE);
    }

    @Test
    void aTrialNeedsNoLeader() {
        // given a trial that a follower coordinates, in which another follower uses the value first
        CoordinatedTrial coordinated = startTrial(coordinator);
        cluster.await(this::isTried);
        assertThat(apps).filteredOn(it -> it.tries).extracting(it -> it.node).doesNotContain(leader);

        // when the leader stops, then the others finish the trial
        cluster.stop(leader);
        Verdict verdict = cluster.get(coordinated.verdict());
        assertThat(verdict.reason()).as("%s", verdict).isEqualTo(Reason.AGREED);
    }

    @Test
    void aValueWithWhichNobodyHasWorkedIsNotWritten() {
        isIdle = true;
        Verdict verdict = cluster.get(startTrial(coordinator).verdict());

        assertThat(verdict.reason()).as("%s", verdict).isEqualTo(Reason.UNJUDGED);
        cluster.await(() -> !isTried());
    }

    @Test
    void theEndOfTheCoordinatorEndsTheTrial() {
        startTrial(coordinator);
        cluster.await(this::isTried);
        cluster.stop(coordinator);
        cluster.await(() -> !isTried());
    }

    @Test
    void theValueIsNotBlamedIfItsInstanceShutsDown() {
        CoordinatedTrial coordinated = startTrial(coordinator);
        cluster.await(this::isTried);

        apps.forEach(it -> it.isStopping = it.tries);

        Verdict verdict = cluster.get(coordinated.verdict());
        assertThat(verdict.reason()).isEqualTo(Reason.LOST);
        assertThat(verdict.why()).endsWith(": is shutting down. Nothing was written");
    }

    @Test
    void othersThatShutDownDoNotExcuseTheValue() {
        isBad = true;
        CoordinatedTrial coordinated = startTrial(coordinator);
        cluster.await(this::isTried);

        apps.forEach(it -> it.isStopping = !it.tries);

        assertThat(cluster.get(coordinated.verdict()).reason()).isEqualTo(Reason.OBJECTED);
    }

    private CoordinatedTrial startTrial(NodeId through) {
        RaftNode node = cluster.node(through);
        Bytes values = Bytes.wrap(CommandCodec.encode(VirtualCluster.write("greeting", "new", null)));
        FeedFrame.About about = new FeedFrame.About(List.of("greeting"), "ann", through.toString(), 10_000, 0, "");
        return cluster.fleet(through).startTrial(
                new CoordinatedTrial.Values(about, node.state().revision(), values, List.of(), false, () -> false, progress -> {
                }));
    }

    private boolean isTried() {
        return apps.stream().anyMatch(it -> it.tries);
    }

    private final class App implements CheckingValues {
        private final NodeId node;
        private boolean tries;
        private boolean isStopping;
        private long sinceMillis;

        App(NodeId node) {
            this.node = node;
        }

        @Override
        public ApplicationBuild build() {
            return new ApplicationBuild("shop", "1");
        }

        @Override
        public CompletionStage<List<CodedViolation>> problems(Transaction values) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public void tries(FeedFrame.@Nullable Try values) {
            tries = values != null;
            sinceMillis = tries ? cluster.time().nowMillis() : sinceMillis;
        }

        @Override
        public CompletionStage<HealthSample> sampleHealth(long now, Phase phase) {
            return CompletableFuture.completedFuture(isStopping ? HealthSample.stopping(now)
                    : new HealthSample(now,
                            (tries && isBad) || (phase != Phase.BEFORE && isEverywhere) ? "fails requests" : null, "test",
                            !isIdle));
        }
    }
}
