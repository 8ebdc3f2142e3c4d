package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.fabric8.kubernetes.api.model.Probe;
import io.quarkiverse.raftconfig.fleet.restarts.Departure;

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

    /** The instance adds the time of its checks for a few probes. Any further one may take until its timeout. */
    private static long secondsToLeave(Probe readiness) {
        int failures = Objects.requireNonNullElse(readiness.getFailureThreshold(), 3);
        long furtherProbes = failures + 1L - Departure.PROBES;
        long timeout = Objects.requireNonNullElse(readiness.getTimeoutSeconds(), 1);
        return Math.max(failures * period(readiness), furtherProbes * timeout) + ENDPOINTS_SECONDS;
    }

    /** Both delays count from the start of the container, and the readiness probe waits for the startup probe. */
    private static long secondsToReturn(Probe readiness, @Nullable Probe startup) {
        long started = startup == null ? 0 : delay(startup) + period(startup);
        long firstProbe = Math.max(started, delay(readiness));
        return firstProbe + period(readiness) * Objects.requireNonNullElse(readiness.getSuccessThreshold(), 1);
    }

    private static long period(Probe probe) {
        return Objects.requireNonNullElse(probe.getPeriodSeconds(), 10);
    }

    private static long delay(Probe probe) {
        return Objects.requireNonNullElse(probe.getInitialDelaySeconds(), 0);
    }
}
