package io.quarkiverse.raftconfig.runtime.trial;

import java.util.List;

import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.fleet.trials.Observation;
import io.quarkiverse.raftconfig.fleet.trials.RequestComparison;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe;

/**
 * Compares the requests of the application during a trial, in any protocol. {@link HttpRequestObserver} and
 * {@link GrpcCallObserver} report them.
 */
@Singleton
public class RequestFailureProbe implements TrialHealthProbe {

    /** How the user agents of Kubernetes, load balancers and monitors begin. They may ask for any path. */
    private static final List<String> PLATFORM_PROBES = List.of("kube-probe/", "ELB-HealthChecker/", "GoogleHC/", "Envoy/HC",
            "Consul Health Check", "Amazon-Route53-Health-Check-Service", "Edge Health Probe", "Prometheus/",
            "Blackbox Exporter/", "Blackbox-Exporter/");

    private final TimeLimits limits;
    /** Null outside of trials. It is its own lock. */
    private volatile @Nullable RequestComparison comparison;
    private volatile long askedMillis;
    private volatile Runnable onSample = () -> {
    };

    /** These are only used by the thread that asks. */
    private Phase phase = Phase.BEFORE;
    private Observation observation = Observation.NONE;
    private String summary = "";
    private boolean hasSeenWork;

    RequestFailureProbe(TimeLimits limits) {
        this.limits = limits;
    }

    static long now() {
        return System.nanoTime() / 1_000_000;
    }

    /** Runs {@code task} about once a second during a trial. */
    void onSample(Runnable task) {
        onSample = task;
    }

    boolean isCounting() {
        if (comparison != null && now() - askedMillis > limits.trialUnaskedMillis()) {
            comparison = null;
        }
        return comparison != null;
    }

    /** Returns null if the request does not count. */
    @Nullable
    CountedRequest began(String route, @Nullable String userAgent) {
        RequestComparison current = comparison;
        boolean isProbe = userAgent != null && PLATFORM_PROBES.stream().anyMatch(userAgent::startsWith);
        return current == null || isProbe ? null : new CountedRequest(current, route);
    }

    @Override
    public @Nullable String problem(Phase requested) {
        long now = now();
        RequestComparison current = comparison;
        if (current == null || now - askedMillis > limits.trialUnaskedMillis() || requested.compareTo(phase) < 0) {
            current = new RequestComparison(now, limits.trialSlowerMillis());
        }
        askedMillis = now;
        comparison = current;
        phase = requested;
        onSample.run();
        synchronized (current) {
            observation = current.sample(now(), requested);
            summary = current.summary();
            hasSeenWork = current.hasSeenWork();
        }
        return null;
    }

    @Override
    public Observation observation() {
        return observation;
    }

    @Override
    public String looksAt() {
        return summary;
    }

    @Override
    public boolean hasSeenWork() {
        return hasSeenWork;
    }
}
