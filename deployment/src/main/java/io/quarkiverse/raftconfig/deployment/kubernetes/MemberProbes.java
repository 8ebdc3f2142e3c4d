package io.quarkiverse.raftconfig.deployment.kubernetes;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;

/**
 * Lets the generated probes of a member run as often as those of {@code k8s/}. Their timeouts stay, because these also limit
 * the application's own checks. So does each time that the application has set.
 */
record MemberProbes(ApplicationWorkload workload, PodSettings settings, Container wanted) {

    private static final Logger LOG = Logger.getLogger("io.quarkiverse.raftconfig");
    /** For the application, after its node has started. */
    private static final long START_SECONDS = 120;

    void complete() {
        Container own = settings.container();
        Probe startup = own.getStartupProbe();
        own.setReadinessProbe(timed("readiness", own.getReadinessProbe(), wanted.getReadinessProbe()));
        own.setLivenessProbe(timed("liveness", own.getLivenessProbe(), wanted.getLivenessProbe()));
        if (startup == null) {
            LOG.warn("The generated Kubernetes manifest has no startup probe, so an update does not wait for the nodes of "
                    + "quarkus-raft-config. Add the extension quarkus-smallrye-health");
        } else {
            own.setStartupProbe(startupProbe(startup));
        }
    }

    /** Waits longer than the node does. */
    private Probe startupProbe(Probe own) {
        Probe usual = wanted.getStartupProbe();
        long timeout = settings.seconds("startup.timeout").orElse(0L);
        long needed = Math.max(timeout + START_SECONDS, (long) usual.getPeriodSeconds() * usual.getFailureThreshold());
        Probe probe = Objects.requireNonNull(timed("startup", own, usual));
        int period = Math.max(1, Objects.requireNonNullElse(probe.getPeriodSeconds(), 10));
        if (isGenerated("startup") && !workload.hasSetting("startup-probe.failure-threshold")) {
            probe.setFailureThreshold((int) Math.min(Integer.MAX_VALUE, (needed + period - 1) / period));
        }
        long waits = Objects.requireNonNullElse(probe.getInitialDelaySeconds(), 0)
                + (long) period * Objects.requireNonNullElse(probe.getFailureThreshold(), 3);
        if (waits < timeout) {
            LOG.warnf("The startup probe ends a pod after %d seconds, but its node may wait %d seconds for the others. "
                    + "Raise the failure threshold of the probe, or lower %s", waits, timeout, key("startup.timeout"));
        }
        return probe;
    }

    private @Nullable Probe timed(String kind, @Nullable Probe own, Probe usual) {
        if (own == null || !isGenerated(kind)) {
            return own;
        }
        Function<String, Probe> source = time -> workload.hasSetting(kind + "-probe." + time) ? own : usual;
        return new ProbeBuilder(own).withInitialDelaySeconds(source.apply("initial-delay").getInitialDelaySeconds())
                .withPeriodSeconds(source.apply("period").getPeriodSeconds())
                .withSuccessThreshold(source.apply("success-threshold").getSuccessThreshold())
                .withFailureThreshold(source.apply("failure-threshold").getFailureThreshold()).build();
    }

    /** Quarkus makes a probe for the health checks or for an action in the settings. Any other was written by hand. */
    private boolean isGenerated(String kind) {
        return workload.hasHealth() || Stream.of("http-action-path", "exec-action", "tcp-socket-action", "grpc-action",
                "grpc-action-enabled").anyMatch(it -> workload.hasSetting(kind + "-probe." + it));
    }
}
