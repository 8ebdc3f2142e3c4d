package io.quarkiverse.raftconfig.rest;

import io.quarkiverse.raftconfig.rest.compat.HttpInternals;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;

/**
 * Reads a body without {@code Content-Length} before Quarkus REST does, because Quarkus REST would answer a body that is too
 * large without a {@code Problem}. Runs on the event loop of the request.
 */
final class RequestBodyReader {
    private final RoutingContext context;
    private final long bytesMax;
    private final Runnable tooLarge;
    private Buffer read = Buffer.buffer();
    private boolean ended;

    /** @param tooLarge called instead of continuing the request if the body exceeds {@code bytesMax} */
    RequestBodyReader(RoutingContext context, long bytesMax, Runnable tooLarge) {
        this.context = context;
        this.bytesMax = bytesMax;
        this.tooLarge = tooLarge;
    }

    static boolean hasUnknownLength(HttpServerRequest request) {
        boolean takesBody = !request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD);
        boolean inChunks = request.version() == HttpVersion.HTTP_2 || request.headers().contains("Transfer-Encoding");
        return takesBody && inChunks && !request.headers().contains("Content-Length") && !request.isEnded();
    }

    void read() {
        HttpServerRequest request = context.request();
        if ("100-continue".equalsIgnoreCase(request.getHeader("Expect"))) {
            HttpInternals.writeContinue(request.response());
            // Otherwise Quarkus REST would send it again.
            request.headers().remove("Expect");
        }
        request.handler(this::append).endHandler(end -> continueRequest()).exceptionHandler(lost -> ended = true);
        request.resume();
    }

    private void append(Buffer chunk) {
        if (ended) {
            return;
        }
        if (read.length() + (long) chunk.length() > bytesMax) {
            ended = true;
            read = Buffer.buffer();
            tooLarge.run();
        } else {
            read.appendBuffer(chunk);
        }
    }

    /** Later handlers get the body from the context. */
    private void continueRequest() {
        if (!ended) {
            ended = true;
            HttpInternals.setBody(context, read);
            context.next();
        }
    }
}
