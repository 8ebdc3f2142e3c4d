package io.quarkiverse.raftconfig.rest;

import java.util.concurrent.atomic.AtomicBoolean;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;

/** Ends a request that is rejected before its body was read. Runs on the event loop of the request. */
final class UnreadBody {
    private static final long LINGER_MILLIS = 2_000;

    private UnreadBody() {
    }

    /** A small body is skipped. For any other, the connection is closed: see {@link #skipAndClose}. */
    static void skip(RoutingContext context, boolean hasRight) {
        HttpServerRequest request = context.request();
        if (RequestBodyReader.mayBeLarge(request)) {
            skipAndClose(context, hasRight);
        } else if (!request.isEnded()) {
            request.resume();
        }
    }

    /**
     * Skips the rest of the body before it closes the connection, because many clients read the response only after they have
     * sent their body. Call this before the response is written.
     *
     * @param hasRight whether the caller may use the route. Then it may send until it pauses for two seconds. Others get two
     *        seconds in all
     */
    static void skipAndClose(RoutingContext context, boolean hasRight) {
        HttpServerRequest request = context.request();
        AtomicBoolean isSending = new AtomicBoolean();
        // Other requests may use the same connection of HTTP/2.
        boolean closes = request.version() != HttpVersion.HTTP_2;
        if (!request.isEnded()) {
            request.handler(chunk -> isSending.set(hasRight)).endHandler(end -> {
                if (closes && context.response().ended()) {
                    request.connection().close();
                }
            }).resume();
        }
        if (closes) {
            context.response().putHeader("Connection", "close");
            context.vertx().setPeriodic(LINGER_MILLIS, timer -> {
                if (!isSending.getAndSet(false) && (context.response().ended() || context.response().closed())) {
                    context.vertx().cancelTimer(timer);
                    request.connection().close();
                }
            });
        }
    }
}
