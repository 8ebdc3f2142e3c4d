package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.fabric8.kubernetes.api.model.Probe;

/**
 * Derives {@code restart.drain-time} from the probes of a container. A field that is left out has the default of Kubernetes.
 */
final class DrainTime {
    /** From the last failed probe until the proxies of the Service know of it. The pause in {@code k8s/} is as long. */
    private static final long ENDPOINTS_SECONDS = 5;

    private DrainTime() {
    }

    /**
     * The store also waits this long before a new process counts as a substitute for the next one. So the time must cover the
     * return to the Service too.
     */
    static long seconds(Probe readiness, @Nullable Probe startup) {
        return Math.max(secondsToLeave(readiness), secondsToReturn(readiness, startup));
    }

    /** Counts from the start of the last probe that succeeds. Each probe waits for all checks, also if one is already down. */
    private static long secondsToLeave(Probe readiness) {
        int failures = Objects.requireNonNullElse(readiness.getFailureThreshold(), 3);
        return failures * interval(readiness) + timeout(readiness) + ENDPOINTS_SECONDS;
    }

    /** Both delays count from the start of the container, and the readiness probe waits for the startup probe. */
    private static long secondsToReturn(Probe readiness, @Nullable Probe startup) {
        long started = startup == null ? 0 : delay(startup) + secondsToSucceed(startup);
        return Math.max(started, delay(readiness)) + secondsToSucceed(readiness);
    }

    private static long secondsToSucceed(Probe probe) {
        int successes = Objects.requireNonNullElse(probe.getSuccessThreshold(), 1);
        return period(probe) + (successes - 1) * interval(probe) + timeout(probe);
    }

    /** The longest time between the starts of two probes: the kubelet begins one only when the previous one has ended. */
    private static long interval(Probe probe) {
        return Math.max(period(probe), timeout(probe));
    }

    private static long timeout(Probe probe) {
        return Objects.requireNonNullElse(probe.getTimeoutSeconds(), 1);
    }

    private static long period(Probe probe) {
        return Objects.requireNonNullElse(probe.getPeriodSeconds(), 10);
    }

    private static long delay(Probe probe) {
        return Objects.requireNonNullElse(probe.getInitialDelaySeconds(), 0);
    }
}
