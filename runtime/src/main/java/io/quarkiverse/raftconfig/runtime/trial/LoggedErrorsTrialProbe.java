package io.quarkiverse.raftconfig.runtime.trial;

import java.util.Objects;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.fleet.trials.ErrorComparison;
import io.quarkiverse.raftconfig.fleet.trials.Observation;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkus.runtime.StartupEvent;

/**
 * Passes the name of the logger of each error to an {@link ErrorComparison}. It never reads a message. A silent log shows no
 * work, because a job that has not run is silent too.
 */
@Singleton
public class LoggedErrorsTrialProbe implements TrialHealthProbe {
    /** It logs each request that fails with an exception. {@link RequestFailureProbe} compares these, with their number. */
    private static final String OF_FAILED_REQUESTS = "io.quarkus.vertx.http.runtime.QuarkusErrorHandler";

    private final TimeLimits limits;
    private final Handler handler = new Counter();
    private long startedMillis = now();
    /** Created with the first error or trial. */
    private @Nullable ErrorComparison comparison;
    private long askedMillis;
    /** Null before the first trial. */
    private @Nullable Phase phase;
    private @Nullable Observation observation;

    LoggedErrorsTrialProbe(TimeLimits limits) {
        this.limits = limits;
    }

    synchronized void start(@Observes StartupEvent started) {
        startedMillis = now();
        Logger.getLogger("").addHandler(handler);
    }

    @PreDestroy
    void stop() {
        Logger.getLogger("").removeHandler(handler);
    }

    private static long now() {
        return System.nanoTime() / 1_000_000;
    }

    private ErrorComparison comparison() {
        comparison = comparison == null ? new ErrorComparison(startedMillis) : comparison;
        return comparison;
    }

    private synchronized void logged(String logger) {
        comparison().logged(now(), logger);
    }

    @Override
    public synchronized @Nullable String problem(Phase requested) {
        long now = now();
        if (phase == null || now - askedMillis > limits.trialUnaskedMillis() || requested.compareTo(phase) < 0) {
            comparison().beginTrial(now);
        }
        askedMillis = now;
        phase = requested;
        observation = comparison().sample(now, requested);
        return null;
    }

    @Override
    public synchronized Observation observation() {
        return Objects.requireNonNullElse(observation, Observation.NONE);
    }

    @Override
    public String looksAt() {
        return "logged errors";
    }

    private final class Counter extends Handler {
        @Override
        public void publish(LogRecord record) {
            if (record.getLevel().intValue() >= Level.SEVERE.intValue()) {
                String logger = Objects.requireNonNullElse(record.getLoggerName(), "");
                // The errors of the node are about its disk and its peers.
                if (!logger.equals(OF_FAILED_REQUESTS) && !logger.equals(RaftConfigLog.CATEGORY)) {
                    logged(logger);
                }
            }
        }

        @Override
        public void flush() {
        }

        @Override
        public void close() {
        }
    }
}
