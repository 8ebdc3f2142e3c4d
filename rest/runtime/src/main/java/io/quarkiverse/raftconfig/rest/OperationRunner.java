package io.quarkiverse.raftconfig.rest;

import java.util.function.Function;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.LargeResponseSender;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.MemoryClaim;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.rest.properties.TrialReport;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;

/**
 * Runs the operation of an HTTP request, and turns its result or failure into the response. An operation begins on the event
 * loop, or on a worker thread if its {@link MemoryClaim} is large.
 */
final class OperationRunner {
    private final Responses responses;
    private final LargeResponseSender sender;

    OperationRunner(Responses responses, LargeResponseSender sender) {
        this.responses = responses;
        this.sender = sender;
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
        return respond(call, operation, (_, response, body) -> Responses.withBody(response, body));
    }

    /** Gives a response its body, in the form that the client wants. */
    @FunctionalInterface
    interface Encoder {
        Response encode(ApiCall call, Response response, Record body);
    }

    /** @param encoder gets a problem, and the response of an operation whose entity is still a record */
    Uni<Response> respond(ApiCall call, Function<ApiCall, Uni<ResponseBuilder>> operation, Encoder encoder) {
        boolean isStranger = !Caller.of(call).rights().have(Right.READ);
        MemoryClaim memory = call.memory();
        FirstRestFilter.releaseBody(call.context());
        Uni<ResponseBuilder> result = RequestFilter.counted(call.context(), Uni.createFrom().deferred(() -> {
            RequestBodyReader.throwIfRejected(call.context());
            return memory.run(() -> operation.apply(call));
        }));
        return memory.keptDuring(onEventLoop(result)
                .map(it -> isStranger ? Responses.withoutHeaders(it) : responses.withHeaders(it))
                .map(it -> it.getEntity() instanceof Record body ? encoder.encode(call, it, body) : it)
                .onFailure().recoverWithItem(failure -> {
                    Problem problem = problemOf(failure);
                    return encoder.encode(call,
                            isStranger ? Responses.withoutHeaders(problem.response()) : responses.of(problem),
                            problem.view());
                })
                .flatMap(response -> TrialReport.finish(call.context(), response))
                .flatMap(response -> sender.sendIfLarge(call.context(), response)));
    }

    /** The filters of the application may have run on a worker thread. Operations expect the context of the request. */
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
