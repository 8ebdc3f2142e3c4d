package io.quarkiverse.raftconfig.runtime.live;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe;

/** Reports a problem during a trial if a bean or a setting can't use the new values, or if a reload takes too long. */
@Singleton
public class ReloadFailureProbe implements TrialHealthProbe {

    private final ReloadScheduler updates;
    private final TimeLimits limits;
    private Set<ReloadFailure> usual = Set.of();

    ReloadFailureProbe(ReloadScheduler updates, TimeLimits limits) {
        this.updates = updates;
        this.limits = limits;
    }

    @Override
    public @Nullable String problem(Phase phase) {
        boolean isSlow = phase == Phase.TRYING
                && updates.catchUp().handle((nothing, failure) -> false)
                        .completeOnTimeout(true, limits.trialBeansSeconds(), TimeUnit.SECONDS).join();
        if (isSlow) {
            return "is still creating " + ConfigScopeContext.ofApplication().creating();
        }
        Set<ReloadFailure> failures = updates.failures();
        if (phase != Phase.TRYING) {
            usual = Set.copyOf(failures);
        }
        failures.removeAll(usual);
        return failures.isEmpty() ? null
                : "can't use the new values in "
                        + failures.stream().map(ReloadFailure::toString).sorted().collect(Collectors.joining(", "));
    }

    @Override
    public String looksAt() {
        return "live beans and settings";
    }
}
