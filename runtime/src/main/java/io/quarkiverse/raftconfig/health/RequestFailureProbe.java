package io.quarkiverse.raftconfig.health;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.trial.TrialHealthProbe;
import io.quarkiverse.raftconfig.cluster.trial.TrialHealthProbe.Phase;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;

/**
 * Reports a problem during a trial if the application fails more HTTP requests than before. Outside of trials it watches no
 * requests. Only loaded in an application with an HTTP server.
 */
@Singleton
public class RequestFailureProbe implements TrialHealthProbe {
    /** After authentication and authorization. */
    private static final int FILTER_PRIORITY = 10;
    /** If nobody asks for so long, the trial is over. */
    private static final long WATCH_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** A single failure may have another cause. */
    private static final int FAILED_MIN = 2;
    private static final double FAILED_SHARE_MIN = 0.1;

    private final long hangsNanos;
    private final List<String> ignored = new CopyOnWriteArrayList<>();
    private volatile boolean isWatching;
    private volatile long askedNanos;
    /** The requests in progress, and since when. */
    private final Map<HttpServerRequest, Long> open = new ConcurrentHashMap<>();
    private Phase phase = Phase.BEFORE;
    private long phaseBeganNanos;
    /** Of those that began in this phase. */
    private long ended;
    private long failed;
    private double usualShare;
    /** As of the last call. */
    private long seen;

    RequestFailureProbe(TimeLimits limits) {
        this.hangsNanos = TimeUnit.SECONDS.toNanos(limits.trialRequestSeconds());
    }

    void register(@Observes Filters filters) {
        filters.register(this::handle, FILTER_PRIORITY);
    }

    /** Requests to {@code paths} and below are not for the application, unless a path is that of all, {@code root}. */
    public void ignore(String root, List<String> paths) {
        paths.stream().map(RequestFailureProbe::withSlash).filter(it -> !it.equals(withSlash(root))).forEach(ignored::add);
    }

    private static String withSlash(String path) {
        return path.replaceAll("/+$", "") + "/";
    }

    private void handle(RoutingContext context) {
        if (isWatching) {
            if (System.nanoTime() - askedNanos > WATCH_NANOS) {
                isWatching = false;
                open.clear();
            } else if (ignored.stream().noneMatch(it -> (context.normalizedPath() + "/").startsWith(it))) {
                watch(context);
            }
        }
        context.next();
    }

    private void watch(RoutingContext context) {
        open.put(context.request(), System.nanoTime());
        context.addEndHandler(done -> {
            Long began = open.remove(context.request());
            if (began != null) {
                ended(began, context.response().getStatusCode() >= 500);
            }
        });
    }

    /** A request that began earlier may have used other values. */
    private synchronized void ended(long beganNanos, boolean hasFailed) {
        if (beganNanos - phaseBeganNanos >= 0) {
            ended++;
            failed += hasFailed ? 1 : 0;
        }
    }

    @Override
    public synchronized String looksAt() {
        return seen + (seen == 1 ? " HTTP request" : " HTTP requests");
    }

    @Override
    public synchronized boolean hasSeenWork() {
        return seen > 0;
    }

    @Override
    public synchronized @Nullable String problem(Phase requested) {
        long now = System.nanoTime();
        askedNanos = now;
        if (!isWatching || requested != phase) {
            ended = 0;
            failed = 0;
            usualShare = requested == Phase.BEFORE ? 0 : usualShare;
            isWatching = true;
            phase = requested;
            phaseBeganNanos = now;
        }
        long hanging = open.entrySet().stream().filter(it -> now - it.getValue() > hangsNanos
                // A stream of events may stay open for ever.
                && !it.getKey().response().headWritten()).count();
        long all = ended + hanging;
        long bad = failed + hanging;
        seen = all;
        double share = all == 0 ? 0 : (double) bad / all;
        if (requested == Phase.BEFORE) {
            usualShare = share;
            return null;
        }
        return bad >= FAILED_MIN && share > FAILED_SHARE_MIN + 2 * usualShare
                ? "fails " + bad + " of " + all + " HTTP requests"
                : null;
    }

}
