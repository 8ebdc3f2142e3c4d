package io.quarkiverse.raftconfig.fleet.trials;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;

/**
 * The result of one health check that an application runs on itself.
 *
 * @param beganAtMillis when it began: it says nothing about values that came later
 * @param problem null if the application is healthy; contains no value of a property
 * @param by what was checked, for people
 * @param hasSeenWork as {@link TrialHealthProbe#hasSeenWork}
 * @param isStopping whether the application has begun to shut down, so that its health says nothing about any value
 */
public record HealthSample(long beganAtMillis, @Nullable String problem, String by, boolean hasSeenWork,
        Observation observation, boolean isStopping) {

    static final String STOPPING = "is shutting down";

    public HealthSample(long beganAtMillis, @Nullable String problem, String by, boolean hasSeenWork, Observation observation) {
        this(beganAtMillis, problem, by, hasSeenWork, observation, false);
    }

    public HealthSample(long beganAtMillis, @Nullable String problem, String by, boolean hasSeenWork) {
        this(beganAtMillis, problem, by, hasSeenWork, Observation.NONE);
    }

    public static HealthSample stopping(long beganAtMillis) {
        return new HealthSample(beganAtMillis, STOPPING, "", false, Observation.NONE, true);
    }

    /** The same sample, in which it is a problem to be worse than before, unless the writer has {@code accepted} that. */
    HealthSample judged(List<ObjectionKind> accepted) {
        String found = problem;
        StringBuilder checked = new StringBuilder(by);
        for (var worse : observation.worse().entrySet()) {
            if (accepted.contains(worse.getKey())) {
                checked.append(". Accepted: ").append(worse.getValue());
            } else if (found == null) {
                found = worse.getValue();
            }
        }
        return new HealthSample(beganAtMillis, found, checked.toString(), hasSeenWork, observation, isStopping);
    }
}
