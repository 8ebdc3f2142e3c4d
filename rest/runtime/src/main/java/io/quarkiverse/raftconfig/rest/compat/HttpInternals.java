package io.quarkiverse.raftconfig.rest.compat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

import io.netty.channel.ChannelHandlerContext;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.impl.RoutingContextInternal;

/**
 * The calls of Vert.x and Netty internals that the HTTP API needs because no public method exists. Runs on the event loop of
 * the request.
 */
public final class HttpInternals {
    private static final long CANCEL = 8; // RFC 9113 §7

    /** Found by name, because they return something else in Vert.x 5: a call that was compiled for Vert.x 4 would fail. */
    private static final Method WRITE_CONTINUE = method("writeContinue");
    private static final Method RESET = method("reset", long.class);

    private HttpInternals() {
    }

    /** Later handlers of the request get {@code body}, and don't read from the connection. */
    public static void setBody(RoutingContext request, Buffer body) {
        ((RoutingContextInternal) request).setBody(body);
    }

    /** Asks the client for the body (RFC 9110, 10.1.1). */
    public static void writeContinue(HttpServerResponse response) {
        call(WRITE_CONTINUE, response);
    }

    /**
     * Closes the connection of a client that does not read. This closes the channel directly, because Vert.x would first wait
     * until the client has read everything in the queue. HTTP/2 resets only the stream.
     */
    public static void disconnect(RoutingContext request) {
        boolean shared = request.request().version() == HttpVersion.HTTP_2;
        if (shared || !(request.request().connection() instanceof ConnectionBase connection)) {
            call(RESET, request.response(), CANCEL);
        } else {
            ChannelHandlerContext first = connection.channel().pipeline().firstContext();
            // A closed channel has none.
            if (first != null) {
                var _ = first.close();
            }
        }
    }

    private static Method method(String name, Class<?>... parameters) {
        try {
            return HttpServerResponse.class.getMethod(name, parameters);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("This version of quarkus-raft-config does not support this version of Vert.x", e);
        }
    }

    private static void call(Method method, HttpServerResponse response, Object... arguments) {
        try {
            method.invoke(response, arguments);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
