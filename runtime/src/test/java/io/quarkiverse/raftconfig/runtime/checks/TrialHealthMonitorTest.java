package io.quarkiverse.raftconfig.runtime.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.fleet.trials.HealthSample;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;

/** Which problem a sample reports. It says that the application hangs only if its checks have not returned. */
class TrialHealthMonitorTest {
    /** The monitor's thread waits until a test completes this. */
    private final CompletableFuture<List<TrialHealthProbe>> probes = new CompletableFuture<>();
    private final TrialHealthMonitor monitor = new TrialHealthMonitor(task -> new Thread(task).start(), probes::join,
            () -> false,
            new TimeLimits(20));

    @Test
    void theFirstProbeThatFindsAProblemGivesTheReason() {
        probes.complete(List.of(new Finding("live values", null), new Finding("logins", "the login is rejected"),
                new Finding("health checks", "a check is down")));

        assertThat(sample()).succeedsWithin(ONE_MINUTE).extracting(HealthSample::problem).isEqualTo("the login is rejected");
    }

    @Test
    void aSampleCanBeginAsSoonAsThePreviousOneHasEnded() {
        CompletionStage<HealthSample> second = sample().thenCompose(first -> sample());

        probes.complete(List.of());

        assertThat(second).succeedsWithin(ONE_MINUTE).extracting(HealthSample::problem).isNull();
    }

    @Test
    void aSampleCanBeginAsSoonAsThePreviousOneHasFailed() {
        CompletionStage<HealthSample> second = sample().exceptionallyCompose(failure -> sample());

        probes.completeExceptionally(new IllegalStateException("a check throws"));

        assertThat(second).failsWithin(ONE_MINUTE).withThrowableThat().withMessageContaining("a check throws");
    }

    @Test
    @Tag("core")
    void aCheckThatHangsIsReportedUntilItReturns() {
        // given a sample that has timed out
        TrialHealthMonitor hasty = new TrialHealthMonitor(task -> new Thread(task).start(), probes::join, () -> false,
                TimeLimits.PRODUCTION);
        HealthSample timedOut = hasty.sampleHealth(0, Phase.TRYING).toCompletableFuture().join();
        assertThat(timedOut.problem()).contains("did not answer");

        // then the next one reports the same at once
        assertThat(hasty.sampleHealth(0, Phase.TRYING)).isCompletedWithValue(timedOut);

        // until the check returns
        probes.complete(List.of());
        await().atMost(ONE_MINUTE)
                .until(() -> hasty.sampleHealth(0, Phase.TRYING).toCompletableFuture().join().problem() == null);
    }

    @Test
    @Tag("core")
    void samplesGoOnIfTheThreadStartsAfterTheTimeout() {
        // given a sample that has timed out before its thread began to work
        Semaphore start = new Semaphore(0);
        TrialHealthMonitor late = new TrialHealthMonitor(task -> new Thread(() -> {
            start.acquireUninterruptibly();
            task.run();
        }).start(), List::of, () -> false, TimeLimits.PRODUCTION);
        assertThat(late.sampleHealth(0, Phase.TRYING).toCompletableFuture().join().problem()).contains("did not answer");

        // when the thread begins, then the application is well again
        start.release(Integer.MAX_VALUE);
        await().atMost(ONE_MINUTE)
                .until(() -> late.sampleHealth(0, Phase.TRYING).toCompletableFuture().join().problem() == null);
    }

    private CompletionStage<HealthSample> sample() {
        return monitor.sampleHealth(0, Phase.TRYING);
    }

    private record Finding(String looksAt, @Nullable String found) implements TrialHealthProbe {
        @Override
        public @Nullable String problem(Phase phase) {
            return found;
        }
    }
}
