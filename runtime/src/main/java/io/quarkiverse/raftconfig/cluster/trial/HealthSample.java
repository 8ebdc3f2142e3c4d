package io.quarkiverse.raftconfig.cluster.trial;

import org.jspecify.annotations.Nullable;

/**
 * The result of one health check that an application runs on itself.
 *
 * @param beganAtMillis when it began: it says nothing about values that came later
 * @param problem null if the application is healthy; contains no value of a property
 * @param by what was checked, for people
 * @param hasSeenWork as {@link TrialHealthProbe#hasSeenWork}
 */
public record HealthSample(long beganAtMillis, @Nullable String problem, String by, boolean hasSeenWork) {
}
