package io.quarkiverse.raftconfig.runtime.trial;

import static io.quarkiverse.raftconfig.fleet.trials.RequestComparison.NO_OUTCOME;

import java.util.function.BooleanSupplier;

import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;

/** Finds out what the caller of one HTTP request has seen. The first report of its end counts. */
final class HttpOutcome {

    private static final long POLL_MILLIS = 250;

    private final RoutingContext context;
    private final HttpServerResponse response;
    private final CountedRequest request;
    private final boolean isInBody;
    private final BooleanSupplier isCounting;
    /** Whether the headers were sent without the end of the body, and before any failure. */
    private volatile boolean isStreaming;
    private volatile boolean isOver;

    /** @param isInBody whether a successful status says nothing about the outcome */
    HttpOutcome(RoutingContext context, CountedRequest request, boolean isInBody, BooleanSupplier isCounting) {
        this.context = context;
        this.response = context.response();
        this.request = request;
        this.isInBody = isInBody;
        this.isCounting = isCounting;
    }

    void await() {
        context.addHeadersEndHandler(headers -> onHeaders());
        context.addEndHandler(end -> onEnd());
    }

    private void onHeaders() {
        if (response.closed()) {
            end(NO_OUTCOME);
        } else if (response.ended() || context.failed()) {
            end(status());
        } else {
            isStreaming = true;
            request.responded(status());
            context.vertx().setPeriodic(POLL_MILLIS, this::poll);
        }
    }

    private void onEnd() {
        if (isStreaming && context.failed()) {
            end(CountedRequest.FAILED);
        } else {
            end(response.ended() ? status() : NO_OUTCOME);
        }
    }

    /** With HTTP/1, Vert.x calls the end handler if the client closes the connection, but not if the application does. */
    private void poll(long timer) {
        if (response.closed() && context.request().version() != HttpVersion.HTTP_2 && !response.ended()) {
            end(CountedRequest.FAILED);
        } else if (response.ended() || context.failed()) {
            onEnd();
        }
        if (isOver || !isCounting.getAsBoolean()) {
            context.vertx().cancelTimer(timer);
        }
    }

    private int status() {
        int status = response.getStatusCode();
        return isInBody && status < CountedRequest.REFUSED ? request.outcomeInBody() : status;
    }

    private void end(int status) {
        if (isOver) {
            return;
        }
        isOver = true;
        if (status == NO_OUTCOME || status >= CountedRequest.REFUSED || context.failed()) {
            request.ended(status);
        } else {
            // An exception that closes the stream of the body ends the response first, and is reported only then.
            request.responded(status);
            context.vertx().setTimer(POLL_MILLIS, timer -> request.ended(context.failed() ? CountedRequest.FAILED : status));
        }
    }
}
