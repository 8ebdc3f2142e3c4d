package io.quarkiverse.raftconfig.runtime.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.fleet.trials.HealthSample;
import io.quarkiverse.raftconfig.fleet.trials.Observation;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;
import io.quarkiverse.raftconfig.runtime.source.LiveValues;
import io.quarkus.arc.Arc;

/**
 * During a trial, finds out from inside whether the application is healthy. It does not use the workers of the
 * application: an application that hangs may have none left.
 */
public final class TrialHealthMonitor {
    private final Executor threads;
    /** Whether the checks are running. A busy thread does not show that: it becomes idle a moment after they end. */
    private final AtomicBoolean isJudging = new AtomicBoolean();
    private final Supplier<List<TrialHealthProbe>> probes;
    private final BooleanSupplier isStopping;
    private final TimeLimits limits;

    TrialHealthMonitor(Executor threads, Supplier<List<TrialHealthProbe>> probes, BooleanSupplier isStopping,
            TimeLimits limits) {
        this.threads = threads;
        this.probes = probes;
        this.isStopping = isStopping;
        this.limits = limits;
    }

    /** Asks each bean that is a {@link TrialHealthProbe}, and checks the live values. */
    public static TrialHealthMonitor ofApplication(Executor threads, LiveValues values, BooleanSupplier isStopping,
            TimeLimits limits) {
        TrialHealthProbe ofValues = new OfLiveValues(values);
        return new TrialHealthMonitor(threads,
                () -> Stream.concat(Stream.of(ofValues), Arc.container().select(TrialHealthProbe.class).stream()).toList(),
                isStopping, limits);
    }

    /** See {@link io.quarkiverse.raftconfig.fleet.checks.QueryableApplication#sampleHealth}. */
    CompletionStage<HealthSample> sampleHealth(long now, Phase phase) {
        // Also afterwards, because the stop may begin during the checks.
        return isStopping.getAsBoolean() ? CompletableFuture.completedFuture(HealthSample.stopping(now))
                : judge(now, phase).thenApply(sample -> isStopping.getAsBoolean() ? HealthSample.stopping(now) : sample);
    }

    private CompletableFuture<HealthSample> judge(long now, Phase phase) {
        if (isJudging.getAndSet(true)) {
            return CompletableFuture.completedFuture(hangs(now));
        }
        // The timeout completes a copy, because a future that is complete skips its action.
        return CompletableFuture.supplyAsync(() -> probe(now, phase), threads)
                .whenComplete((sample, failure) -> isJudging.set(false))
                .copy().completeOnTimeout(hangs(now), limits.sampleSeconds(), TimeUnit.SECONDS);
    }

    private HealthSample hangs(long now) {
        return new HealthSample(now, "its checks did not answer within " + limits.sampleSeconds() + " seconds", "", false);
    }

    private HealthSample probe(long now, Phase phase) {
        List<String> looksAt = new ArrayList<>();
        String problem = null;
        boolean hasSeenWork = false;
        Observation observation = Observation.NONE;
        for (TrialHealthProbe probe : probes.get()) {
            // Ask every probe, even after a problem: each must record its baseline.
            String found = probe.problem(phase);
            problem = problem == null ? found : problem;
            looksAt.add(probe.looksAt());
            hasSeenWork |= probe.hasSeenWork();
            observation = observation.and(probe.observation());
        }
        return new HealthSample(now, problem, looksAt.stream().sorted().collect(Collectors.joining(", ")), hasSeenWork,
                observation);
    }

    /** Live values that keep an earlier value, because they can't be read any more. */
    private static final class OfLiveValues implements TrialHealthProbe {
        private final LiveValues values;
        private long usual;

        OfLiveValues(LiveValues values) {
            this.values = values;
        }

        @Override
        public String looksAt() {
            return "live values";
        }

        @Override
        public @Nullable String problem(Phase phase) {
            long stale = values.rejections().count();
            if (phase == Phase.BEFORE) {
                usual = stale;
            }
            return stale > usual ? "can't read a live value: its log has the reason" : null;
        }
    }
}
