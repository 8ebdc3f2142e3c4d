package io.quarkiverse.raftconfig.runtime.trial;

import static io.quarkiverse.raftconfig.runtime.trial.RequestFailureProbe.now;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.trials.RequestComparison;
import io.smallrye.common.vertx.ContextLocals;
import io.smallrye.common.vertx.VertxContext;

/** A request that a trial counts. The outcomes of all protocols are given as HTTP statuses. Thread-safe. */
final class CountedRequest {

    static final int SUCCEEDED = 200;
    static final int REFUSED = 400;
    static final int FAILED = 500;

    private static final String KEY = CountedRequest.class.getName();
    /** A client can send any word as the method. */
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");

    private final RequestComparison comparison;
    private final RequestComparison.Request request;
    private volatile int outcomeInBody = RequestComparison.NO_OUTCOME;

    CountedRequest(RequestComparison comparison, String route) {
        this.comparison = comparison;
        synchronized (comparison) {
            this.request = comparison.began(now(), route);
        }
    }

    /** The name of an HTTP route in objections. It has nothing that a client could choose. */
    static String route(String method, @Nullable String template) {
        return template == null || !METHODS.contains(method) ? RequestComparison.OTHER_ROUTES : method + " " + template;
    }

    /** The HTTP request that the calling thread handles; null if no trial counts it. */
    static @Nullable CountedRequest current() {
        return VertxContext.isOnDuplicatedContext() ? ContextLocals.<@Nullable CountedRequest> get(KEY, null) : null;
    }

    void makeCurrent() {
        if (VertxContext.isOnDuplicatedContext()) {
            ContextLocals.put(KEY, this);
        }
    }

    void routed(String route) {
        synchronized (comparison) {
            request.routed(route);
        }
    }

    /** For a protocol whose errors have a successful HTTP status. */
    void setOutcomeInBody(int status) {
        outcomeInBody = status;
    }

    int outcomeInBody() {
        return outcomeInBody;
    }

    /** See {@link RequestComparison#responded}. */
    void responded(int status) {
        synchronized (comparison) {
            comparison.responded(now(), request, status);
        }
    }

    /** See {@link RequestComparison#ended}. */
    void ended(int status) {
        synchronized (comparison) {
            comparison.ended(now(), request, status);
        }
    }
}
