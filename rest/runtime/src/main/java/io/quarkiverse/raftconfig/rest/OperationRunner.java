package io.quarkiverse.raftconfig.rest;

import java.util.function.Function;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.rest.properties.TrialReport;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;

/** Runs the operation of an HTTP request, and turns its result or failure into the response. */
final class OperationRunner {
    private final Responses responses;

    OperationRunner(Responses responses) {
        this.responses = responses;
    }

    /** As {@link #respond}, for an operation that only has JSON. */
    Uni<Response> json(ApiCall call, Function<ApiCall, Uni<ResponseBuilder>> operation) {
        return respond(call, accepted -> {
            MediaTypes.accepted(accepted.headers(), MediaTypes.JSON);
            return operation.apply(accepted);
        });
    }

    /**
     * The response of an operation, or of its failure. Callers without any right get no headers about the cluster. If a write
     * has tried its values and sent events, the response is the last one.
     */
    Uni<Response> respond(ApiCall call, Function<ApiCall, Uni<ResponseBuilder>> operation) {
        boolean isStranger = !Caller.of(call).rights().have(Right.READ);
        return onEventLoop(Uni.createFrom().deferred(() -> operation.apply(call)))
                .map(it -> isStranger ? Responses.withoutHeaders(it) : responses.withHeaders(it))
                .onFailure().recoverWithItem(failure -> {
                    Problem problem = problemOf(failure);
                    return isStranger ? Responses.withoutHeaders(problem.response()) : responses.of(problem);
                })
                .flatMap(response -> TrialReport.finish(call.context(), response));
    }

    /** The filters of the application may have run on a worker thread. Operations expect the event loop of the request. */
    private static <T> Uni<T> onEventLoop(Uni<T> operation) {
        Context request = Vertx.currentContext();
        return request == null || Context.isOnEventLoopThread() ? operation
                : operation.runSubscriptionOn(task -> request.runOnContext(ignored -> task.run()));
    }

    private static Problem problemOf(Throwable failure) {
        Problem problem = Problem.of(failure);
        if (problem.is(500)) {
            RaftConfigLog.LOG.requestFailed(failure);
        }
        return problem;
    }
}
