package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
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
import io.quarkiverse.raftconfig.rejection.CodedViolation;

/**
 * Three members over real sockets try a value. {@code TrialsOfMembersTest} has the other courses of a trial, in virtual time.
 */
class TrialsOfNodesTest {
    private static final long TRIAL_MILLIS = 3_000;

    private final List<App> apps = List.of(new App("a"), new App("b"), new App("c"));

    @Test
    void allTryAValueBeforeItIsWritten(@TempDir Path directory) throws Exception {
        try (LocalNodes nodes = new LocalNodes(directory)) {
            // given three members that run the same application
            nodes.found();
            nodes.write("a", "old");
            apps.forEach(it -> nodes.node(it.node).fleet().runs(it));
            await().atMost(ONE_MINUTE).until(() -> nodes.status("a").peers().size() == 2 && nodes.status("a").leader() != null);

            // when the value is tried, and nobody objects
            CoordinatedTrial coordinated = startTrial((MemberFleet) nodes.node("a").fleet());
            Verdict verdict = coordinated.verdict().toCompletableFuture().get(60, TimeUnit.SECONDS);

            // then all use it, and nobody after the end
            assertThat(verdict.reason()).as("%s", verdict).isEqualTo(Reason.AGREED);
            assertThat(apps).allMatch(it -> it.tries);
            coordinated.end(0);
            await().atMost(ONE_MINUTE).until(() -> apps.stream().noneMatch(it -> it.tries));
        }
    }

    private static CoordinatedTrial startTrial(MemberFleet fleet) {
        Transaction values = new Transaction("", null, null,
                List.of(new Transaction.Change("greeting", "new", Expectation.none())));
        return fleet.startTrial(new CoordinatedTrial.Values(
                new FeedFrame.About(List.of("greeting"), "ann", "a", TRIAL_MILLIS, 0, ""),
                fleet.node().state().revision(), Bytes.wrap(CommandCodec.encode(values)), List.of(), false, () -> false,
                progress -> {
                }));
    }

    private static final class App implements CheckingValues {
        private final String node;
        private volatile boolean tries;

        App(String node) {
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
        }

        @Override
        public CompletionStage<HealthSample> sampleHealth(long now, Phase phase) {
            return CompletableFuture.completedFuture(new HealthSample(now, null, "test", true));
        }
    }
}
